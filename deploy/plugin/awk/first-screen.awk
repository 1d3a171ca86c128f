# The first screen of a cluster. Needs verdict.awk, age.awk and said.awk.
function known(value) { return value == "<no value>" ? "" : value }
function fact(label, value) { if (value != "") { printf "%-15s ", label; out(value "\n") } }
function cell(row, column, value) {
    cells[row, column] = value == "" ? "-" : value
    if (length(value) > width[column]) width[column] = length(value)
}
function bar(percent,   done) {
    done = int(percent / 10)
    return "[" substr("##########", 1, done) substr("----------", 1, 10 - done) "] "
}
function loss(   snapshot_age) {
    if (outcome == "") return recovery ~ /^(Waiting|Restoring)$/ || seen + 0 < 1 ? "" : "can cost all data: the operator knows no backup of this cluster"
    if (outcome == "Restores" && started != "") return "costs the writes of the last " age(started) " (snapshot " snapshot " in esrepo/" repository ")"
    snapshot_age = started == "" ? "" : " (snapshot " snapshot " is " age(started) " old)"
    if (outcome ~ /^StartsEmpty/) return "is not recovered by itself" snapshot_age (point == "" ? "" : ": " point)
    if (outcome ~ /^Stops/) return "needs your choice" snapshot_age (point == "" ? "" : ": " point)
    return point == "" ? "has an unknown cost" : point
}
# Without permission to list the schedules, nothing is known about drills.
function last_drill(   i, passed, failed, failed_in) {
    if (!has_drills || seen + 0 < 1) return ""
    for (i = 1; i <= schedules; i++) {
        if (cluster_of[schedule[i, "repository"]] != name) continue
        if (schedule[i, "passed"] > passed) passed = schedule[i, "passed"]
        if (schedule[i, "failed"] > failed) { failed = schedule[i, "failed"]; failed_in = schedule[i, "name"] }
    }
    if (failed > passed) return "failed or was skipped " age(failed) " ago (essched/" failed_in ")" (passed == "" ? "" : "; one passed " age(passed) " ago")
    return passed == "" ? "never" : "passed " age(passed) " ago"
}
function note(node,   words) {
    if (intent[node] != "Keep") words = intent[node] (blocked[node] == "" ? "" : ", blocked by " blocked[node])
    else if (changed[node] == "true") words = "has the change"
    return words (words != "" && detail[node] != "" ? ": " : "") detail[node]
}
function print_nodes(   titles, columns, row, column, node, line) {
    columns = split("NODE STATE ROLES MASTER RESTARTS DISK", titles, " ")
    for (column = 1; column <= columns; column++) cell(0, column, titles[column])
    for (row = 1; row <= nodes; row++) {
        node = order[row]
        cell(row, 1, node); cell(row, 2, node_state[node]); cell(row, 3, roles[node])
        cell(row, 4, master[node] == "true" ? "elected" : ""); cell(row, 5, restarts[node]); cell(row, 6, disk[node])
        if ((notes[row] = note(node)) != "") notes[0] = "NOTE"
    }
    print ""
    for (row = 0; row <= nodes; row++) {
        line = ""
        for (column = 1; column <= columns; column++) line = line sprintf("%-" width[column] "s   ", cells[row, column])
        line = line notes[row]; sub(/ +$/, "", line)
        out(line "\n")
    }
}
$1 == "facts" { facts = ($2 == "" ? "" : $2 ", ") ($3 == "" || $4 ~ /^0\// ? "" : "health " $3 ", ") ($4 == "" ? "" : $4 " nodes, "); sub(/, $/, "", facts) }
$1 == "recovery" { recovery = $2 }
$1 == "point" { outcome = $2; repository = $3; point = message() }
$1 == "snapshot" { started = $2; snapshot = message() }
$1 == "part" && $2 == "Missing" && $3 + 0 > 0 { gsub(/""/, ", "); missing = message() ($3 > $4 ? " and " ($3 - $4) " more" : "") }
$1 == "part" && $2 == "Overdue at" && seconds_since(message()) > 0 { overdue = "for " age(message()) }
$1 == "part" && $2 ~ /^Earlier run/ { fuller = "the earlier snapshot " message() " has many more documents. If that is a mistake, the command why shows how to restore them" }
$1 == "part" && $2 == "What to do" { action = message() }
$1 == "problem" { problems++; problem_of[problems] = $2 ($4 == "" ? "" : " -n " $4) ": " $3; problem[problems] = message() }
$1 == "work" { work = work "  " (known($3) == "" ? "" : bar($3)) ($2 == "" ? "" : $2 ": ") message() "\n" }
$1 == "kept" { kept = kept "  " message() ", " $2 "\n" }
$1 == "deletion" { kept = kept "    To delete it: " message() "\n" }
$1 == "node" { order[++nodes] = $2; node_state[$2] = $3; intent[$2] = $4; blocked[$2] = $5; detail[$2] = message() }
$1 == "member" {
    sub(/,$/, "", $3); roles[$2] = $3; master[$2] = $4; restarts[$2] = known($5); changed[$2] = $7
    if (known($6) != "") disk[$2] = $6 " %" ($8 == "" ? "" : ", at " $8 " watermark")
}
$1 == "repository" { cluster_of[$2] = $3 }
$1 == "schedule" { schedule[++schedules, "repository"] = $2; schedule[schedules, "passed"] = $3; schedule[schedules, "failed"] = $4; schedule[schedules, "name"] = $5 }
$1 == "hidden" { unchecked = "not checked, because you may not read its Lease. If it has stopped, all of this is outdated" }
$1 == "drills" { has_drills = 1 }
END {
    out(name ": " state (cause == "" ? "" : ": " cause) "\n")
    if (command != "") print "Next: " command
    print ""
    if (deleted != "") fact("Deleted", age(deleted) " ago")
    if (last_state != "") fact("Last state", last_state (last_cause == "" ? "" : ": " last_cause))
    fact("Elasticsearch", facts)
    fact("A loss now", loss())
    fact("Data shrank", fuller)
    fact("Not in backup", missing)
    fact("Backup overdue", overdue)
    if (!index(cause last_cause, action)) fact("Before a loss", action)
    fact("Last drill", last_drill())
    fact("Operator", unchecked)
    for (i = 1; i <= problems; i++) {
        printf "%s  %s", (i == 1 ? "\nProblems of its other resources:\n" : ""), problem_of[i]
        out((index(cause, problem[i]) ? "" : ": " problem[i]) "\n")
    }
    if (work != "") out("\nRunning:\n" work)
    if (kept != "") out("\nKept copies of replaced indices:\n" kept)
    if (nodes) print_nodes()
}
