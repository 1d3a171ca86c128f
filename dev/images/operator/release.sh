# The operator of an earlier commit, built with the scripts and libraries of that commit.
# shellcheck shell=bash

# build_release COMMIT REFERENCE
build_release() {
  local commit sources
  commit=$(git -C "$DEV" rev-parse --quiet --verify "$1^{commit}") ||
    die "this checkout does not have the release $1. In a shallow clone, run: git fetch --unshallow --tags"
  sources=$CACHE/releases/$commit
  if [ ! -f "$sources/target/jar.built" ]; then
    rm -rf "$sources"
    mkdir -p "$sources"
    git -C "$DEV/.." archive "$commit" | tar --extract --directory "$sources"
    make -C "$sources" --no-print-directory jar >&2
  fi
  "$sources/dev/images/build" operator "$sources"/target/shardwright-*-runner.jar "$2"
}
