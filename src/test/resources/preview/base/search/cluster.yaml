apiVersion: shardwright.dev/v1alpha1
kind: ElasticCluster
metadata: {name: prod, namespace: search}
spec:
  version: 9.5.2
  metadata:
    labels: {team: platform}
  config:
    action.destructive_requires_name: true
  placement: {spread: Required, zoneKey: topology.kubernetes.io/zone}
  restoreFrom:
    repositoryRef: {name: backups}
  http:
    service:
      type: LoadBalancer
      loadBalancerSourceRanges: [10.10.0.0/16, 10.20.0.0/16]
      pools: [hot, warm]
    tls:
      subjectAltNames: [search.example.com]
  auth:
    users:
      - secretName: grafana-login
      - secretName: support-login
    roles:
      - secretName: file-roles
    grants:
      - {namespace: shop, roles: [shop-writer]}
  nodePools:
    - name: master
      replicas: 3
      roles: [master]
      resources:
        requests: {cpu: "1", memory: 4Gi}
        limits: {memory: 4Gi}
      storage: {size: 10Gi, storageClassName: gp3}
      podTemplate:
        spec:
          containers: [{name: elasticsearch, volumeMounts: [{name: words, mountPath: /usr/share/elasticsearch/config/analysis}]}]
          volumes: [{name: words, configMap: {name: words}}]
    - name: hot
      replicas: 3
      roles: [data_hot, data_content, ingest, remote_cluster_client, transform]
      resources:
        requests: {cpu: "4", memory: 16Gi}
        limits: {memory: 16Gi}
      storage: {size: 500Gi, storageClassName: gp3}
      podTemplate:
        spec:
          containers: [{name: elasticsearch, volumeMounts: [{name: words, mountPath: /usr/share/elasticsearch/config/analysis}]}]
          volumes: [{name: words, configMap: {name: words}}]
    - name: warm
      replicas: 2
      roles: [data_warm]
      resources:
        requests: {cpu: "2", memory: 8Gi}
        limits: {memory: 8Gi}
      storage: {size: 2000Gi, storageClassName: gp3}
      podTemplate:
        spec:
          containers: [{name: elasticsearch, volumeMounts: [{name: words, mountPath: /usr/share/elasticsearch/config/analysis}]}]
          volumes: [{name: words, configMap: {name: words}}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: words, namespace: search}
data:
  synonyms.txt: |
    sofa, couch
    laptop, notebook
