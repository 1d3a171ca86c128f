# The operator whose metrics need TLS and a token of Kubernetes. It starts only with the Secret shardwright-metrics-tls.
# Instead of deploy/manifests: kubectl apply -k deploy/secure-metrics
# docs/monitoring.md
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../manifests
components:
  - component
