apiVersion: v1
kind: Pod
metadata:
  name: ${NAME}
  labels: {app: log-source}
spec:
  restartPolicy: Never
  terminationGracePeriodSeconds: 0
  containers:
  - name: source
    image: ${IMAGE}
    command: [bash, /scripts/${SCRIPT}]
    env:
    - {name: SOURCE, value: ${NAME}}
    - {name: FILLER, value: "${FILLER}"}
    - {name: URL, value: "${URL}"}
    - {name: LINES_PER_SECOND, value: "${LINES_PER_SECOND}"}
    resources: {requests: {cpu: 10m, memory: 32Mi}, limits: {memory: 128Mi}}
    volumeMounts: [{name: scripts, mountPath: /scripts}]
  volumes:
  - {name: scripts, configMap: {name: log-sources}}
