#!/bin/sh
# redis-cli with the current password.
REDISCLI_AUTH=$(cat /login/password)
export REDISCLI_AUTH
exec redis-cli -e "$@"
