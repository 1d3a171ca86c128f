# An application that knows only the old address, CA and password. It writes and searches with a new connection for each
# request, and sends a failed request once more. It prints "written <id>", "found", or "failed twice".
apiVersion: v1
kind: Pod
metadata:
  name: application
spec:
  restartPolicy: Never
  terminationGracePeriodSeconds: 0
  containers:
  - name: client
    image: ${IMAGE}
    command:
    - bash
    - -c
    - |
      printf '%s' "$AUTHORITY" | base64 -d >/tmp/ca.crt
      send() {
        answer=$(curl --silent --show-error --fail-with-body --max-time 90 ${OPTIONS} \
          --header Content-Type:application/json --data '{}' "${URL}/$1" 2>&1)
      }
      ask() {
        if send "$1" || { sleep 0.5; send "$1"; }; then echo "$2"; else echo "failed twice $(date +%T) $1:" $answer; fi
        sleep 0.3
      }
      for ((id = 1; ; id++)); do
        ask "_doc/live-$id" "written live-$id"
        ask '_search?size=0&allow_partial_search_results=false' found
      done
    env: [{name: AUTHORITY, value: "${AUTHORITY}"}]
    resources: {requests: {cpu: 50m, memory: 32Mi}, limits: {memory: 128Mi}}
