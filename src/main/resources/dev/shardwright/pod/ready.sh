#!/usr/bin/env bash
# Ready = this node knows a master. For versions without a reliable readiness port.
# The argument is the number of seconds by which a podTemplate has raised timeoutSeconds.
set -euo pipefail
scheme=$(cat /mnt/shardwright/revision/scheme)
options=(--config /mnt/shardwright/probe-user/curl)
# The pod has this directory only if the node asks clients for a certificate.
client=/usr/share/elasticsearch/config/client-certificate
[ ! -f "$client"/tls.crt ] || options+=(--cert "$client"/tls.crt --key "$client"/tls.key)
# A proxy in the environment of the pod must not get the request.
# The request never leaves the pod, so the certificate's name is not checked; the password stays out of the command line.
get() {
  curl --silent --show-error --fail --max-time "$1" --insecure --noproxy '*' "${options[@]}" "$scheme://127.0.0.1:9200$2"
}
status=0
answer=$(get 4 '/_cluster/state/master_node?local=true&filter_path=master_node') || status=$?
case $status in
  0) [[ $answer == *'"master_node":"'* ]] ;;
  # The time is up. That request shares a few threads with statistics. A node that is only busy answers this one.
  28)
    answer=$(get $((2 + ${1:-0})) '/?filter_path=cluster_uuid')
    [[ $answer != *'"_na_"'* ]]
    ;;
  *) exit "$status" ;;
esac
