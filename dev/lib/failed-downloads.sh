# Finds failed downloads in the output of Maven, Docker and kind. Needs dev/lib/output.sh. Works with bash 3.2.
# shellcheck shell=bash

ARTIFACT='([[:alnum:]_.-]+(:[[:alnum:]_.-]+){2,})'
# In each pattern, the first group is what is missing. These are the errors of Maven 3.8 and 3.9.
MAVEN_ERRORS=(
  "Could not [a-z]+ artifact $ARTIFACT"
  "Failure to [a-z]+ $ARTIFACT"
  "$ARTIFACT (was not found in|failed to transfer from)"
  "the artifact $ARTIFACT has not been downloaded"
  "Failed to read artifact descriptor for $ARTIFACT"
)
PLUGIN_ERRORS=("No plugin found for prefix '([^']+)'")
IMAGE_ERRORS=('failed to resolve source metadata for ([^ ]+): ' 'failed to pull image "([^"]+)"')

MAVEN_ADVICE="Check the network and Maven's settings.xml. If this version is gone, choose another in dev/versions or in its pom.xml."
IMAGE_ADVICE="Check the network, and Docker's access to this registry."

# with_download_errors COMMAND...: runs COMMAND. If a download fails, one line replaces the error, which goes to the log.
with_download_errors() { "$@" 2>&1 | replace_download_error; }

replace_download_error() {
  local line testing=
  # Maven ends its output with a terminal code, also in batch mode.
  while IFS= read -r line || [ -n "${line//$'\033[0m'/}" ]; do
    # The report of a failed test can contain any text.
    [[ $line != *"Tests run:"* ]] || testing=yes
    if [ -z "$testing" ] && [[ $line == *ERROR* ]]; then
      refuse_if_matches "$line" "" "$MAVEN_ADVICE" "${MAVEN_ERRORS[@]}"
      refuse_if_matches "$line" "the Maven plugin " "$MAVEN_ADVICE" "${PLUGIN_ERRORS[@]}"
      refuse_if_matches "$line" "the image " "$IMAGE_ADVICE" "${IMAGE_ERRORS[@]}"
    fi
    printf '%s\n' "$line"
  done
}

# refuse_if_matches LINE KIND WAY-OUT PATTERN...: on a match, writes LINE and the remaining input to the log, and exits.
refuse_if_matches() {
  local line=$1 kind=$2 advice=$3 pattern
  shift 3
  for pattern in "$@"; do
    [[ $line =~ $pattern ]] || continue
    [ -n "${SHARDWRIGHT_LOG:-}" ] || new_log
    { printf '%s\n' "$line" && cat && echo; } >>"$SHARDWRIGHT_LOG"
    refused "$kind${BASH_REMATCH[1]}" "$advice"
  done
}
