# Finds what a machine lacks. Needs dev/lib/output.sh. Works with bash 3.2.
# A function *_problem prints what is wrong and what to do, or nothing. So a command can name all problems at once.
# shellcheck shell=bash

# problem TEXT [ERROR]: prints an item of a list, and below it the error of the program that was tried.
problem() {
  echo "  - $1"
  [ -z "${2:-}" ] || printf '%s\n' "$2" | LC_ALL=C sed 's/^/      /'
}

# refuse_for PROBLEMS HEADING: ends the script if there are problems.
refuse_for() {
  [ -n "$1" ] || return 0
  printf '%s\n' "$2" "$1" >&2
  exit 1
}

# The local Kubernetes and the images that are built without Docker need this.
is_root_on_linux() { [ "$(id -u)" = 0 ] && [ "$(uname -s)" = Linux ]; }

# program_problem PROGRAM [NAME]
program_problem() { command -v "$1" >/dev/null || problem "${2:-$1} is missing."; }

docker_problem() {
  local error advice=
  if ! command -v docker >/dev/null; then
    problem "Docker is missing: https://docs.docker.com/get-started/get-docker/"
  elif ! error=$(docker version 2>&1 >/dev/null); then
    case $error in
      *"permission denied"*)
        advice=" Run 'sudo groupadd -f docker && sudo usermod -aG docker \$USER', and restart the machine. This group has the rights of root."
        ;;
      *"daemon running"* | *"daemon is running"*) advice=" Start Docker." ;;
    esac
    problem "'docker version' fails.$advice" "$error"
  fi
}

# Prints the program that the tests of the console start. They search PATH in the same order.
browser() {
  local folder name IFS=:
  [ -z "${CHROMIUM:-}" ] || { echo "$CHROMIUM" && return; }
  for folder in $PATH; do
    for name in chromium-headless-shell chromium chromium-browser google-chrome chrome; do
      [ ! -x "$folder/$name" ] || { echo "$folder/$name" && return; }
    done
  done
}

# Starts the browser, because Ubuntu's package is only a script that needs a snap.
browser_problem() {
  local program error advice="Install Chromium or Chrome, or set CHROMIUM to its program."
  program=$(browser)
  if [ -z "$program" ]; then
    problem "A browser is missing. $advice"
  elif ! error=$("$program" --version 2>&1 </dev/null); then
    problem "$program does not start. $advice" "$error"
  fi
}
