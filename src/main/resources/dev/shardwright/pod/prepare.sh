#!/usr/bin/env bash
# Lays out the configuration of a node before Elasticsearch starts. Works without the operator being alive.
# The last line that it writes to the termination log tells the operator what it found on the volume.
set -euo pipefail
shopt -s nullglob

home=/usr/share/elasticsearch
data=$home/data
config=/mnt/shardwright/config
revision=/mnt/shardwright/revision
bootstrap=/mnt/shardwright/bootstrap
seed_hosts=/mnt/shardwright/seed-hosts
marker=$data/.shardwright-bootstrap

fail() {
  echo "$1" >/dev/termination-log
  echo "$1" >&2
  exit 1
}

# Node state of 8.x and newer lies in _state, that of 7.x in nodes/0/_state.
found=("$data"/_state/* "$data"/nodes/*/_state/*)
if [ ${#found[@]} -eq 0 ]; then state=empty; else state=present; fi
[ -w "$data" ] || fail "the volume at $data is not writable for user $(id -u) (groups $(id -G)): check its fsGroup support, or add an init container that runs chown on the volume data: see docs/when-something-waits.md#the-volume-is-not-writable"
# A volume of another owner has the files of another user, and not all storage applies fsGroup to them.
for path in "$data"/{node.lock,_state,indices} "$data"/nodes/*/{node.lock,_state,indices}; do
  [ ! -e "$path" ] || [ -w "$path" ] || fail "$path belongs to user $(stat -c %u "$path") and is not writable for user $(id -u) (groups $(id -G)), because the storage does not apply fsGroup: set securityContext.runAsUser in the podTemplate to that user, or change the owner or the mode of the files"
done
[ -z "${NEEDS_NODE_STATE:-}" ] || [ "$state" = present ] || fail "the volume at $data has no node state, and during a takeover a node starts only on a volume of the old owner: bind the claim to that volume. Its root must be the data directory"
# A tag need not show the version, and a node of the next major version changes its data for good.
if [ "$state" = present ] && [ -f "$revision"/version ]; then
  wanted=$(cat "$revision"/version)
  # The name of the jar saves the start of a JVM. It is not documented, so the program answers if there is no such file.
  named=$(printf '%s\n' "$home"/lib/elasticsearch-[0-9]*.jar)
  [ -n "$named" ] || named=$(timeout 120 "$home"/bin/elasticsearch --version 2>/dev/null || true)
  if [[ $named =~ (/lib/elasticsearch-|Version: )([0-9]+([.][0-9]+)+) ]]; then
    actual=${BASH_REMATCH[2]}
    [ "${actual%%.*}" -le "${wanted%%.*}" ] || fail "spec.image has Elasticsearch $actual, but spec.version is $wanted. The data is unchanged. Set spec.image back. To upgrade, then change spec.version and spec.image together"
  fi
fi

# Settings in the environment win over elasticsearch.yml. The operator has checked those in the spec; those that the
# Elasticsearch container gets by envFrom are known only here, where the same envFrom stands.
if [ -n "${OWNED_VARIABLES:-}" ]; then
  owned=$(env | grep -E "$OWNED_VARIABLES" | cut -d= -f1 | sort | tr '\n' ' ' || true)
  [ -z "$owned" ] || fail "envFrom of the container elasticsearch brings variables that override settings of the operator: ${owned% }. Remove them from its ConfigMap or Secret"
  [[ ! ${ES_JAVA_OPTS:-} =~ -Xm[sx] ]] || fail "envFrom of the container elasticsearch brings ES_JAVA_OPTS with a heap size. Remove -Xms and -Xmx from its ConfigMap or Secret, and use nodePools[].heap"
  unset ES_JAVA_OPTS
fi

if [ -n "${MIN_MAP_COUNT:-}" ]; then
  have=$(cat /proc/sys/vm/max_map_count)
  [ "$have" -ge "$MIN_MAP_COUNT" ] || fail "vm.max_map_count on Kubernetes node $NODE_NAME is $have, and Elasticsearch needs at least $MIN_MAP_COUNT: raise it on the node (sysctl -w vm.max_map_count=$MIN_MAP_COUNT), or set kernel.maxMapCount.mode to InitContainer or DisableMmap"
fi

# The same after a second run in the same pod (a failure below, a reboot): what the first one left is replaced, and
# a keystore with entries that are no longer wanted goes. Elasticsearch makes an empty one by itself.
rm -f "$config"/elasticsearch.keystore
cp -R --remove-destination "$home"/config/. "$config"/
# Before elasticsearch.yml is laid out: the tool reads it, and its placeholders mean nothing here.
settings=(/mnt/shardwright/secure-settings/*)
if [ ${#settings[@]} -gt 0 ]; then
  export ES_PATH_CONF=$config
  rm -f "$config"/elasticsearch.keystore
  "$home"/bin/elasticsearch-keystore create >/dev/null || fail "the keystore could not be created"
  pairs=()
  for file in "${settings[@]}"; do pairs+=("$(basename "$file")" "$file"); done
  "$home"/bin/elasticsearch-keystore add-file "${pairs[@]}" >/dev/null || fail "the keystore refused an entry of secureSettings: $(basename -a "${settings[@]}" | tr '\n' ' ')"
fi

# With spec.plugins, a volume hides the plugins of the image.
if [ -d /mnt/shardwright/plugins ]; then
  cp -R --remove-destination "$home"/plugins/. /mnt/shardwright/plugins/
  ls -A "$home"/plugins >"$config"/.plugins-of-the-image
fi

# When Elasticsearch cannot start, its log ends with a long stack trace, and Kubernetes keeps only the last 2 KB of it. So the
# error and its causes go to the file whose content Kubernetes reports, without the frames. Elasticsearch merges all files of
# this name below its configuration directory, so this also works if the user has mounted their own.
mkdir -p "$config"/.shardwright
cat >"$config"/.shardwright/log4j2.properties <<'X'
appender.termination.type = File
appender.termination.name = termination
appender.termination.fileName = ${sys:es.logs.base_path}/termination-log
appender.termination.layout.type = PatternLayout
appender.termination.layout.pattern = %m%n%replace{%throwable}{\\R\\s+(at |[.][.][.] ).*}{}
appender.termination.layout.alwaysWriteExceptions = false
appender.termination.filter.threshold.type = ThresholdFilter
appender.termination.filter.threshold.level = error
logger.termination.name = org.elasticsearch.bootstrap
logger.termination.level = info
logger.termination.appenderRef.termination.ref = termination
X

install -m 0640 "$revision"/elasticsearch.yml "$config"/elasticsearch.yml
# Without the privileged init container, the host decides: below this value, a node with memory mapping does not start.
mmap=
if [ -n "${MMAP_NEEDS:-}" ] && [ "$(cat /proc/sys/vm/max_map_count || echo 0)" -lt "$MMAP_NEEDS" ]; then
  printf '\nnode.store.allow_mmap: false\n' >>"$config"/elasticsearch.yml
  mmap=',"mmap":false'
fi
# A node does not start with two native realms, or with two realms of one name. envFrom can have such a realm.
if [ -f "$revision"/native-realm.yml ] &&
  ! grep -qiE '^[^=]*xpack[._]security[._]authc[._]realms[._](native[._]|[^=]*default_+native)' <<<"$(env)"; then
  cat "$revision"/native-realm.yml >>"$config"/elasticsearch.yml
fi
# Elasticsearch reads the file again whenever it looks for a master.
own_hosts=$revision/unicast_hosts.txt
if [ -d "$seed_hosts" ]; then
  # The file of a takeover is gone when it has ended, so the address of the cluster's own nodes must be a setting.
  ln -sfn "$seed_hosts"/unicast_hosts.txt "$config"/unicast_hosts.txt
  printf '\ndiscovery.seed_providers: file\n' >>"$config"/elasticsearch.yml
  [ ! -f "$own_hosts" ] || printf 'discovery.seed_hosts: "%s"\n' "$(cat "$own_hosts")" >>"$config"/elasticsearch.yml
elif [ -f "$own_hosts" ]; then
  install -m 0640 "$own_hosts" "$config"/unicast_hosts.txt
  # Without the empty list, the node also looks for others on localhost.
  printf '\ndiscovery.seed_providers: file\ndiscovery.seed_hosts: []\n' >>"$config"/elasticsearch.yml
fi
# The official image keeps 2 GB of GC logs. The kubelet evicts a pod that exceeds its ephemeral storage, which is 1Gi by default
# on GKE Autopilot. Java ignores a second size for the same file, so a file in jvm.options.d would have no effect.
if grep -qs filecount=32,filesize=64m "$config"/jvm.options; then
  options=$(<"$config"/jvm.options)
  rm -f "$config"/jvm.options
  printf '%s\n' "${options//filecount=32,filesize=64m/filecount=4,filesize=32m}" >"$config"/jvm.options
fi
mkdir -p "$config"/jvm.options.d
install -m 0640 "$revision"/heap.options "$config"/jvm.options.d/heap.options
# The S3 client uses the truststore of Java. A copy of it gets the authorities of the repositories.
authorities=(/mnt/shardwright/secure-settings/.authority-*)
if [ ${#authorities[@]} -gt 0 ]; then
  jdk=${ES_JAVA_HOME:-$home/jdk}
  install -m 0640 "$jdk"/lib/security/cacerts "$config"/.shardwright/cacerts || fail "s3.caSecretName needs the truststore of the JDK at $jdk: set ES_JAVA_HOME in the image"
  number=0 pem=
  for file in "${authorities[@]}"; do
    # keytool reads only the first certificate of a file.
    while IFS= read -r line || [ -n "$line" ]; do
      pem+=$line$'\n'
      [[ $line == -----END* ]] || continue
      number=$((number + 1))
      "$jdk"/bin/keytool -importcert -noprompt -alias "shardwright-$number" -keystore "$config"/.shardwright/cacerts -storepass changeit < <(printf %s "$pem") >/dev/null ||
        fail "keytool could not add a certificate of s3.caSecretName to the truststore of the JDK at $jdk"
      pem=
    done <"$file"
  done
  printf '%s\n' "-Djavax.net.ssl.trustStore=$home/config/.shardwright/cacerts" -Djavax.net.ssl.trustStorePassword=changeit >"$config"/jvm.options.d/authorities.options
fi
for file in users users_roles roles.yml; do
  ln -sfn file-realm/$file "$config"/$file
done

if [ -n "${ZONE_KEY:-}" ]; then
  zone_file=/mnt/shardwright/zones/$NODE_NAME
  for _ in $(seq 90); do
    [ -s "$zone_file" ] && break
    sleep 1 # the kubelet brings the entry of a new Kubernetes node within a minute
  done
  # Without the operator, a new Kubernetes node gets no entry. Most volumes cannot leave their zone, so the last one is used.
  last_zone=$data/.shardwright-zone
  if [ -s "$zone_file" ]; then
    zone=$(cat "$zone_file")
  elif ! read -r key zone 2>/dev/null <"$last_zone" || [ "$key" != "$ZONE_KEY" ]; then
    fail "the zone of Kubernetes node $NODE_NAME is not known: it needs the label $ZONE_KEY, and the operator must be running"
  fi
  # Whoever may write ConfigMaps must not get further settings in by it.
  [[ $zone =~ ^[A-Za-z0-9._-]+$ ]] || fail "the zone of Kubernetes node $NODE_NAME is not the value of a label"
  printf '\nnode.attr.zone: "%s"\n' "$zone" >>"$config"/elasticsearch.yml
  echo "$ZONE_KEY $zone" >"$last_zone" || true # a full volume must not keep the node from starting
fi

# The first masters' names count only on a volume without node state, or with the state of a start that this very
# bootstrap began, or that began without any offer: none of them is known to have formed a cluster.
# (A node that did form or join one ignores the setting by itself.)
offer=none
mark=$(cat "$marker" 2>/dev/null || true)
if [ -s "$bootstrap"/initialMasterNodes ]; then
  offer=ignored
  id=$(cat "$bootstrap"/id)
  names=$(cat "$bootstrap"/initialMasterNodes)
  [[ $names =~ ^[a-z0-9.,\"\ -]+$ ]] || fail "the names of the first masters are not names of pods"
  if [ "$state" = empty ] || [ "$mark" = "$id" ] || [ "$mark" = unoffered ]; then
    printf '%s' "$id" >"$marker"
    printf '\ncluster.initial_master_nodes: [%s]\n' "$names" >>"$config"/elasticsearch.yml
    offer=taken
  fi
elif [ "$state" = empty ]; then
  printf unoffered >"$marker"
fi
echo "{\"data\":\"$state\",\"offer\":\"$offer\"$mmap}" >/dev/termination-log
