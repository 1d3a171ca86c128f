# A stand-in for Kibana, for tests: no repository of packages has Kibana itself. The program is src/test/java/dev/shardwright/standin.
# The image has the name and the directories of the official one, so that manifests need no change.
# shellcheck shell=bash

KIBANA_PROGRAM=$(dirname "$DEV")/src/test/java/dev/shardwright/standin

build_kibana() {
  local version=$1 out=$IMAGES/on-demand/kibana-$1.tar key base java server config sources
  mapfile -t sources < <(find "$KIBANA_PROGRAM" -name '*.java' ! -name '*Test.java' | sort)
  key=$(hash_of "$HERE"/kibana/* "${sources[@]}" "$HERE/lib.sh" "$HERE/nofile.c" "$HERE/archive.py")
  if ! is_current "$out" "$key"; then
    install_packages "$BUILD_PACKAGES $IMAGE_PACKAGES"
    say "building a stand-in for kibana $version"
    # The init container of ECK and the probe of Elastic's chart need a shell and curl.
    base=$(newest_base)
    java=$(newest_java)
    server=$(layer "kibana-$version-$key" kibana_server "$version" "${sources[@]}")
    config='{"User": "1000", "WorkingDir": "/usr/share/kibana", "ExposedPorts": {"5601/tcp": {}}, "Env": ["PATH=/usr/lib/java/bin:/usr/bin"],
      "Entrypoint": ["java", "-Xmx64m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp", "lib/classes:lib/*", "dev.shardwright.standin.KibanaStandIn"]}'
    write_image "$out" "docker.elastic.co/kibana/kibana:$version" "$config" "$base" "$java" "$server"
    mark_current "$out" "$key"
  fi
  echo "$out"
}

# kibana_server VERSION SOURCE...
kibana_server() {
  local home=usr/share/kibana version=$1
  shift
  mkdir -p $home/{config,data,lib,logs,plugins}
  (cd $home/lib && fetch_dependencies "$HERE/kibana/pom.xml")
  "$(newest_jdk)/bin/javac" --release 21 -proc:none -cp "$home/lib/*" -d $home/lib/classes "$@"
  echo "{\"name\": \"kibana\", \"version\": \"$version\"}" >$home/package.json
  cp "$HERE/kibana/kibana.yml" $home/config/
  chown -R 0:0 .
  chmod -R u=rwX,go=rX .
}
