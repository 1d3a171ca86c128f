#!/usr/bin/env bash
# The preStop hook. The arguments are the hook of the podTemplate, if it has one: it runs first, and its exit code is kept.
#
# Kubernetes removes a pod from its Services while it stops the pod, and proxies learn this later. So a node that may get
# requests goes on serving them for a delay. The hook of the podTemplate runs during that time.
#
# After the hook, Kubernetes sends SIGTERM to the launcher of Elasticsearch. Newer launchers pass it on only if the node has
# been ready once. So a job of this script sends SIGTERM to a server that does not stop.
#
# The server is known only by its ports. The names of its threads and classes change with Elasticsearch and with Java.
shopt -s nullglob

revision=/mnt/shardwright/revision
http=9200
transport=9300
read -r delay service _ <"$revision"/stop.options

# Prints the inodes of the sockets that listen on a port.
listeners() {
  local port inode
  printf -v port %04X "$1"
  grep -hsE ":$port [0-9A-F]+:0000 0A " /proc/net/tcp /proc/net/tcp6 |
    while read -r _ _ _ _ _ _ _ _ _ inode _; do echo "socket:[$inode]"; done
}

# The readiness port does not show this: a registered restart closes it while the pod is still in the Service.
may_get_requests() {
  [ -n "$(listeners "$http")" ] || return 1
  [ -f "$revision"/ready.sh ] || return 0
  bash "$revision"/ready.sh
  [ $? -ne 1 ] # 1 means no master; other codes are errors of the request
}

# The Service is deleted with the cluster. If DNS fails, the name of the API server is not found either.
service_is_gone() {
  ! getent hosts "$service" && getent hosts kubernetes.default && ! getent hosts "$service"
}

# Sends SIGTERM to the process that has one of these sockets. A server without any is at the beginning of its start and
# cannot be told from other processes, so all get the signal. The processes of other containers can be visible too.
terminate() {
  local process files
  for process in /proc/[0-9]*; do
    [ "$process"/ns/mnt -ef /proc/self/ns/mnt ] || continue
    [ "${process##*/}" != "$BASHPID" ] || continue
    if [ -n "$1" ]; then
      files=$(ls -l "$process"/fd)
      grep -qF -e "$1" <<<"$files" || continue
    fi
    kill -TERM "${process##*/}"
  done
}

timer=
if [ "$delay" -gt 0 ] && may_get_requests; then
  sleep "$delay" &
  timer=$!
  {
    until service_is_gone; do sleep 1; done
    kill "$timer"
  } &
  watcher=$!
fi </dev/null >/dev/null 2>&1

status=0
[ $# -eq 0 ] || "$@" || status=$?

exec </dev/null >/dev/null 2>&1
if [ -n "$timer" ]; then
  wait "$timer"
  kill "$watcher"
fi

# The launcher gets the first seconds, because it reports an error if the server stops without it. A server that is stopping
# ignores a second signal. The job repeats, because the launcher may be about to start the server. It ends with the container.
sockets=$(listeners "$http" && listeners "$transport")
for _ in {1..30}; do
  sleep 2
  terminate "$sockets"
done &
exit "$status"
