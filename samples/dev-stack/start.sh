#!/bin/sh
# Starts a node. Others reach it at the address of its Service, because a pod gets a new address when it is replaced.
address=$(printenv "$(echo "$HOSTNAME" | tr a-z- A-Z_)_SERVICE_HOST") || { echo "the Service $HOSTNAME is missing"; exit 1; }
exec redis-server /redis/redis.conf --cluster-announce-ip "$address" - <<END
requirepass "$(sed 's/["\\]/\\&/g' /login/password)"
END
