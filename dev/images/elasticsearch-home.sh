# The server of the test image of Elasticsearch, with the plugin for modules, in a folder. It needs no root.
# shellcheck shell=bash

# build_elasticsearch_home VERSION [--optional]
build_elasticsearch_home() {
  local version=$1 homes=$CACHE/elasticsearch files key home
  mkdir -p "$CACHE"
  # The user who runs the server for root cannot enter the home of root.
  server_can_read "$CACHE" || homes=/var/cache/shardwright/elasticsearch
  mapfile -t files < <(find "$MODULES_PLUGIN" -type f ! -name '*.md' | sort)
  key=$(hash_of "$HERE"/elasticsearch/* "$HERE/elasticsearch-home.sh" "$(newest_jdk)/release" "${files[@]}")
  home=$homes/$version-$key
  umask 022
  mkdir -p "$homes"
  # The archives of classes contain the path, so the folder is made in its place, by one process at a time.
  exec 8>"$homes/lock"
  flock 8
  if ! is_current "$home/bin/elasticsearch" "$key"; then
    install_packages mvn:maven
    [ "${2:-}" != --optional ] || elasticsearch_is_served "$version" || return 0
    details "building the server of Elasticsearch $version" elasticsearch_home "$version" "$home"
    echo "$key" >"$home/bin/elasticsearch.key"
  fi
  echo "$home"
}

# elasticsearch_home VERSION HOME
elasticsearch_home() {
  local home=$2
  aside=$(mktemp -d)
  trap 'rm -rf "$aside"' EXIT
  cd "$aside" || exit
  rm -rf "$home"
  unpack_elasticsearch "$1" "$home"
  compile_modules_plugin "$1" "$home/lib" "$home/plugins"
  # Archives of classes need the changes of QuickStart.java. Up to 8.2, a script starts the server.
  if [[ $1 != 7.* && $1 != 8.[012].* ]] && jdk 25 >/dev/null; then train_elasticsearch "$home" "$aside"; fi
  chmod -R go+rX "$home"
}

# train_elasticsearch HOME FOLDER: starts a node once, and keeps the classes that it has loaded in archives.
train_elasticsearch() {
  local home=$1 folder=$2 node
  ES_JAVA_OPTS=-XX:ArchiveClassesAtExit=$folder/server.jsa \
    CLI_JAVA_OPTS="-XX:TieredStopAtLevel=1 -XX:ArchiveClassesAtExit=$folder/launcher-%p.jsa -Xlog:disable" \
    start_elasticsearch "$home" "$folder" 8>&-
  node=$!
  until [ -e "$folder/logs/http.ports" ]; do
    kill -0 $node 2>/dev/null || die "Elasticsearch did not start"
    sleep 0.2
  done
  kill $node
  wait $node || true
  cp "$folder/server.jsa" "$home/"
  # Version 9 starts two programs with the same options. The larger one gets the archive.
  # shellcheck disable=SC2012
  cp "$(ls -S "$folder"/launcher-*.jsa | head -n 1)" "$home/launcher.jsa"
  echo "-XX:SharedArchiveFile=$home/server.jsa" >"$home/config/jvm.options.d/archive.options"
}
