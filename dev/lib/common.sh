# Paths, messages and process handling. Every other file here relies on it.
# shellcheck shell=bash

# shellcheck source=dev/lib/output.sh
. "$DEV/lib/output.sh"
# shellcheck source=dev/versions
. "$DEV/versions"

CACHE=${SHARDWRIGHT_CACHE:-$HOME/.cache/shardwright}
STATE=/var/lib/shardwright-dev     # everything that should survive a crash: keys, etcd, images, volumes, logs
RUN=/run/shardwright-dev           # sockets and mounts: short, because a Unix socket path is limited to 108 bytes
CGROUP=shardwright-dev             # our subtree in every cgroup hierarchy
CHAIN=SHARDWRIGHT-DEV              # our iptables chains
MARK=SHARDWRIGHT_DEV_PROCESS       # environment variable that identifies our processes

# SHARDWRIGHT_SITES is a mirror: it has https://dl.k8s.io/... at SHARDWRIGHT_SITES/dl.k8s.io/...
SITES=${SHARDWRIGHT_SITES:-https:/}
SITES_ADVICE="Check the network, or set SHARDWRIGHT_SITES to a mirror."

POD_CIDR=10.244.0.0/16             # node N has 10.244.N.0/24; 10.244.0.0/24 holds the addresses below, all on lo
SERVICE_CIDR=10.96.0.0/16
API_IP=10.244.0.1
DNS_IP=10.244.0.2
API_PORT=6443
DOMAIN=kubernetes.test             # not cluster.local, so that tests find code that assumes the default
node_ip() { echo "10.244.0.$((10 + $1))"; }

# node_name N: node-N. The hosts that replace it are node-N-2, node-N-3 and so on.
node_name() { echo "node-$1$(cat "$STATE/node-$1/suffix" 2>/dev/null || true)"; }

ADMIN_CONFIG=$STATE/kubeconfig/admin
AUDIT_LOG=$STATE/log/audit.log
KIND_CONFIG=$CACHE/kind/kubeconfig

# Ends the script at each failed command, also in subshells, and prints the command. Needs bash 4.4.
stop_at_errors() {
  shopt -s inherit_errexit
  trap '[ $? = $REFUSED ] || echo "${BASH_SOURCE[0]##*/}:$LINENO: failed: $BASH_COMMAND" >&2' ERR
}

# wait_for SECONDS WHAT COMMAND...: repeats COMMAND until it succeeds.
wait_for() {
  local until=$((SECONDS + $1)) what=$2
  shift 2
  until "$@" >/dev/null 2>&1; do
    [ "$SECONDS" -lt "$until" ] || die "time-out while waiting for $what; see the logs in $STATE/log"
    sleep 0.2
  done
}

# An environment variable identifies our processes. Pid files are not used, because a stale file can name an unrelated
# process. The children of a daemon, such as containerd's shims, inherit the variable.
# pids NAME: prints the process ids of the daemon NAME and its children.
pids() {
  grep -lzxF "$MARK=$1" /proc/[0-9]*/environ 2>/dev/null | cut -d/ -f3 || true
}
all_pids() {
  grep -lzE "^$MARK=" /proc/[0-9]*/environ 2>/dev/null | cut -d/ -f3 || true
}
# running NAME PROGRAM: whether the daemon NAME itself is running, not only a child. For a script, PROGRAM is the second
# word of the command line, after the interpreter.
running() {
  local pid program
  for pid in $(pids "$1"); do
    for program in $(tr '\0' '\n' 2>/dev/null <"/proc/$pid/cmdline" | head -n 2); do
      [ "${program##*/}" = "$2" ] && return 0
    done
  done
  return 1
}

# start NAME COMMAND...: starts COMMAND as a daemon with a log, unless it is running. Closes descriptor 9, which is the
# lock of dev/cluster.
start() {
  local name=$1
  shift
  running "$name" "${1##*/}" && return 0
  end "$(pids "$name")"
  mkdir -p "$STATE/log"
  (
    enter_daemons_cgroup
    cd "$STATE" || exit
    ulimit -n "$(ulimit -Hn)"
    exec env -u KUBECONFIG "$MARK=$name" setsid nohup "$@" >>"$STATE/log/$name.log" 2>&1 </dev/null 9<&-
  ) &
}

# end PIDS: kills the processes and waits up to 10 s, because a running process keeps its ports and files. No graceful
# shutdown is needed: a removed cluster is not used again, and the loss of a node is sudden.
end() {
  local left=$1 pid rest
  for pid in $left; do kill -s KILL "$pid" 2>/dev/null || true; done
  for _ in $(seq 100); do
    rest=
    for pid in $left; do
      # A zombie process counts as ended.
      if grep -q '^State:[[:space:]]*[^ZX]' "/proc/$pid/status" 2>/dev/null; then rest="$rest $pid"; fi
    done
    left=$rest
    [ -n "$left" ] || return 0
    sleep 0.1
  done
  die "these processes do not end:$left"
}

# Unmounts everything at or below a folder, deepest first.
unmount_below() {
  local point
  awk -v at="$1" '$5 == at || index($5, at "/") == 1 {print $5}' /proc/self/mountinfo | sort -r |
    while IFS= read -r point; do umount -l "$(printf '%b' "$point")" 2>/dev/null || true; done
}

nodes() { cat "$STATE/nodes" 2>/dev/null || echo 0; }

need_root() { [ "$(id -u)" = 0 ] || die "run this as root: it creates mounts, cgroups, network namespaces and iptables rules"; }
