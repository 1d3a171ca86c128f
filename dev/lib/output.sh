# The output of a command: one line for each step, with the elapsed time. Details are written to a log.
# Works with bash 3.2, because macOS has no newer version.
# shellcheck shell=bash

# The scripts that a command calls share its start time and its log.
export SHARDWRIGHT_BEGAN=${SHARDWRIGHT_BEGAN:-$(date +%s)}

say() { printf '%4ds  %s\n' $(($(date +%s) - SHARDWRIGHT_BEGAN)) "$*" >&2; }
die() { echo "$(basename "$0"): $*" >&2; exit 1; }

# The exit code after a failed download. The cause has been printed, so callers add nothing.
REFUSED=69

# refused THING WAY-OUT: ends the script with one line about a failed download.
refused() {
  echo "Cannot download $1. $2${SHARDWRIGHT_LOG:+ Details: $SHARDWRIGHT_LOG}" >&2
  exit $REFUSED
}

# require_writable PATH...: a command that was run with sudo leaves files of root in target/.
require_writable() {
  local path
  for path in "$@"; do
    [ ! -e "$path" ] || [ -w "$path" ] ||
      die "you cannot write to $path. If it belongs to another user, run: sudo chown -R $(id -u) $(printf %q "${DEV%/*}/target")"
  done
}

new_log() {
  export SHARDWRIGHT_LOG=${DEV%/*}/target/dev.log
  require_writable "${SHARDWRIGHT_LOG%/*}" "$SHARDWRIGHT_LOG"
  mkdir -p "${SHARDWRIGHT_LOG%/*}"
  : >"$SHARDWRIGHT_LOG"
}

# details WHAT COMMAND...: runs COMMAND and writes its output to the log. A terminal shows the latest line.
# If COMMAND fails, the script exits.
details() {
  say "$1"
  logged "$@"
}

# logged WHAT COMMAND...: the same as details, but does not announce the step.
logged() {
  local what=$1 code display traps
  shift
  [ -n "${SHARDWRIGHT_LOG:-}" ] || new_log
  echo "== $what" >>"$SHARDWRIGHT_LOG"
  if [ -t 2 ]; then
    show_progress &
    display=$!
  fi
  traps=$(trap -p ERR)
  trap - ERR
  # Do not run this inside a condition: bash would ignore set -e there.
  set +e
  (eval "$traps"; set -e; "$@") >>"$SHARDWRIGHT_LOG" 2>&1 </dev/null
  code=$?
  set -e
  eval "$traps"
  if [ -n "${display:-}" ]; then
    kill "$display" 2>/dev/null || true
    wait "$display" 2>/dev/null || true
    printf '\r\033[K' >&2
  fi
  [ $code = 0 ] && return
  if [ $code = $REFUSED ] && grep -a '^Cannot download ' "$SHARDWRIGHT_LOG" | tail -n 1 | grep . >&2; then exit $REFUSED; fi
  # Prints the last lines of the command's output. In other locales than C, the tools of macOS fail on a broken character.
  LC_ALL=C tr '\r' '\n' <"$SHARDWRIGHT_LOG" | LC_ALL=C awk '/^== / {said = ""} {said = said "       " $0 "\n"} END {printf "%s", said}' | tail -n 15 >&2
  die "failed: $what; see $SHARDWRIGHT_LOG"
}

show_progress() {
  local width line began=$SECONDS
  width=$(stty size <&2 | cut -d ' ' -f 2)
  [ "$width" -gt 0 ] || width=80
  while kill -0 $$ 2>/dev/null; do
    # Progress bars overwrite their line with a carriage return.
    line=$(tail -c 1000 "$SHARDWRIGHT_LOG" | LC_ALL=C tr '\r' '\n' | LC_ALL=C tr -cd '[:print:]\n' | sed '/^$/d' | tail -n 1)
    line="       $((SECONDS - began)) s: $line"
    printf '\r\033[K%s' "${line:0:$((width - 1))}" >&2
    sleep 0.5
  done
}
