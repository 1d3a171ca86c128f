#!/usr/bin/env bash
# Ends with 65 if the image has another version of Elasticsearch than $1. A version that cannot be found is no error.
set -euo pipefail
shopt -s nullglob

home=/usr/share/elasticsearch
named=$(printf '%s\n' "$home"/lib/elasticsearch-[0-9]*.jar)
[ -n "$named" ] || named=$(timeout 120 "$home"/bin/elasticsearch --version 2>/dev/null || true)
[[ $named =~ (/lib/elasticsearch-|Version: )([0-9]+([.][0-9]+)+) ]] || exit 0
[ "${BASH_REMATCH[2]}" != "$1" ] || exit 0
echo "the image has Elasticsearch ${BASH_REMATCH[2]}, but spec.version is $1. Change spec.image and spec.version to the same version" |
  tee /dev/termination-log >&2
exit 65
