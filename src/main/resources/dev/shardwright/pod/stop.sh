#!/usr/bin/env bash
# The preStop hook. The arguments are the hook of the podTemplate, if it has one: it runs first, and its exit code is kept.
#
# Kubernetes sends SIGTERM to the launcher of Elasticsearch. The launcher passes it on only after the server has reported
# its start, and newer versions report it when the readiness port opens for the first time. So a node that has never been
# ready would run until it is killed. This script sends SIGTERM to such a server, and leaves all others to the launcher.
shopt -s nullglob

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
stop_unless_it_listens() {
  local thread name
  for thread in /proc/"$pid"/task/*; do
    read -r name <"$thread"/comm || continue
    [ "$name" != elasticsearch-c ] || return 0
  done
  kill -TERM "$pid"
}

status=0
[ $# -eq 0 ] || "$@" || status=$?

exec </dev/null >/dev/null 2>&1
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
