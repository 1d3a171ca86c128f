# Clients that trust different files and verify the name. Each opens a new connection for each request, never retries, and prints one line.
apiVersion: v1
kind: Pod
metadata:
  name: clients
spec:
  restartPolicy: Never
  terminationGracePeriodSeconds: 0
  containers:
  - name: clients
    image: ${IMAGE}
    command:
    - bash
    - -c
    - |
      ask() {
        if answer=$(curl --silent --show-error --fail --max-time 90 --output /dev/null --cacert "$2" --user "elastic:$PASSWORD" "$3" 2>&1); then
          echo "ok $1 $3"
        else
          echo "$(date +%T) $1 $3:" $answer
        fi
        sleep 0.3
      }
      cp /public/ca.crt /tmp/read-once.crt
      while true; do
        ask public /public/ca.crt https://old:9200
        ask certificate /public/tls.crt https://old.${NAMESPACE}.svc:9200
        ask chart /chart/ca.crt https://old.${NAMESPACE}:9200
        ask operator /operator/ca.crt https://old:9200
        ask once /tmp/read-once.crt https://old:9200
        ask user /user/ca.crt "$(cat /user/url)"
      done
    env:
    - name: PASSWORD
      valueFrom: {secretKeyRef: {name: single-elastic-user, key: password}}
    resources: {requests: {cpu: 50m, memory: 32Mi}, limits: {memory: 128Mi}}
    volumeMounts:
    - {name: public, mountPath: /public}
    - {name: chart, mountPath: /chart}
    - {name: operator, mountPath: /operator}
    - {name: user, mountPath: /user}
  volumes:
  - {name: public, secret: {secretName: public}}
  - {name: chart, secret: {secretName: chart}}
  - {name: operator, secret: {secretName: single-http-certs}}
  - {name: user, secret: {secretName: app}}
