# Puts the cluster's programs into the cache. Uses the official releases if they are reachable. Otherwise, they come from
# conda-forge, versions that it lacks are built with Go, and Prometheus (for tests) comes from Debian.
# shellcheck shell=bash

ETCD=$(go_version etcd go.etcd.io/etcd/server/v3)
COREDNS=$(go_version coredns github.com/coredns/coredns)
CACHE_KUBE=$CACHE/kube-$KUBERNETES-$(cat "$DEV"/go/{coredns,etcd}/* | sha256sum | cut -c1-12)
KUBE_PROGRAMS="etcd kube-apiserver kube-controller-manager kube-scheduler kube-proxy kubelet kubectl coredns"

CHECKSUMS=${SHARDWRIGHT_CHECKSUMS:-$DEV/lib/checksums}

# build [PROGRAM...]: downloads or builds the missing programs. Without arguments: all programs that `up` needs.
build() {
  local program
  for program in ${*:-$KUBE_PROGRAMS}; do
    if [ -x "$CACHE_KUBE/$program" ]; then
      continue
    elif online; then
      details "downloading $program" into_cache get_official "$program"
    elif [[ $program == prom* ]]; then
      details "unpacking $program from Debian's package, because $SITES_ERROR" into_cache get_from_debian "$program" prometheus
    elif [[ " etcd-$ETCD coredns-$COREDNS " == *" $program "* || " $LATER_KUBERNETES " == *" ${program#kube-apiserver-} "* ]]; then
      install_packages "$GO_PACKAGES"
      check_go
      details "building $program from source, because $SITES_ERROR" into_cache get_from_source "$program"
    else
      details "downloading $program from conda-forge, because $SITES_ERROR" into_cache get_from_conda_forge "$program"
    fi
  done
}

# online: whether dl.k8s.io responds within 3 seconds. If not, SITES_ERROR says why.
online() {
  local error
  install_packages "curl:curl /etc/ssl/certs/ca-certificates.crt:ca-certificates"
  if [ -z "${SITES_ERROR+asked}" ]; then
    SITES_ERROR=
    error=$(curl -sSfL --max-time 3 -o /dev/null "$SITES/dl.k8s.io/release/$KUBERNETES/bin/linux/amd64/kubectl.sha256" 2>&1) ||
      SITES_ERROR="a request to dl.k8s.io failed (${error%%$'\n'*})"
  fi
  [ -z "$SITES_ERROR" ]
}

# into_cache COMMAND...: runs COMMAND in a temporary folder, and moves the programs that it creates into the cache. An
# interruption then leaves no incomplete program in the cache.
into_cache() {
  mkdir -p "$CACHE_KUBE"
  aside=$(mktemp -d "$CACHE_KUBE/.making-XXXXXX")
  trap 'rm -rf "$aside"' EXIT
  cd "$aside" || exit
  "$@"
  chmod 0755 ./*
  mv ./* "$CACHE_KUBE/"
}

# If the name has a version, such as helm-v4.2.0, the file in the archive has the name without the version.
get_official() {
  local arch name=${1%-v[0-9]*}
  arch=$(uname -m | sed 's/x86_64/amd64/; s/aarch64/arm64/')
  case $1 in
    etcd*) download "github.com/etcd-io/etcd/releases/download/$ETCD/etcd-$ETCD-linux-$arch.tar.gz" ;;
    coredns*) download "github.com/coredns/coredns/releases/download/$COREDNS/coredns_${COREDNS#v}_linux_$arch.tgz" ;;
    prom*) download "github.com/prometheus/prometheus/releases/download/$PROMETHEUS/prometheus-${PROMETHEUS#v}.linux-$arch.tar.gz" ;;
    actionlint-*) download "github.com/rhysd/actionlint/releases/download/${1#actionlint-}/actionlint_${1#actionlint-v}_linux_$arch.tar.gz" ;;
    helm-*) download "get.helm.sh/$1-linux-$arch.tar.gz" ;;
    kube-apiserver-v*)
      download "dl.k8s.io/release/${1#"$name"-}/bin/linux/$arch/$name"
      mv "$name" "$1"
      ;;
    *) download "dl.k8s.io/release/$KUBERNETES/bin/linux/$arch/$1" ;;
  esac
  if [ ! -f "$1" ]; then
    tar --extract --gzip --file ./*gz --transform 's|.*/||' --no-same-owner --wildcards "*$name"
    rm ./*gz
    [ "$name" = "$1" ] || mv "$name" "$1"
  fi
}

# get_from_source NAME-VERSION
get_from_source() {
  local name=${1%-v[0-9]*}
  if [ "$name" = kube-apiserver ]; then compile_api_server "${1#"$name"-}"; else compile "$name"; fi
  mv "$name" "$1"
}

# get_from_debian PACKAGE OTHER: extracts the programs of the package, or of OTHER in a release that has no such package.
# Installing it would start a service.
get_from_debian() {
  command -v apt-get >/dev/null || die "$1 is missing: set SHARDWRIGHT_SITES to a mirror of github.com and dl.k8s.io"
  # Only root can update the package lists of the system, and a container has none.
  local apt=(apt-get -q -o "Dir::State::Lists=$PWD/.apt/lists" -o "Dir::Cache=$PWD/.apt")
  mkdir -p .apt/lists/partial
  { "${apt[@]}" update && { "${apt[@]}" download "$1" || "${apt[@]}" download "$2"; }; } || refused "the package $2" "$APT_ADVICE"
  dpkg-deb --fsys-tarfile ./*.deb | tar --extract --transform 's|.*/||' --no-same-owner --wildcards './usr/bin/?*'
  rm ./*.deb
}

# Gets all Kubernetes packages at once, because programs have moved between the packages in the past.
get_from_conda_forge() {
  case $1 in
    etcd) conda_programs "etcd=$CONDA_ETCD" ;;
    coredns) conda_programs "coredns=$CONDA_COREDNS" ;;
    actionlint-*)
      conda_programs "actionlint=${1#actionlint-v}"
      mv actionlint "$1"
      ;;
    helm-*)
      conda_programs "kubernetes-helm=${1#helm-v}"
      mv helm "$1"
      ;;
    kube-apiserver-v*)
      conda_programs "kubernetes-server=${1#kube-apiserver-v}"
      mv kube-apiserver "$1"
      # The other programs of the package would replace those of the current version.
      find . -mindepth 1 ! -name "$1" -delete
      ;;
    *) conda_programs kubernetes-{server,node,client}="${KUBERNETES#v}" ;;
  esac
}

# download ADDRESS: downloads into the current folder, and verifies the checksum from dev/lib/checksums, or from
# ADDRESS.sha256 if it is not listed there.
download() {
  local sum
  sum=$(awk -v address="$1" '$2 == address {print $1}' "$CHECKSUMS")
  [ -n "$sum" ] || sum=$(curl -sSfL --retry 3 "$SITES/$1.sha256" | cut -d ' ' -f 1) || refused "$1.sha256" "$SITES_ADVICE"
  COLUMNS=50 curl -fL --retry 3 --progress-bar -O "$SITES/$1" || refused "$1" "$SITES_ADVICE"
  echo "$sum  ${1##*/}" | sha256sum --check
}
