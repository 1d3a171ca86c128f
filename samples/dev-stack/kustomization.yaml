# For development: Elasticsearch with one node, Kibana, and a Redis cluster of three master nodes, all with a password.
# To start it: kubectl apply -k samples/dev-stack. How to use and remove it: samples/README.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - elasticsearch.yaml
  - application.yaml
  - redis.yaml
configMapGenerator:
  - name: dev-redis
    files: [redis.conf, start.sh, join.sh, cli.sh]
