# Builds the images of servers that run on Java.
# shellcheck shell=bash

# java_server IMAGE CONFIG FUNCTION SOURCE...: prints the path of the image's tar, and builds it if a source has changed.
# FUNCTION installs the server into the current folder.
java_server() {
  local image=$1 config=$2 install=$3 name=${1##*/} out key base java server
  shift 3
  name=${name/:/-}
  out=$IMAGES/on-demand/$name.tar
  key=$(hash_of "$@" "$HERE/java-server.sh" "$HERE/lib.sh" "$HERE/nofile.c" "$HERE/archive.py")
  if ! is_current "$out" "$key"; then
    install_packages "$BUILD_PACKAGES $IMAGE_PACKAGES"
    say "building ${name/-/ }"
    java=$(newest_java)
    base=$(newest_base)
    server=$(layer "$name-$key" "$install")
    write_image "$out" "$image" "$config" "$base" "$java" "$server"
    mark_current "$out" "$key"
  fi
  echo "$out"
}
