# TLS and authorization for the metrics, in addition to an installation. It needs the Secret shardwright-metrics-tls.
#   kubectl apply -k deploy/secure-metrics
#   kubectl -n shardwright-system rollout restart deployment/shardwright-operator
# It does not change the Deployment, so no other folder takes it back. docs/monitoring.md
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
labels:
  - pairs:
      app.kubernetes.io/name: shardwright-operator
      app.kubernetes.io/part-of: shardwright
resources:
  - cluster-role.yaml
  - settings.yaml
