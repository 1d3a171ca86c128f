# shellcheck shell=bash
add_command status look any

status_help() {
    cat <<'END'
Shows whether a cluster is healthy, its backup, its running work, and its nodes

Usage: kubectl shardwright status [NAME]

Without a NAME, it lists the resources of the namespace, and the Snapshots, Restores and Migrations that run or have failed.
It reads only Kubernetes, so it also works while Elasticsearch does not answer.

Options:
  -A, --all-namespaces   without a NAME: list all namespaces
  -w, --watch            show each change, until you press Ctrl-C
  -o, --output FORMAT    json: the state of a cluster, its cause, the next command, and its whole status
  --exit-code            end with 2 if the cluster is Degraded, 3 if NeedsAction, 4 if Unavailable, and 5 if Unknown.
                         A cluster that was stopped or paused on purpose ends with 0

Examples:
  kubectl shardwright status search -n shop
  kubectl shardwright status search --watch
  kubectl shardwright status esrestore/orders
  kubectl shardwright status -A
END
}

# The lines that the first screen needs besides those of STATE.
SCREEN='
{{with .metadata}}meta|{{.namespace}}|{{or .deletionTimestamp ""}}
{{end}}{{with .status}}facts|{{or .version ""}}|{{or .health ""}}|{{or .nodes ""}}
{{with .verdict}}verdict|{{or .state ""}}||||{{or .cause "" | printf "%q"}}
command|||||{{or .command "" | printf "%q"}}
{{range .problems}}problem|{{.resource}}|{{.reason}}|{{or .namespace ""}}||{{or .message "" | printf "%q"}}
{{end}}{{end}}{{range .keptCopies}}kept|{{.size}}||||{{printf "%q" .name}}
deletion|||||{{printf "%q" .deleteCommand}}
{{end}}{{range .plan}}member|{{.node}}|{{range .roles}}{{.}},{{end}}|{{.master}}|{{.restarts}}|{{.diskPercent}}|{{.changed}}|{{or .diskWatermark ""}}
{{end}}{{end}}'

DRILLS='{{range .items}}{{if eq .kind "SnapshotRepository"}}repository|{{.metadata.name}}|{{with .spec.clusterRef}}{{.name}}{{end}}
{{else}}schedule|{{.spec.template.spec.repositoryRef.name}}|{{with .status.lastProof}}{{.at}}{{end}}|{{with .status.lastFailedDrill}}{{.at}}{{end}}|{{.metadata.name}}
{{end}}{{end}}'

# One line for each resource of a list, and one for each condition that says that it has succeeded or needs attention.
OUTCOMES='{{range .items}}{{$key := printf "%s|%s" .metadata.namespace .metadata.name}}item|{{$key}}
{{range .status.conditions}}{{$is := printf "%s=%s" .type .status}}{{if eq $is "Succeeded=True"}}done|{{$key}}
{{else if eq $is "Stalled=True" "Succeeded=False"}}problem|{{$key}}|{{.reason}}|{{.type}}|{{printf "%q" .message}}
{{end}}{{end}}{{end}}'

status_run() {
    local show=status_of_namespace
    if [ $# -gt 0 ]; then
        target "$1"
        show=status_of_resource
        [ "$kind" != ElasticCluster ] || show=status_of_cluster
    fi
    case $(option --output) in '' | json) ;; *) fail "--output can only be json" ;; esac
    if [ "$show" != status_of_cluster ] && { has_option --output || has_option --exit-code; }; then
        fail "--output and --exit-code need the NAME of a cluster. For other resources, use kubectl get -o json"
    fi
    if has_option --watch; then
        ! has_option --exit-code || fail '--watch does not end, so it has no --exit-code'
        watch_screen "$show"
    else
        "$show"
    fi
}

# watch_screen FUNCTION: prints its output whenever that changes.
watch_screen() {
    local screen shown=''
    while true; do
        screen=$(set -e; "$1")
        if [ "$screen" != "$shown" ]; then
            if [ -t 1 ] && ! has_option --output; then printf '\033[H\033[2J'; elif [ -n "$shown" ]; then echo; fi
            printf '%s\n' "$screen"
        fi
        shown=$screen
        sleep 2
    done
}

status_of_cluster() {
    local facts verdict leases
    # The three requests run at the same time.
    exec 5< <(kube get "snapshotrepositories.$GROUP,snapshotschedules.$GROUP" -o "go-template=$DRILLS" 2>/dev/null && echo drills)
    exec 6< <(find_leases 2>/dev/null)
    facts=$(ask get "$type" "$name" -o "go-template=$STATE$SCREEN") || exit 1
    leases=$(cat <&6)
    facts=$facts$'\n'"down|$(down_for <<<"$leases")"$'\n'$(cat <&5)
    [ "$leases" != hidden ] || facts=$facts$'\n'hidden
    exec 5<&- 6<&-
    if has_option --output; then status_as_json; else judge said first-screen; fi
    has_option --exit-code || return 0
    verdict=$(judge verdict-fields)
    case ${verdict%%$'\n'*} in
    Healthy | Working | Stopped | Paused) ;;
    Degraded) exit 2 ;;
    NeedsAction) exit 3 ;;
    Unavailable) exit 4 ;;
    *) exit 5 ;;
    esac
}

# judge PROGRAM...: runs awk programs that need the verdict over $facts.
judge() {
    NAME=$name OPTIONS=$([ ${#options[@]} = 0 ] || printf ' %q' "${options[@]}") \
        awk -F'|' -v "now=$(date -u +%s)" "$(program message age verdict "$@")" <<<"$facts"
}

status_as_json() {
    local whole verdict space next cause
    whole=$(ask get "$type" "$name" -o 'jsonpath={.status}')
    { read -r verdict && read -r space && read -r next && cause=$(cat); } < <(judge verdict-fields)
    printf '{"name":%s,"namespace":%s,"state":%s,"cause":%s,"command":%s,"status":%s}\n' "$(quoted "$name")" "$(quoted "$space")" \
        "$(quoted "$verdict")" "$(quoted "$cause")" "$(if [ -n "$next" ]; then quoted "$next"; else echo null; fi)" "${whole:-null}"
}

status_of_resource() {
    ask get "$type" "$name" -o wide
    read_state | awk -F'|' "$(program message)"'
        $1 == "resource" && $2 != $3 { print "\nThe operator has not read the current spec yet." }
        $1 == "condition" && (($2 $3) == "StalledTrue" || $2 ~ /^(Ready|Succeeded)$/) && message() != "" && !said[message()]++ {
            print "\n" $4 ": " message()
        }
        $1 == "object" { printf "%s%-8s %-22s %s\n", (objects++ ? "" : "\n"), $2, $3, message() }'
}

status_of_namespace() {
    local listed kind plural short outcomes table request=ask problems='' failures='' gap='' down everywhere
    everywhere=$(option --all-namespaces)
    for listed in ElasticCluster Kibana SnapshotRepository SnapshotSchedule IndexLifecycle ClusterContent ElasticUser Snapshot Restore Migration; do
        read -r kind plural short < <(grep "^$listed " <<<"$KINDS")
        # A user can lack the permission for another kind than the first, and an earlier operator the kind itself.
        if ! outcomes=$("$request" get "$plural.$GROUP" ${everywhere:+-A} -o "go-template=$OUTCOMES"); then
            [ "$request" = kube ] || exit 1
            problems=$problems"  The kind $kind could not be listed."$'\n'
            continue
        fi
        request=kube
        [ -n "$outcomes" ] || continue
        table=$(ask get "$plural.$GROUP" ${everywhere:+-A} -o wide)
        table=$(printf '%s\n' "$outcomes" "$table" | awk -v "everywhere=$everywhere" "$(program unfinished)")
        if [ -n "$table" ]; then
            printf '%s%s\n%s\n' "$gap" "$kind" "$table"
            gap=$'\n'
        fi
        table=$(listed_problems Stalled)
        problems=$problems${table:+$table$'\n'}
        table=$(listed_problems Succeeded)
        failures=$failures${table:+$table$'\n'}
    done
    if [ -z "$gap$problems" ]; then
        if [ -z "$everywhere" ] && explain_namespace >&2; then exit 1; fi
        echo "There is no cluster in $([ -n "$everywhere" ] || echo "namespace $(current_namespace) of ")$(current_context)."
        [ -n "$everywhere" ] || echo "To look in all namespaces: $(namespace='' && advised status -A)"
        return
    fi
    down=$(operator_down_for)
    [ -z "$down" ] || problems="  The operator has not run for $down, so all of this can be outdated. See: $(advised version)"$'\n'$problems
    [ -z "$problems" ] || printf '%sNeeds attention:\n%s' "$gap" "$problems"
    [ -z "$failures" ] || printf '\nEnded with a failure:\n%s' "$failures"
}

# listed_problems CONDITION: of outcomes, prints the resources that have failed (Succeeded), or the others that are Stalled.
listed_problems() {
    awk -F'|' -v "wanted=$1" -v "short=$short" -v "everywhere=$everywhere" "$(program message)"'
        $1 != "problem" { next }
        !(($2, $3) in type) { order[++count] = $2 SUBSEP $3 }
        type[$2, $3] != "Succeeded" {
            type[$2, $3] = $5
            line[$2, $3] = "  " short "/" $3 (everywhere ? " -n " $2 : "") ": " $4 ": " message()
        }
        END { for (i = 1; i <= count; i++) if (type[order[i]] == wanted) print line[order[i]] }' <<<"$outcomes"
}

complete_FORMAT() {
    echo json
}
