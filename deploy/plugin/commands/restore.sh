# shellcheck shell=bash
add_command restore backups ElasticCluster

restore_help() {
    cat <<'END'
Brings indices or data streams back from a snapshot

Usage: kubectl shardwright restore NAME INDEX...

It lists the snapshots with their numbers of documents, restores the newest one, and waits until the documents are counted.
If an earlier snapshot has much more data, it asks which one you want. Without a terminal, it then restores nothing.
An INDEX can be a pattern in quotation marks, such as 'logs-*', but no alias. No lifecycle deletes restored indices
until you run the command that is printed at the end.
After the loss of a whole cluster, apply its manifests again: with spec.restoreFrom, it restores itself.

Options:
  --before TIME             the newest snapshot before this time: 90m, 24h or 7d ago, 2026-11-22 (at 00:00) or
                            2026-11-22T09:30. Without a zone, it is UTC
  --snapshot SNAPSHOT       this snapshot, by its name in the repository or that of its Snapshot
  --to NEW                  restore under this name. A * in it stands for the old name
  --replace                 replace an existing index, and keep its documents in a copy. It refuses writes until that copy
                            and its replica exist
  --no-aliases              restore no aliases. By default, only those that other indices use now are left out
  --repository REPOSITORY   the SnapshotRepository, if the cluster has several
  --unverified              do not count the documents: for a snapshot of another tool, which has no counts
  -y, --yes                 do not ask: restore the newest snapshot, even if an earlier one has much more data
  --dry-run                 only print the Restore

Examples:
  kubectl shardwright restore search orders
  kubectl shardwright restore search orders --replace
  kubectl shardwright restore search orders --before 24h --to orders-yesterday
  kubectl shardwright restore search 'logs-*' users --to 'copy-*'
END
}

# A Restore with spec.dryRun finds the snapshot and the obstacles. A second one names that snapshot, so a newer one changes nothing.
restore_run() {
    local cluster indices=() repository snapshot latest_before='' to replace no_aliases state word checked
    target "$@"
    cluster=$name snapshot=$(option --snapshot) to=$(option --to) replace=$(option --replace) no_aliases=$(option --no-aliases)
    shift
    for word in "$@"; do
        while [ -n "$word" ]; do
            [ -z "${word%%,*}" ] || indices+=("${word%%,*}")
            case $word in *,*) word=${word#*,} ;; *) word='' ;; esac
        done
    done
    [ ${#indices[@]} -gt 0 ] || fail "name the indices after the cluster, for example: $(advised restore "$cluster" orders)
To see what the snapshots have: $(advised snapshots "$cluster")"
    check_new_name
    if has_option --before; then
        [ -z "$snapshot" ] || fail '--before and --snapshot both choose the snapshot: leave one out'
        latest_before=$(time_of_option "$(option --before)") || exit 1
        echo "Only snapshots that had ended at $latest_before count. Z is UTC." >&2
    fi
    require_running_cluster
    choose_restore_repository
    if has_option --dry-run; then create_resource "$(restore_manifest "$(restore_name restore)")"; fi

    withdraw_restore_at_exit
    try_restore || true
    print_candidates
    is_possible || refuse_restore
    checked=$(restore_fact snapshot)
    choose_snapshot
    [ "$snapshot" = "$checked" ] || try_restore || refuse_restore
    echo "Restoring from snapshot $snapshot."
    run_restore restore
    case $(condition Succeeded) in
    'True|Verified' | 'True|PartlyVerified' | 'True|NotVerified') with_command_lines "Restored: $(condition_message Succeeded)" ;;
    *)
        has_restore_started || refuse_restore
        fail "Restore $name has failed: $(with_command_lines "$(condition_message Succeeded)")"
        ;;
    esac
}

is_one_index() {
    [ ${#indices[@]} = 1 ] && [[ ${indices[0]} != *'*'* ]]
}

check_new_name() {
    [ -z "$to" ] || [[ $to == *'*'* ]] || is_one_index ||
        fail "several indices cannot all get the name $to. Write a * for the old name, for example: --to $(printf %q "$to-*")"
}

# Prints the time of --before as a Restore needs it.
time_of_option() {
    local seconds ago='^([0-9]{1,5})([mhd])$'
    local moment='^([0-9]{4}-[0-9]{2}-[0-9]{2})([T ]([0-9]{2}:[0-9]{2})(:[0-9]{2})?(Z|[-+][0-9]{2}:[0-9]{2})?)?$'
    if [[ $1 =~ $ago ]]; then
        case ${BASH_REMATCH[2]} in m) seconds=60 ;; h) seconds=3600 ;; d) seconds=86400 ;; esac
        seconds=$(($(date -u +%s) - 10#${BASH_REMATCH[1]} * seconds))
        # The first form is that of macOS.
        date -u -r "$seconds" +%Y-%m-%dT%H:%M:%SZ 2>/dev/null || date -u -d "@$seconds" +%Y-%m-%dT%H:%M:%SZ
    elif [[ $1 =~ $moment ]]; then
        echo "${BASH_REMATCH[1]}T${BASH_REMATCH[3]:-00:00}${BASH_REMATCH[4]:-:00}${BASH_REMATCH[5]:-Z}"
    else
        fail "--before cannot read '$1'. Write for example 90m, 24h, 7d, 2026-11-22, 2026-11-22T09:30 or 2026-11-22T09:30+01:00"
    fi
}

choose_restore_repository() {
    local all choices=''
    all=$(repositories_of "$cluster" | cut -d'|' -f1) || exit 1
    repository=$(option --repository)
    require_repository "$all" "$repository"
    if [ -z "$repository" ] && [[ $all == *$'\n'* ]] && [ -n "$snapshot" ]; then
        repository=$(snapshot_resources | SNAPSHOT=$snapshot awk -F'|' '
            ($1 "") == ENVIRON["SNAPSHOT"] || ($2 "") == ENVIRON["SNAPSHOT"] { print $3; exit }') || true
        grep -qxF -- "${repository:-/}" <<<"$all" || repository=''
    fi
    repository=${repository:-$all}
    [[ $repository == *$'\n'* ]] || return 0
    for repository in $all; do
        given+=("--repository=$repository")
        choices=$choices$'\n'$(restore_command)
    done
    fail "$cluster has several SnapshotRepositories. Choose one:$choices"
}

# Prints the command for the current choices.
restore_command() {
    local words=() index exclusions=()
    for index in "${indices[@]}"; do
        # After an exclusion, which looks like an option, the order matters.
        if [[ $index == -* || ${#exclusions[@]} -gt 0 ]]; then exclusions+=("$index"); else words+=("$index"); fi
    done
    [ -z "$to" ] || words+=(--to "$to")
    [ -z "$replace" ] || words+=(--replace)
    [ -z "$no_aliases" ] || words+=(--no-aliases)
    if [ -n "$snapshot" ]; then words+=(--snapshot "$snapshot"); elif [ -n "$latest_before" ]; then words+=(--before "$latest_before"); fi
    ! has_option --repository || words+=(--repository "$repository")
    ! has_option --unverified || words+=(--unverified)
    ! has_option --dry-run || words+=(--dry-run)
    echo "  $(advised restore "$cluster" ${words[@]+"${words[@]}"})${exclusions[0]+ --$(printf ' %q' "${exclusions[@]}")}"
}

print_candidates() {
    local note
    awk -F'|' "$(program message candidates)" <<<"$state"
    note=$(restore_fact shrunken)
    note=${note:-$(restore_fact choice)}
    [ -z "$note" ] || printf '%s.\n\n' "$note"
}

# Sets snapshot to the one that the operator has chosen, or to the fuller one if the user wants that.
choose_snapshot() {
    local fuller answer
    fuller=$(restore_fact fuller) snapshot=$(restore_fact snapshot)
    if [ -z "$fuller" ] || has_option --yes; then return; fi
    if [ -t 0 ]; then
        printf 'Which snapshot do you want to restore?\n  1  %s, which has more data\n  2  %s, the newest\nEnter 1 or 2: ' "$fuller" "$snapshot" >&2
        read -r answer || true
        case $answer in
        1) snapshot=$fuller && return ;;
        2) return ;;
        esac
    fi
    fail "nothing was restored, because the newest snapshot may have been taken after a deletion.
For the snapshot with more data:
$(snapshot=$fuller restore_command)
For the newest one:
$(restore_command)"
}

# Ends with the cause of the refusal, and with the commands that the operator would accept.
refuse_restore() {
    local reason cause fuller chosen ways='' not_replaced=''
    reason=$(condition Succeeded) cause=$(refusal_of_restore) fuller=$(restore_fact fuller) chosen=$(restore_fact snapshot)
    withdraw_restore
    case ${reason#*|}:$replace:$chosen in
    NothingToCompareWith:*)
        snapshot=$chosen
        given+=(--unverified=true)
        ways=$'\n'"To restore without counting the documents:"$'\n'$(restore_command)
        ;;
    SnapshotMissing:* | IndexMissing:* | NothingToRestore:* | *: | *:_latest)
        # Only the last sentence says which snapshot has the index.
        [[ $cause != 'spec.indices: '*': correct the list'* ]] || cause="${cause%%: correct the list*}. ${cause##*. }"
        cause=${cause#spec.indices: }
        ways=$'\n'"To list the snapshots, of which --snapshot takes one: $(advised snapshots "esrepo/$repository")"
        ;;
    IndexConflict:* | AliasConflict:* | *:true:*)
        [ -z "$fuller" ] || add_ways "$fuller" ' from the snapshot with more data'
        add_ways "$chosen" "${fuller:+ from the newest snapshot}"
        # The operator's own advice is for one snapshot, and in part for those who write a Restore. The ways take its place.
        [ -z "$ways" ] || [ -n "$replace" ] || cause=${cause%%. *}
        if [ -n "$ways" ]; then cause=${cause%. To keep both*} not_replaced=${not_replaced%. To keep both*}; fi
        not_replaced=${not_replaced#"$cause. "}
        ways=$ways${not_replaced:+$'\n'$(with_command_lines "$not_replaced")}$(way_for_red_indices)
        ;;
    esac
    fail "nothing was restored: $(with_command_lines "$cause")$ways"
}

# add_ways SNAPSHOT WORDS: tries --no-aliases, --replace and --to with a dry run, and adds those that pass to ways.
add_ways() {
    local snapshot=$1 wanted=$to to=$to replace=$replace prefix
    if [[ $reason == *'|AliasConflict' ]] && no_aliases=true try_restore; then
        ways=$ways$'\n'"To restore without the aliases$2:"$'\n'$(no_aliases=true restore_command)
    fi
    if [ -z "$replace" ] && [[ $reason != *'|AliasConflict' ]]; then
        replace=true
        if try_restore; then
            ways=$ways$'\n'"To restore in place$2, and keep the present documents in a copy:"$'\n'$(restore_command)
        else
            not_replaced=${not_replaced:-$(refusal_of_restore)}
        fi
    fi
    replace=''
    for prefix in copy- "copy-$(date -u +%Y%m%d-%H%M%S)-"; do
        to=$prefix'*'
        ! is_one_index || to=$prefix${indices[0]}
        if [ "$to" != "$wanted" ] && try_restore; then
            ways=$ways$'\n'"To restore under another name$2:"$'\n'$(restore_command)
            return
        fi
    done
}

way_for_red_indices() {
    if [ -n "$not_replaced$replace" ] && [ "$(kube get "elasticclusters.$GROUP" "$cluster" -o 'jsonpath={.status.health}')" = red ]; then
        printf '\n%s' "For a red index, this prints the ways back, with the one that loses least first: $(advised why "$cluster")"
    fi
}

complete_SNAPSHOT() {
    names "snapshots.$GROUP"
}
