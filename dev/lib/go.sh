# Programs that are built from Go modules. Works with bash 3.2.
# shellcheck shell=bash

# go_version MODULE PACKAGE: the version of PACKAGE that the module in dev/go requires.
go_version() { awk -v package="$2" '$1 == package || $2 == package {for (i = 1; i <= NF; i++) if ($i ~ /^v[0-9]/) {print $i; exit}}' "$DEV/go/$1/go.mod"; }

# go_download WHAT FILE ARGUMENTS...: runs a go command that downloads the modules of WHAT. FILE has their versions.
go_download() {
  local what=$1 file=$2 errors missing
  shift 2
  { errors=$(go "$@" 2>&1 >&3); } 3>&1 && return
  printf '%s\n' "$errors" >&2
  missing=$(sed -nE 's/.*(requires go >= |^go: download go)([0-9.]*[0-9]).*/\2/p' <<<"$errors" | head -n 1)
  [ -z "$missing" ] || refused "Go $missing, which $what needs" "Install this or a newer version of Go."
  missing=$(sed -nE 's/(^|.* )([^ ]+@v[^ :]+): (reading |Get |invalid version|unrecognized import).*/\2/p' <<<"$errors" | head -n 1)
  [ -z "$missing" ] || missing="the Go module $missing"
  [[ $errors != *"module lookup disabled"* ]] || missing="the Go modules of $what"
  [ -n "$missing" ] || return 1
  refused "$missing" "Check the network and GOPROXY. If this version is gone, choose another in $file."
}

# compile PROGRAM: builds the module dev/go/PROGRAM into the current folder, and prints the progress.
compile() {
  local total built=0 line
  total=$(go_download "$1" "dev/go/$1/go.mod" list -C "$DEV/go/$1" -mod=readonly -deps . | wc -l)
  CGO_ENABLED=0 go build -C "$DEV/go/$1" -v -mod=readonly -trimpath -buildvcs=false -ldflags "-s -w" -o "$PWD/$1" . 2>&1 |
    while read -r line; do echo "$((100 * ++built / total))% $line"; done
}

# compile_api_server VERSION: builds kube-apiserver into the current folder, without optimizations, which is quicker.
compile_api_server() (
  out=$PWD/kube-apiserver main=k8s.io/kubernetes/cmd/kube-apiserver base=k8s.io/component-base/version minor=${1#v1.}
  mkdir .module
  cd .module || exit
  go mod init apiserver
  go mod edit -require "k8s.io/kubernetes@$1"
  # Kubernetes requires its own libraries as v0.0.0. Those of v1.x.y are published as v0.x.y.
  requirements=$(go_download kube-apiserver dev/versions list -C / -m -f '{{.GoMod}}' "k8s.io/kubernetes@$1")
  awk -v version="v0.$minor" '$2 == "=>" {print "-replace=" $1 "=" $1 "@" version}' "$requirements" | xargs go mod edit
  go_download kube-apiserver dev/versions get "$main@$1"
  CGO_ENABLED=0 go build -v -trimpath -gcflags 'all=-N -l -dwarf=false' -o "$out" \
    -ldflags "-s -w -X $base.gitVersion=$1 -X $base.gitMajor=1 -X $base.gitMinor=${minor%.*}" "$main"
)
