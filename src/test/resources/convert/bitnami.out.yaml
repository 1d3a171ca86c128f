apiVersion: shardwright.dev/v1alpha1
kind: ElasticCluster
metadata:
  name: wiki-elasticsearch
spec:
  version: 8.17.4
  clusterName: elastic
  plugins:
    - analysis-icu
    - https://example.org/mine.zip
  kernel:
    maxMapCount:
      mode: AssumeConfigured
  http:
    tls:
      disabled: true
    service:
      type: ClusterIP
      pools: [coordinating-nodes]
  nodePools:
    - name: coordinating-nodes
      replicas: 2
      roles: []
      resources:
        requests:
          memory: 2Gi
        limits:
          memory: 2Gi
      storage:
        size: 1Gi
    - name: master-nodes
      replicas: 3
      roles: [master, data, ingest, ml, remote_cluster_client, transform]
      heap: 512Mi
      resources:
        requests:
          memory: 2Gi
        limits:
          memory: 2Gi
      storage:
        size: 8Gi
      config:
        search.max_buckets: 20000
      podTemplate:
        spec:
          containers:
            - name: elasticsearch
              volumeMounts:
                - name: words
                  mountPath: /usr/share/elasticsearch/config/words
          volumes:
            - name: words
              configMap:
                name: words
