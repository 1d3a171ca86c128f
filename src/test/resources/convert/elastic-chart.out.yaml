apiVersion: shardwright.dev/v1alpha1
kind: ElasticCluster
metadata:
  name: logs
  labels:
    team: search
spec:
  version: 8.5.1
  image: registry.example.org/elasticsearch:8.5.1
  kernel:
    maxMapCount:
      mode: InitContainer
  auth:
    elasticUser:
      secretName: logs-credentials
  secureSettings:
    - secretName: s3
      entries:
        - key: id
          path: s3.client.default.access_key
  nodePools:
    - name: data-nodes
      replicas: 5
      roles: [data, ingest]
      heap: 1536Mi
      resources:
        limits:
          memory: 4Gi
      storage:
        size: 30Gi
        storageClassName: ""
      service:
        type: NodePort
      config:
        indices.recovery.max_bytes_per_sec: 100mb
    - name: master-nodes
      replicas: 3
      roles: [master]
      resources:
        limits:
          memory: 2Gi
      storage:
        size: 4Gi
      service:
        type: ClusterIP
      config:
        action.auto_create_index: false
      podTemplate:
        spec:
          affinity:
            podAntiAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                - topologyKey: kubernetes.io/hostname
                  labelSelector:
                    matchLabels:
                      shardwright.dev/cluster: logs
                      shardwright.dev/pool: master-nodes
