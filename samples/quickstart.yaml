# Three master nodes and two data nodes, with TLS and users, which are the defaults.
# When it is ready, kubectl get esc quickstart shows Ready True, Health green, Nodes 5/5. The address is quickstart-http:9200.
# The Secret quickstart-elastic-user has the password of the user elastic, quickstart-http-certs the certificate authority.
# For Kibana, apply kibana.yaml too. Applications get a login of their own: application-user.yaml.
apiVersion: shardwright.dev/v1alpha1
kind: ElasticCluster
metadata:
  name: quickstart
spec:
  version: 9.5.3
  nodePools:
    - name: master
      replicas: 3
      roles: [master]
      heap: 512Mi
      resources:
        requests: {cpu: 100m, memory: 1536Mi}
        limits: {memory: 1536Mi}
      storage: {size: 2Gi}
    - name: data
      replicas: 2
      roles: [data, ingest, remote_cluster_client, transform] # Kibana needs the last two
      heap: 512Mi
      resources:
        requests: {cpu: 100m, memory: 1536Mi}
        limits: {memory: 1536Mi}
      storage: {size: 2Gi}
