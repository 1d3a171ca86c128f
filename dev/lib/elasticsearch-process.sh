# Runs one node of Elasticsearch as a plain process on 127.0.0.1. Needs dev/lib/output.sh.
# shellcheck shell=bash

# Elasticsearch refuses to run as root, so root runs it as the user nobody.
AS_SERVER=(setpriv --pdeathsig KILL)
[ "$(id -u)" != 0 ] || AS_SERVER+=(--reuid 65534 --regid 65534 --clear-groups)

server_can_read() { "${AS_SERVER[@]}" test -r "$1"; }

# elasticsearch_runtime HOME: the JDK of the distribution, else one that fits its version.
elasticsearch_runtime() {
  local old
  if [ -x "$1/jdk/bin/java" ]; then
    echo "$1/jdk"
  elif compgen -G "$1/lib/elasticsearch-[78].*.jar" >/dev/null &&
    old=$(grep -lsE '^JAVA_VERSION="(17|21)[."]' /usr/lib/jvm/*/release | head -n 1) && [ -n "$old" ]; then
    # These versions can need the security manager, which Java 24 has removed.
    dirname "$old"
  else
    "$DEV/jdk"
  fi
}

# start_elasticsearch HOME FOLDER: starts a node in the background, which writes only below FOLDER and ends with this shell.
# Files in FOLDER/config replace those of the distribution. The node writes its address to FOLDER/logs/http.ports when it has
# started, and its process id to FOLDER/pid.
start_elasticsearch() {
  local home=$1 folder=$2 java file settings
  java=$(elasticsearch_runtime "$home")
  for file in "$home/bin/elasticsearch" "$java/bin/java"; do
    server_can_read "$file" || die "$file is missing, or the user $("${AS_SERVER[@]}" id -un), who runs Elasticsearch, cannot read it"
  done
  mkdir -p "$folder"/{config/jvm.options.d,logs,tmp}
  for file in "$home"/config/{jvm.options,log4j2.properties,jvm.options.d/*.options}; do
    [ ! -f "$file" ] || [ -e "$folder/${file#"$home"/}" ] || cp "$file" "$folder/${file#"$home"/}"
  done
  # The JVM would write its logs into the home.
  sed -i '/-Xlog:gc\|-Xloggc/d' "$folder/config/jvm.options"
  touch "$folder/config/elasticsearch.yml"
  [ "$(id -u)" != 0 ] || chown -R 65534:65534 "$folder"
  settings=(discovery.type=single-node network.host=127.0.0.1 http.port=0 transport.port=0 node.portsfile=true
    "path.data=$folder/data" "path.logs=$folder/logs" xpack.security.enabled=true xpack.ml.enabled=false)
  [ ! -d "$home/modules/ingest-geoip" ] || settings+=(ingest.geoip.downloader.enabled=false)
  # The clients of clouds ask no metadata service.
  ES_PATH_CONF=$folder/config ES_TMPDIR=$folder/tmp ES_JAVA_HOME=$java HOME=$folder \
    ES_JAVA_OPTS="-Xms1g -Xmx1g -XX:-HeapDumpOnOutOfMemoryError ${ES_JAVA_OPTS:-}" \
    CLI_JAVA_OPTS=${CLI_JAVA_OPTS:--XX:TieredStopAtLevel=1 -XX:SharedArchiveFile=$home/launcher.jsa -Xlog:disable} \
    AWS_EC2_METADATA_DISABLED=true NO_GCE_CHECK=true \
    "${AS_SERVER[@]}" env --chdir "$folder" "$home/bin/elasticsearch" --pidfile "$folder/pid" "${settings[@]/#/-E}" </dev/null &
}
