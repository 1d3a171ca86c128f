# Puts each command of the plugin in a message of the operator on a line of its own, so that it can be pasted.
# Each ends with ENDING, the option for the namespace. OPTIONS are those that lead to the same Kubernetes.
{
    rest = $0; ending = ENVIRON["ENDING"]
    while ((start = index(rest, ": kubectl shardwright ")) && (size = index(substr(rest, start + 2), ending))) {
        size += length(ending) - 1
        printf "%s\n  %s%s", substr(rest, 1, start), substr(rest, start + 2, size), ENVIRON["OPTIONS"]
        rest = substr(rest, start + 2 + size)
        while (index(rest, " && kubectl shardwright ") == 1 && (size = index(rest, ending))) {
            size += length(ending) - 1
            printf "%s%s", substr(rest, 1, size), ENVIRON["OPTIONS"]
            rest = substr(rest, size + 1)
        }
        print ""
        sub(/^[.;] ?/, "", rest)
    }
    if (rest != "") print rest
}
