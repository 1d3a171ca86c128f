apiVersion: shardwright.dev/v1alpha1
kind: ElasticCluster
metadata:
  name: es-1st-logs
spec:
  version: 7.17.9
  clusterName: 1st.logs
  kernel:
    maxMapCount:
      mode: AssumeConfigured
  auth:
    userFiles:
      - secretName: absent
  update:
    maxSurge: 3
  config:
    xpack.security.authc.realms.native.native1.order: -99
  nodePools:
    - name: all
      replicas: 3
      roles: [master, data, ingest, remote_cluster_client, transform]
      resources:
        limits:
          memory: 4Gi
      storage:
        size: 5Gi
      config:
        node.attr.rack: ${RACK}
      podTemplate:
        spec:
          securityContext:
            fsGroup: 2000
          containers:
            - name: shipper
              image: example.org/shipper:1
---
apiVersion: shardwright.dev/v1alpha1
kind: Kibana
metadata:
  name: logs
spec:
  version: 7.17.9
  replicas: 1
  external:
    url: https://elasticsearch.invalid:9200
    credentialsSecretName: remote
  basePath: /logs
  resources:
    requests:
      memory: 2Gi
    limits:
      memory: 2Gi
  config:
    xpack.fleet.agents.elasticsearch.hosts:
      - https://logs-es-http:9200
