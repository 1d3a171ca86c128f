# Redis for samples/dev-stack: the official image where the internet is, else the program of conda-forge, with the user and the
# directories of the official image.
# shellcheck shell=bash

REDIS_IMAGE=docker.io/library/redis:8

build_redis() {
  local out=$IMAGES/on-demand/redis-8.tar key layer
  key=$(hash_of "$REDIS_VERSION" "$HERE/redis/build.sh" "$HERE/lib.sh" "$HERE/archive.py")
  if ! is_current "$out" "$key"; then
    if ! online || ! details "downloading $REDIS_IMAGE" pull "$out" "$REDIS_IMAGE"; then
      install_packages "/usr/lib/$(uname -m)-linux-gnu/libssl.so.3:libssl3"
      layer=$(layer "redis-$key" redis_server)
      write_image "$out" "$REDIS_IMAGE" '{"WorkingDir": "/data", "Env": ["PATH=/usr/local/bin:/usr/bin"], "Cmd": ["redis-server"],
        "ExposedPorts": {"6379/tcp": {}}}' "$layer"
    fi
    mark_current "$out" "$key"
  fi
  echo "$out"
}

redis_server() {
  skeleton redis 999 /data
  copy_packages dash coreutils grep sed
  ln -sf dash usr/bin/sh
  mkdir -p usr/local/bin data
  (cd usr/local/bin && conda_programs "redis-server=$REDIS_VERSION")
  copy_libraries usr/bin/* usr/local/bin/*
  chown -R 0:0 .
  chown 999:999 data
}
