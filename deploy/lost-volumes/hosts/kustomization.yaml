# The part of deploy/lost-volumes for resources without a namespace. It only allows reading.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - cluster-role.yaml
