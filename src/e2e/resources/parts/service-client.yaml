# Writes and searches through the Service, with a new connection for each request and without retries. Prints one line for each request.
apiVersion: v1
kind: Pod
metadata:
  name: service-client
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
      ask() {
        if answer=$(curl --silent --show-error --fail-with-body --max-time 90 --cacert /certs/ca.crt --user "elastic:$PASSWORD" \
          --header Content-Type:application/json --data '{}' "https://${SERVICE}:9200/${INDEX}/$1" 2>&1); then
          echo ok
        else
          echo "$(date +%T) $1:" $answer
        fi
        sleep 0.3
      }
      while true; do
        ask _doc
        ask '_search?size=0&allow_partial_search_results=false'
      done
    env:
    - name: PASSWORD
      valueFrom: {secretKeyRef: {name: ${USER_SECRET}, key: password}}
    resources: {requests: {cpu: 50m, memory: 32Mi}, limits: {memory: 128Mi}}
    volumeMounts: [{name: certs, mountPath: /certs}]
  volumes:
  - {name: certs, secret: {secretName: ${CERTIFICATES}}}
