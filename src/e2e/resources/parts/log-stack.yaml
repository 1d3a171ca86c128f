# samples/log-stack in the namespace of a test.
namespace: ${NAMESPACE}
resources: [sample]
patches:
# No test uses Kibana.
- patch: |
    $patch: delete
    apiVersion: shardwright.dev/v1alpha1
    kind: Kibana
    metadata: {name: logs}
# Only the logs of this namespace. The nodes of dev/cluster share one host, so each has its own folders there.
- patch: |
    apiVersion: apps/v1
    kind: DaemonSet
    metadata: {name: container-logs}
    spec:
      template:
        spec:
          containers:
          - name: filebeat
            env: [{name: PODS, value: "${NAMESPACE}_*"}]
            volumeMounts: [{mountPath: /var/log/pods, subPathExpr: ${POD_LOGS}}]
          volumes: [{name: logs, hostPath: {path: ${HOST_FOLDER}}}]
