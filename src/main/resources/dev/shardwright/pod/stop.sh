#!/usr/bin/env bash
# The preStop hook. The arguments are the hook of the podTemplate, if it has one: it runs first, and its exit code is kept.
#
# Kubernetes removes a pod from its Services while it stops the pod, and proxies learn this later. So a node that may get
# requests goes on serving them for a delay. The hook of the podTemplate runs during that time.
#
# Kubernetes sends SIGTERM to the launcher of Elasticsearch. The launcher passes it on only after the server has reported
# its start, and newer versions report it when the readiness port opens for the first time. So a node that has never been
# ready would run until it is killed. This script sends SIGTERM to such a server, and leaves all others to the launcher.
shopt -s nullglob

revision=/mnt/shardwright/revision
read -r delay service signalled <"$revision"/stop.options

# Sets pid to the server of this container. The processes of other containers can be visible too.
find_server() {
  local process argument
  for process in /proc/[0-9]*; do
    [ "$process"/ns/mnt -ef /proc/self/ns/mnt ] || continue
    while IFS= read -r -d '' argument; do
      if [ "$argument" = org.elasticsearch.server/org.elasticsearch.bootstrap.Elasticsearch ]; then
        pid=${process##*/}
        return 0
      fi
    done <"$process"/cmdline
  done
  return 1
}

# After its report, the server starts the thread elasticsearch-cli-monitor-thread. Linux has 15 characters for the name.
listens_to_launcher() {
  local thread name
  for thread in /proc/"$pid"/task/*; do
    read -r name <"$thread"/comm || continue
    [ "$name" != elasticsearch-c ] || return 0
  done
  return 1
}

stop_unless_it_listens() {
  listens_to_launcher || kill -TERM "$pid"
}

# The readiness port does not show this: a registered restart closes it while the pod is still in the Service.
may_get_requests() {
  grep -qsE ':23F0 [0-9A-F]+:0000 0A ' /proc/net/tcp /proc/net/tcp6 || return 1 # listens on port 9200
  if [ "$signalled" = server ] && find_server && ! listens_to_launcher; then
    return 1
  fi
  [ -f "$revision"/ready.sh ] || return 0
  bash "$revision"/ready.sh
  [ $? -ne 1 ] # 1 means no master; other codes are errors of the request
}

# The Service is deleted with the cluster. If DNS fails, the name of the API server is not found either.
service_is_gone() {
  ! getent hosts "$service" && getent hosts kubernetes.default && ! getent hosts "$service"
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
[ "$signalled" = server ] || exit "$status"
if find_server; then
  stop_unless_it_listens
else
  # The launcher may be about to start the server. The hook does not wait for that; this job ends with the container.
  for _ in {1..60}; do
    sleep 1
    if find_server; then
      stop_unless_it_listens
      break
    fi
  done &
fi
exit "$status"
