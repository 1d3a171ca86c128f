apiVersion: shardwright.dev/v1alpha1
kind: Kibana
metadata: {name: prod, namespace: search}
spec:
  clusterRef: {name: prod}
  replicas: 2
  publicBaseUrl: https://kibana.example.com
  encryptionKeysSecretName: kibana-keys
  resources:
    requests: {cpu: 500m, memory: 2Gi}
    limits: {memory: 2Gi}
  config:
    telemetry.optIn: false
