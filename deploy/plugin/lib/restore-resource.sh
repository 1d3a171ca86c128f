# shellcheck shell=bash
# Writes and follows the Restores of the command restore. They use its variables: cluster, indices, repository, snapshot,
# latest_before, to, replace and no_aliases.

# In the format of lib/state.sh.
RESTORE_STATE='resource|{{.metadata.generation}}|{{with .status}}{{or .observedGeneration ""}}{{end}}
{{with .status}}{{range .conditions}}condition|{{.type}}|{{.status}}|{{.reason}}||{{printf "%q" .message}}
{{end}}{{range .candidates}}candidate|{{or .startedAt "-"}}|{{.documents}}|{{or .chosen ""}}|{{or .resource "-"}}|{{printf "%q" .snapshot}}
{{with .problem}}problem|||||{{printf "%q" .}}
{{end}}{{end}}{{with .fuller}}fuller|||||{{printf "%q" .snapshot}}
shrunken|||||{{printf "%q" .message}}
{{end}}{{with .choice}}choice|||||{{printf "%q" .}}
{{end}}{{with .snapshot}}snapshot|||||{{printf "%q" .}}
{{end}}{{with .startedAt}}started|||||{{printf "%q" .}}
{{end}}{{with .finishedAt}}finished|||||{{printf "%q" .}}
{{end}}{{with .percent}}percent|||||"{{.}}"
{{end}}{{with .eta}}eta|||||{{printf "%q" .}}
{{end}}{{with .waitingFor}}waiting|||||{{printf "%q" .}}
{{end}}{{end}}'

# The Restore that must not stay unless it has started.
pending_restore='' restores_written=0

# restore_fact KEY: prints the text of a line in $state, or nothing.
restore_fact() {
    awk -F'|' -v "key=$1" "$(program message)"'
        $1 == key { print message() }' <<<"$state"
}

has_restore_started() {
    [[ $state == *$'\nstarted|'* ]]
}

# with_command_lines MESSAGE
with_command_lines() {
    local option same=''
    for option in ${options[@]+"${options[@]}"}; do same="$same $(printf %q "$option")"; done
    ENDING=" -n $(current_namespace)" OPTIONS=$same awk "$(program command-lines)" <<<"$1"
}

# The plugin creates a new Restore each time, so the advice to do so is left out.
refusal_of_restore() {
    local message
    message=$(condition_message Succeeded)
    echo "${message%. This Restore has ended, *}"
}

# restore_name WORD: the plugin chooses the name, so that it can delete the Restore even if it is interrupted while it creates it.
restore_name() {
    printf '%s-%s-%s-%x%x' "$cluster" "$1" "$(date -u +%Y%m%d-%H%M%S)" $$ "$restores_written"
}

# restore_manifest NAME
restore_manifest() {
    local index
    printf '%s\n' "apiVersion: $GROUP/v1alpha1" 'kind: Restore' 'metadata:' "  name: $1"
    [ -z "$namespace" ] || echo "  namespace: $(quoted "$namespace")"
    printf '%s\n' 'spec:' "  clusterRef: {name: $(quoted "$cluster")}" "  repositoryRef: {name: $(quoted "$repository")}" \
        "  snapshot: $(quoted "${snapshot:-_latest}")"
    [ -n "$snapshot" ] || [ -z "$latest_before" ] || echo "  latest: {before: \"$latest_before\"}"
    echo '  indices:'
    for index in "${indices[@]}"; do printf '  - %s\n' "$(quoted "$index")"; done
    [ -z "$to" ] || rename_field
    [ -z "$replace" ] || echo '  conflict: Replace'
    [ -z "$no_aliases" ] || echo '  includeAliases: false'
    ! has_option --unverified || echo '  verification: None'
}

# \Q and \E make a name a plain text. The pattern has no ^ and $, because the backing indices of a data stream have a longer name.
rename_field() {
    local pattern='(.+)' replacement
    replacement=$(printf '%s\n' "$to" | sed 's/[\\$]/\\&/g; s/[*]/$1/g')
    ! is_one_index || pattern="(\\Q${indices[0]}\\E)"
    printf '  rename: {pattern: %s, replacement: %s}\n' "$(quoted "$pattern")" "$(quoted "$replacement")"
}

# Whether the operator would accept the restore. Its answer is in state.
try_restore() {
    run_restore check '  dryRun: true'
    withdraw_restore
    is_possible
}

is_possible() {
    [ "$(condition Succeeded)" = 'True|DryRun' ]
}

# run_restore WORD [FIELD]: creates a Restore, and prints its progress until it has ended. Sets state to its result.
run_restore() {
    local wanted seen unread=0 polls=0 down progress shown=''
    restores_written=$((restores_written + 1))
    pending_restore=$(restore_name "$1")
    create_resource "$(restore_manifest "$pending_restore")"$'\n'"${2:-}"
    while true; do
        state=$(ask get "$type" "$name" -o "go-template=$RESTORE_STATE") || exit 1
        IFS='|' read -r _ wanted seen <<<"$state"
        if [[ $state == *$'\nfinished|'* ]]; then
            ! has_restore_started || pending_restore=''
            return 0
        fi
        if [ "$seen" != "$wanted" ] && [ $((unread += 1)) -gt "$SECONDS_FOR_OPERATOR" ]; then
            fail "nothing was restored: the operator has not reacted for $SECONDS_FOR_OPERATOR seconds. Check that it runs: $(advised version)"
        fi
        if [[ $(condition Stalled) == True* ]]; then
            has_restore_started || fail "nothing was restored: $(condition_message Stalled)"$'\n'"What to do: $(advised why "$cluster")"
            fail "Restore $name needs your action: $(condition_message Stalled)"$'\n'"What to do: $(advised why "$(target_name)")"
        fi
        if [ $((polls += 1)) -gt "$SECONDS_FOR_OPERATOR" ]; then
            polls=0 down=$(operator_down_for)
            [ -z "$down" ] || fail "the operator has not run for $down. Check it: $(advised version)"
        fi
        progress=$(progress_of_restore)
        [ -z "$progress" ] || [ "$progress" = "$shown" ] || printf '%s\n' "$progress"
        shown=$progress
        sleep 1
    done
}

progress_of_restore() {
    local percent eta waiting
    percent=$(restore_fact percent) eta=$(restore_fact eta) waiting=$(restore_fact waiting)
    if [ -n "$waiting" ]; then
        echo "Waiting${percent:+ at $percent %}: $waiting"
    elif has_restore_started; then
        echo "${percent:-0} %${eta:+, about $eta left}: $(condition_message Succeeded)"
    fi
}

# A Restore that waits would keep its cluster at NeedsAction, and could start when nobody expects it.
withdraw_restore_at_exit() {
    kube auth can-i --quiet delete "restores.$GROUP" ||
        fail "your user needs the permissions to create and delete Restores in namespace $(current_namespace)." \
            "To print a Restore for somebody else, add --dry-run"
    trap 'trap "" INT TERM HUP; withdraw_restore' EXIT
    trap 'exit 130' INT
    trap 'exit 143' TERM HUP
}

withdraw_restore() {
    local restore=$pending_restore started
    [ -n "$restore" ] || return 0
    if ! started=$(kube get "restores.$GROUP" "$restore" --ignore-not-found -o 'jsonpath={.status.startedAt}'); then
        echo "Restore $restore may still exist. To delete it: $(kubectl_advised delete esrestore "$restore")" >&2
    elif [ -n "$started" ]; then
        echo "Restore $restore has started, and the operator continues. To follow it: $(kubectl_advised get esrestore "$restore" --watch)" >&2
    elif ! kube delete "restores.$GROUP" "$restore" --ignore-not-found --wait=false >/dev/null; then
        echo "Restore $restore still exists. To delete it: $(kubectl_advised delete esrestore "$restore")" >&2
    fi
    pending_restore=''
}
