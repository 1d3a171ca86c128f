# What make check, lint, test and docs need. They download the rest into the caches.
FROM debian:trixie
RUN apt-get update \
    && apt-get install -y --no-install-recommends ca-certificates chromium curl git jq make maven nodejs npm \
        openjdk-25-jdk-headless openssh-client openssl procps python3-venv shellcheck unzip \
    && rm -rf /var/lib/apt/lists/*
# dev/container runs as the calling user. A new volume for the home folder gets this mode.
RUN install -d -m 1777 /home/dev
# Docker can show a mounted checkout with another owner, which git would refuse.
RUN git config --system safe.directory '*'
ENV LANG=C.UTF-8
