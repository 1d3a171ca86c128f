# OpenLDAP's server from the distribution's package, for tests of logins. Its settings come as a file of the test.
# shellcheck shell=bash

SLAPD_IMAGE=shardwright.dev/test/slapd:1

build_slapd() {
  local out="${IMAGES}/on-demand/slapd.tar" key layer
  key="$(hash_of /etc/os-release "${HERE}/slapd/build.sh" "${HERE}/lib.sh" "${HERE}/archive.py")"
  if ! is_current "${out}" "${key}"; then
    # curl brings OpenLDAP's client library, and the libraries for TLS that slapd needs too.
    install_packages curl:curl
    layer="$(layer "slapd-${key}" slapd_server)"
    write_image "${out}" "${SLAPD_IMAGE}" '{"User": "1000:0", "WorkingDir": "/tmp", "Env": ["PATH=/usr/sbin:/usr/bin"]}' "${layer}"
    mark_current "${out}" "${key}"
  fi
  echo "${out}"
}

# The packages are only unpacked. An installation would set up a directory server on this machine.
slapd_server() {
  local package
  skeleton slapd 1000 /tmp
  (cd .. && logged "downloading slapd" slapd_download)
  for package in ../*.deb; do
    unpack_package "${package}"
  done
  copy_packages dash
  copy_libraries usr/bin/dash usr/sbin/slapd usr/lib/ldap/back_mdb.so
  # slapd needs the libldap of its own release, and that of this machine can be older.
  unpack_package ../libldap*.deb
  rm -rf usr/share
  chown -R 0:0 .
}

unpack_package() {
  dpkg-deb --fsys-tarfile "$1" | tar --extract --keep-directory-symlink
}

slapd_download() {
  local library packages=(slapd libltdl7 libwrap0)
  apt-get download "${packages[@]}" ||
    { apt-get update -q && apt-get download "${packages[@]}"; } ||
    refused "the packages ${packages[*]}" "${APT_ADVICE}"
  library="$(dpkg-deb --field slapd_*.deb Depends | grep -oE 'libldap[^ ,]*')"
  apt-get download "${library}" || refused "the package ${library}" "${APT_ADVICE}"
}
