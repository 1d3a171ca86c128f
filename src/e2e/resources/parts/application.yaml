# Runs the package e2e.application. The test uploads its jars, so that it needs no image of its own.
apiVersion: v1
kind: Pod
metadata:
  name: ${NAME}
spec:
  restartPolicy: Never
  terminationGracePeriodSeconds: 0
  containers:
  - name: application
    image: ${IMAGE}
    command:
    - bash
    - -c
    - |
      until [ -e /application/start ]; do sleep 0.5; done
      exec /usr/share/elasticsearch/jdk/bin/java -Xmx96m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC \
        -Dslf4j.internal.verbosity=ERROR -cp '/application/*' dev.shardwright.e2e.application.Load ${STYLES}
    env:
    - {name: URL, value: "https://${SERVICE}:9200"}
    - name: PASSWORD
      valueFrom: {secretKeyRef: {name: ${USER_SECRET}, key: ${PASSWORD_KEY}}}
    resources: {requests: {cpu: 50m, memory: 128Mi}, limits: {memory: 320Mi}}
    volumeMounts: [{name: certs, mountPath: /certs}, {name: application, mountPath: /application}]
  volumes:
  - {name: certs, secret: {secretName: ${CERTIFICATES}}}
  - {name: application, emptyDir: {}}
