# Elasticsearch from the server that Maven Central has: the real one, with security, but with few modules.
# Laid out like the official image and named like it, so that manifests need no change.
# shellcheck shell=bash

ELASTICSEARCH_ZIP=org.elasticsearch.distribution.integ-test-zip:elasticsearch

# A plugin for tests that keeps repositories in S3, as this distribution has none.
S3_PLUGIN=$(dirname "$DEV")/src/e2e/s3-plugin
# Another one, for what the modules of the official image add: node shutdown, system indices, routes of data streams.
MODULES_PLUGIN=$(dirname "$DEV")/src/e2e/modules-plugin

# elasticsearch_java VERSION: the feature version of the Java that runs it.
elasticsearch_java() { if [ "${1%%.*}" -lt 9 ]; then echo 17; else echo 25; fi; }

# elasticsearch_is_served VERSION: whether Maven can download the server. Any other failure ends the script.
elasticsearch_is_served() {
  local folder errors code=0
  folder=$(mktemp -d)
  errors=$(cd "$folder" && fetch "$ELASTICSEARCH_ZIP:$1:zip" 2>&1) || code=$?
  rm -rf "$folder"
  [ $code != 0 ] || return 0
  [[ $code != "$REFUSED" || $errors != *"$ELASTICSEARCH_ZIP"* ]] || return 1
  echo "$errors" >&2
  exit $code
}

# build_elasticsearch VERSION [--optional]
build_elasticsearch() {
  local version=$1 out=$IMAGES/elasticsearch-$1.tar key sources config layers files java modules plugin=
  java=$(elasticsearch_java "$version")
  sources=$(hash_of "$HERE"/elasticsearch/* "$HERE/lib.sh" "$HERE/nofile.c" "$HERE/archive.py")
  # The plugin is written against the classes of these versions.
  if [[ $version == 8.19.* || $version == 9.5.* ]]; then
    mapfile -t files < <(find "$S3_PLUGIN" -type f ! -name '*.md' | sort)
    plugin=$(hash_of "${files[@]}")
  fi
  mapfile -t files < <(find "$MODULES_PLUGIN" -type f ! -name '*.md' | sort)
  modules=$(hash_of "$sources" "${files[@]}")
  key=$(hash_of "$modules" "$plugin")
  if ! is_current "$out" "$key"; then
    install_packages mvn:maven
    [ "${2:-}" != --optional ] || elasticsearch_is_served "$version" || return 0
    install_packages "$BUILD_PACKAGES $IMAGE_PACKAGES"
    jdk 17 >/dev/null || install_packages "/usr/lib/jvm/java-17/jmods:openjdk-17-jdk-headless"
    say "building elasticsearch $version"
    layers=("$(layer "elasticsearch-base-$sources" elasticsearch_base)"
      "$(layer "elasticsearch-java-$(hash_of "$(jdk "$java")/release" "$HERE/lib.sh")" elasticsearch_jdk "$java")"
      "$(layer "elasticsearch-$version-$sources" elasticsearch_server "$version")")
    layers+=("$(layer "elasticsearch-modules-$version-$modules" elasticsearch_modules_plugin "$version" "${layers[2]}")")
    # Up to 8.2, a script starts the server, and not a program in Java.
    [[ $version == 7.* || $version == 8.[012].* ]] ||
      layers+=("$(layer "elasticsearch-archives-$version-$modules" elasticsearch_archives "${layers[@]}")")
    [ -z "$plugin" ] || layers+=("$(layer "elasticsearch-s3-$version-$key" elasticsearch_s3_plugin "$version" "${layers[2]}")")
    config='{"User": "1000:0", "WorkingDir": "/usr/share/elasticsearch", "Entrypoint": ["/bin/tini", "--", "/usr/local/bin/docker-entrypoint.sh"],
      "Cmd": ["eswrapper"], "ExposedPorts": {"9200/tcp": {}, "9300/tcp": {}},
      "Env": ["PATH=/usr/share/elasticsearch/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", "ELASTIC_CONTAINER=true", "SHELL=/bin/bash",
        "CLI_JAVA_OPTS=-XX:TieredStopAtLevel=1 -XX:SharedArchiveFile=/usr/share/elasticsearch/launcher.jsa -Xlog:disable"]}'
    write_image "$out" "docker.elastic.co/elasticsearch/elasticsearch:$version" "$config" "${layers[@]}"
    mark_current "$out" "$key"
  fi
  echo "$out"
}

elasticsearch_base() {
  server_base elasticsearch /usr/share/elasticsearch "$(jdk 17)"
  # Elasticsearch 9 compares vectors with a library in C++.
  install -D /usr/lib/*/libstdc++.so.6 usr/lib/libstdc++.so.6
  install -D -m 0755 "$HERE/elasticsearch/docker-entrypoint.sh" usr/local/bin/docker-entrypoint.sh
  install -m 0755 "$HERE/elasticsearch/nc" usr/bin/nc
}

# elasticsearch_jdk FEATURE: Elasticsearch requires modules as far off as jdk.jdi and jdk.jlink. Without its jmods, a JDK
# cannot link the latter, and is copied.
elasticsearch_jdk() {
  local from folder=usr/share/elasticsearch/jdk
  from=$(jdk "$1")
  mkdir -p usr/share/elasticsearch
  if [ -d "$from/jmods" ]; then
    server_runtime "$from" "$PWD/$folder" localedata
  else
    cp -RL "$from" $folder
    rm -rf $folder/{include,legal,man,lib/src.zip,lib/ct.sym}
  fi
}

# unpack_elasticsearch VERSION HOME: the server from Maven Central. It works in the current folder.
unpack_elasticsearch() {
  local version=$1 home=$2 java
  mkdir download
  (cd download && fetch "$ELASTICSEARCH_ZIP:$version:zip" && "$(newest_jdk)/bin/jar" --extract --file "elasticsearch-$version.zip")
  mv "download/elasticsearch-$version" "$home"
  rm -rf download "$home"/bin/*.bat "$home"/bin/*.exe
  chmod 0755 "$home"/bin/*
  mkdir -p "$home"/{data,logs,plugins,config/jvm.options.d}

  # What makes it start with less work. Tests start nodes all the time, and hardly use them. Older JDKs cannot change classes.
  cp "$HERE/elasticsearch/quick-start.options" "$home/config/jvm.options.d/"
  if [ "${version%%.*}" -ge 8 ] && java=$(jdk 25)/bin/java; then "$java" "$HERE/elasticsearch/QuickStart.java" "$home"; fi
}

elasticsearch_server() {
  local home=usr/share/elasticsearch version=$1 layout
  mkdir -p usr/share
  unpack_elasticsearch "$version" $home

  # What the official image differs in from the zip: settings from the environment, and a log on standard output.
  sed -i 's/^ES_DISTRIBUTION_TYPE=.*/ES_DISTRIBUTION_TYPE=docker/; s/^ES_BUNDLED_JDK=.*/ES_BUNDLED_JDK=true/' $home/bin/elasticsearch-env
  cp "$HERE/elasticsearch/elasticsearch.yml" $home/config/
  layout='s/@LAYOUT@/ECSJsonLayout/; s/@KEY@/dataset/; s/@VALUE@/elasticsearch.server/'
  [ "${version%%.*}" -ge 8 ] || layout='s/@LAYOUT@/ESJsonLayout/; s/@KEY@/type_name/; s/@VALUE@/server/'
  sed "$layout" "$HERE/elasticsearch/log4j2.properties" >$home/config/log4j2.properties

  elasticsearch_owners
}

# elasticsearch_archives LAYER...: starts a node from these layers; the classes that it loads, and those of the program that
# starts it, stay in archives.
elasticsearch_archives() {
  local home=usr/share/elasticsearch root config layer
  root=$(dirname "$PWD")/trained
  config=$root/$home/config
  mkdir "$root"
  for layer in "$@"; do tar --extract --file "$layer" --directory "$root"; done
  cp "$HERE/elasticsearch/training.yml" "$config/elasticsearch.yml"
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=training \
    -keyout "$config/tls.key" -out "$config/tls.crt" 2>/dev/null
  chmod g+r "$config/tls.key"
  say "training the start of Elasticsearch"
  # shellcheck disable=SC2016
  unshare --mount \
    sh -c 'mount --bind "$1" "$1" && cd "$1" && mount --rbind /dev dev && mount -t proc proc proc && exec chroot --userspec=1000:0 . bash -c "$2"' sh "$root" '
      cd /usr/share/elasticsearch
      export ELASTIC_CONTAINER=true ES_JAVA_OPTS="-Xms512m -Xmx512m -XX:ArchiveClassesAtExit=$PWD/server.jsa"
      export CLI_JAVA_OPTS="-XX:TieredStopAtLevel=1 -XX:ArchiveClassesAtExit=$PWD/launcher-%p.jsa -Xlog:disable"
      while read -r line; do
        echo "$line"
        [[ $line != *\"started* ]] || kill $!
      done < <(exec bin/elasticsearch </dev/null 2>&1)' >../log
  grep -q '"started' ../log || { cat ../log >&2; die "Elasticsearch did not start"; }
  mkdir -p $home/config/jvm.options.d
  mv "$root/$home/server.jsa" $home/
  # Version 9 starts two programs with the same options. The larger one gets the archive.
  # shellcheck disable=SC2012
  mv "$(ls -S "$root/$home"/launcher-*.jsa | head -n 1)" $home/launcher.jsa
  echo -XX:SharedArchiveFile=/$home/server.jsa >$home/config/jvm.options.d/archive.options
  elasticsearch_owners
}

# elasticsearch_modules_plugin VERSION SERVER-LAYER
elasticsearch_modules_plugin() {
  local home=usr/share/elasticsearch
  mkdir server
  tar --extract --file "$2" --directory server ./$home/lib
  compile_modules_plugin "$1" server/$home/lib $home/plugins
  rm -rf server
  elasticsearch_owners
}

# compile_modules_plugin VERSION LIB PLUGINS: compiled against the server's folder lib. It works in the current folder.
compile_modules_plugin() {
  local version=$1 plugin=$3/shardwright-test-modules compiler service feature release=17
  compiler=$(newest_jdk)/bin
  [ "${version%%.*}" -lt 9 ] || release=21
  mkdir -p "$plugin" jars classes
  cp "$2"/*.jar jars/
  "$compiler/java" -XX:TieredStopAtLevel=1 "$HERE/elasticsearch/CompilePlugin.java" "$MODULES_PLUGIN" jars $release classes
  # A plugin can register only one feature. So each further feature is a plugin with the same classes and another main class.
  for feature in Enrich Kibana; do
    mkdir "$plugin-${feature,}"
    "$compiler/jar" --create --file "$plugin-${feature,}/shardwright-test-modules.jar" --date 1980-01-01T00:00:02Z -C classes .
    sed "s/@VERSION@/$version/; s/@JAVA@/$release/; s/^name=.*/&-${feature,}/; s/ModulesPlugin/${feature}Plugin/" \
      "$MODULES_PLUGIN/plugin-descriptor.properties" >"$plugin-${feature,}/plugin-descriptor.properties"
  done
  # The server finds the handlers of file settings as a service, whose interface depends on the version.
  service=$("$compiler/javap" -cp classes dev.shardwright.e2e.modules.FileSettings | sed -n 's/.* implements \(.*\) {/\1/p')
  mkdir -p classes/META-INF/services
  [ -z "$service" ] || echo dev.shardwright.e2e.modules.FileSettings >"classes/META-INF/services/$service"
  "$compiler/jar" --create --file "$plugin/shardwright-test-modules.jar" --date 1980-01-01T00:00:02Z -C classes .
  sed "s/@VERSION@/$version/; s/@JAVA@/$release/" "$MODULES_PLUGIN/plugin-descriptor.properties" >"$plugin/plugin-descriptor.properties"
  rm -rf jars classes
}

# elasticsearch_s3_plugin VERSION SERVER-LAYER: compiled against the server itself.
elasticsearch_s3_plugin() {
  local home=usr/share/elasticsearch version=$1 plugin=usr/share/elasticsearch/plugins/shardwright-test-s3 sources compiler release=17
  compiler=$(jdk 25)/bin
  [ "${version%%.*}" -lt 9 ] || release=21
  mkdir -p $plugin server classes
  tar --extract --file "$2" --directory server ./$home/lib
  (cd $plugin && fetch_dependencies "$S3_PLUGIN/pom.xml")
  mapfile -t sources < <(find "$S3_PLUGIN/java" "$S3_PLUGIN/java-${version%%.*}" -name '*.java')
  "$compiler/javac" --release $release -Xlint:all,-serial,-classfile,-path,-this-escape -Werror -proc:none \
    -cp "$(find server -name '*.jar' | paste -sd:):$(find $plugin -name '*.jar' | paste -sd:)" -d classes "${sources[@]}"
  "$compiler/jar" --create --file $plugin/shardwright-test-s3.jar --date 1980-01-01T00:00:02Z -C classes .
  sed "s/@VERSION@/$version/; s/@JAVA@/$release/" "$S3_PLUGIN/plugin-descriptor.properties" >$plugin/plugin-descriptor.properties
  cp "$S3_PLUGIN/entitlement-policy.yaml" $plugin/
  rm -rf server classes
  elasticsearch_owners
}

# Who may write what, in every layer alike: the last one with a folder decides. The server may be any user of group 0.
elasticsearch_owners() {
  local home=usr/share/elasticsearch folder
  chown -R 0:0 .
  chmod -R u=rwX,go=rX .
  for folder in config data logs plugins; do
    [ ! -d $home/$folder ] || { chown -R 1000:0 $home/$folder && chmod -R g+w $home/$folder; }
  done
  chmod 0775 $home
}
