# The operator as the end-to-end tests need it: with the rights of every feature that asks for more than deploy/manifests.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../../../deploy/manifests
  - ../../../deploy/zones
  - ../../../deploy/drill-clusters
  - ../../../deploy/adopt-orphans
  - ../../../deploy/lost-volumes
patches:
  # Tests keep all processors busy. With its usual share of them, the operator would need a minute for each restart.
  - target: {kind: Deployment}
    patch: |
      - {op: replace, path: /spec/template/spec/containers/0/resources/requests/cpu, value: 500m}
