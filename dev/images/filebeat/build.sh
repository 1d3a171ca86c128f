# Filebeat built from its Go module (dev/go/filebeat), with the name and the directories of the official image.
# shellcheck shell=bash

build_filebeat() {
  local out=$IMAGES/on-demand/filebeat-$FILEBEAT_VERSION.tar key base server config
  key=$(hash_of "$HERE"/filebeat/* "$DEV"/go/filebeat/* "$HERE/lib.sh" "$HERE/archive.py")
  if ! is_current "$out" "$key"; then
    install_packages "$BUILD_PACKAGES $IMAGE_PACKAGES $GO_PACKAGES"
    check_go
    say "building filebeat $FILEBEAT_VERSION"
    base=$(newest_base)
    server=$(layer "filebeat-$FILEBEAT_VERSION-$key" filebeat_program)
    config='{"User": "1000", "WorkingDir": "/usr/share/filebeat", "Env": ["PATH=/usr/share/filebeat:/usr/sbin:/usr/bin"],
      "Entrypoint": ["/usr/bin/tini", "--", "/usr/local/bin/docker-entrypoint"], "Cmd": ["-environment", "container"]}'
    write_image "$out" "docker.elastic.co/beats/filebeat:$FILEBEAT_VERSION" "$config" "$base" "$server"
    mark_current "$out" "$key"
  fi
  echo "$out"
}

filebeat_program() {
  local home=usr/share/filebeat
  mkdir -p $home/{data,logs} usr/local/bin etc
  # Filebeat does not start without it.
  cp -L /etc/os-release etc/
  (cd $home && logged "building filebeat" compile filebeat)
  install -m 0755 "$HERE/filebeat/docker-entrypoint.sh" usr/local/bin/docker-entrypoint
  chown -R 0:0 .
  chmod -R u=rwX,go=rX .
  chmod -R g+w $home/data $home/logs
}
