# MinIO from conda-forge, a second S3 server for tests. It asks no other server for updates.
# shellcheck shell=bash

MINIO_IMAGE="shardwright.dev/test/minio:${MINIO_VERSION}"

build_minio() {
  local out="${IMAGES}/on-demand/minio-${MINIO_VERSION}.tar" key layer
  key="$(hash_of "${MINIO_VERSION}" "${HERE}/minio/build.sh" "${HERE}/lib.sh" "${HERE}/archive.py")"
  if ! is_current "${out}" "${key}"; then
    layer="$(layer "minio-${key}" minio_server)"
    write_image "${out}" "${MINIO_IMAGE}" '{"User": "1000:0", "WorkingDir": "/tmp", "Entrypoint": ["minio"],
      "Env": ["PATH=/usr/local/bin", "HOME=/tmp", "MINIO_UPDATE=off", "MINIO_BROWSER=off"]}' "${layer}"
    mark_current "${out}" "${key}"
  fi
  echo "${out}"
}

# The program needs no library.
minio_server() {
  skeleton minio 1000 /tmp
  mkdir -p usr/local/bin
  (cd usr/local/bin && conda_programs "minio-server=${MINIO_VERSION}")
  chown -R 0:0 .
  chmod 0755 usr/local/bin/minio
}
