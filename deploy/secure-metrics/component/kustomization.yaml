# The permission to review tokens, and the settings that turn TLS and authorization on.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - cluster-role.yaml
labels:
  - pairs:
      app.kubernetes.io/name: shardwright-operator
      app.kubernetes.io/part-of: shardwright
patches:
  - target:
      kind: Deployment
      name: shardwright-operator
    path: deployment-patch.yaml
