#!/usr/bin/env bash
# Writes operator_users.yml: the user of the operator, then the users in the file of the image or of the podTemplate.
set -euo pipefail

own=/usr/share/elasticsearch/config/operator_users.yml
merged=/mnt/shardwright/config/operator_users.yml
user=shardwright-operator
group="{\"usernames\": [\"$user\"], \"realm_type\": \"file\", \"auth_type\": \"realm\"}"

newline=$'\n'
text=
[ ! -f "$own" ] || text=$(<"$own")

# The text up to the list of the key operator. A gap is white space and comments.
gap="([[:space:]]|#[^$newline]*$newline)*"
key="^$gap(---$gap)?([{]$gap)?[\"']?operator[\"']? *:$gap"
no_content="^$gap\$"
list_in_brackets="${key}[[]"
list_with_dashes="($key(#[^$newline]*)?$newline)( *)-[[:space:]]"

if [[ $text$newline =~ $no_content ]]; then
  text="operator: [$group]"
elif [[ $text =~ $list_in_brackets ]]; then
  text="${BASH_REMATCH[0]}$group, ${text:${#BASH_REMATCH[0]}}"
elif [[ $text =~ $list_with_dashes ]]; then
  text="${BASH_REMATCH[1]}${BASH_REMATCH[${#BASH_REMATCH[@]} - 1]}- $group$newline${text:${#BASH_REMATCH[1]}}"
elif [[ $text != *"$user"* ]]; then
  echo "the user of the operator cannot be added to your operator_users.yml. Add this entry to its list operator: {usernames: [$user]}" |
    tee /dev/termination-log >&2
  exit 1
fi

rm -f "$merged"
printf '%s\n' "$text" >"$merged"
