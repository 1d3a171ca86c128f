#!/usr/bin/env bash
# Removes the keys of repository types from the keystore if their plugin is not installed: Elasticsearch 7 does not start
# with them. It runs after all init containers that can install plugins.
set -euo pipefail
shopt -s nullglob

home=/usr/share/elasticsearch
config=/mnt/shardwright/config

[ -f "$config"/elasticsearch.keystore ] || exit 0

# The tool reads elasticsearch.yml, whose placeholders have no values here.
ES_PATH_CONF=$(mktemp -d)
export ES_PATH_CONF
trap 'rm -rf "$ES_PATH_CONF"' EXIT
cp "$config"/elasticsearch.keystore "$ES_PATH_CONF"/

# Only a keystore of the image can have a password. It has no keys of the operator.
entries=$("$home"/bin/elasticsearch-keystore list </dev/null) || exit 0
unknown=()
while read -r name; do
  [[ $name =~ ^(s3|gcs|azure)[.]client[.] ]] || continue
  plugin=repository-${BASH_REMATCH[1]}
  if ! grep -qsE "^name *= *${plugin}[[:space:]]*\$" /dev/null "$home"/{plugins,modules}/*/plugin-descriptor.properties; then
    echo "the keystore entry $name is left out, because the plugin $plugin is not installed: add it to spec.plugins"
    unknown+=("$name")
  fi
done <<<"$entries"
[ ${#unknown[@]} -gt 0 ] || exit 0

"$home"/bin/elasticsearch-keystore remove "${unknown[@]}" </dev/null
cp "$ES_PATH_CONF"/elasticsearch.keystore "$config"/.elasticsearch.keystore.new
mv -f "$config"/.elasticsearch.keystore.new "$config"/elasticsearch.keystore
