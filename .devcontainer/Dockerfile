# What make check, lint, test and docs need. They download the rest into the caches.
FROM debian:trixie
RUN apt-get update \
    && apt-get install -y --no-install-recommends ca-certificates chromium curl git jq make maven nodejs npm \
        openjdk-25-jdk-headless openssh-client openssl procps python3-venv shellcheck unzip \
    && rm -rf /var/lib/apt/lists/*
ENV LANG=C.UTF-8
