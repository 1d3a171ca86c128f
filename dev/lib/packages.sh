# The Debian or Ubuntu packages that building and running need.
# shellcheck shell=bash

# program:package; a file instead of a program starts with a slash.
RUN_PACKAGES="containerd:containerd runc:runc /usr/lib/cni/ptp:containernetworking-plugins iptables:iptables ip:iproute2
  conntrack:conntrack socat:socat ethtool:ethtool mount:mount openssl:openssl python3:python3 flock:util-linux ps:procps"
BUILD_PACKAGES="gcc:gcc /usr/include/stdio.h:libc6-dev /etc/ssl/certs/ca-certificates.crt:ca-certificates"
GO_PACKAGES="go:golang-go /etc/ssl/certs/ca-certificates.crt:ca-certificates"
IMAGE_PACKAGES="curl:curl tini:tini unzip:unzip mvn:maven"
APT_ADVICE="Check the network and the sources of apt."

# missing_packages LIST: the packages of LIST whose program or file does not exist.
missing_packages() {
  local entry
  for entry in $1; do
    case $entry in
      /*) [ -e "${entry%%:*}" ] || echo "${entry##*:}" ;;
      *) command -v "${entry%%:*}" >/dev/null || echo "${entry##*:}" ;;
    esac
  done
}

# install_packages LIST: installs what is missing.
install_packages() {
  local missing
  missing=$(missing_packages "$1" | sort -u | tr '\n' ' ')
  [ -n "$missing" ] || return 0
  can_install || die "missing packages: $missing(install them, or run this as root on Debian or Ubuntu)"
  details "installing $missing" apt_require "${missing% }"
}

# apt_require "PACKAGE..."
apt_require() {
  # shellcheck disable=SC2086
  apt_install $1 || refused "the packages $1" "$APT_ADVICE"
}

can_install() { [ "$(id -u)" = 0 ] && command -v apt-get >/dev/null; }

apt_install() {
  if [ ! -e /usr/sbin/policy-rc.d ]; then
    # policy-rc.d prevents packages from starting services. We start our own containerd processes.
    trap 'rm -f /usr/sbin/policy-rc.d' EXIT
    printf '#!/bin/sh\nexit 101\n' >/usr/sbin/policy-rc.d
    chmod +x /usr/sbin/policy-rc.d
  fi
  apt-get update -q
  DEBIAN_FRONTEND=noninteractive apt-get install -y -q --no-install-recommends "$@"
}

# The Go modules declare their minimum Go version. Go 1.21 and later checks it, and fails or downloads a newer Go.
check_go() {
  local have
  have=$(go env GOVERSION) || die "'go env GOVERSION' fails. See its error above."
  [ "$(printf '%s\n' go1.21 "$have" | sort -V | head -n 1)" = go1.21 ] || die "Go 1.21 or newer is needed, this is $have"
}
