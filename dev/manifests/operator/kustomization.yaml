# The operator for the end-to-end tests. It has the default permissions: a test that needs another one grants it.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../../../deploy/manifests
patches:
  # Tests keep all processors busy. With its usual share of them, the operator would need a minute for each restart.
  - target: {kind: Deployment}
    patch: |
      - {op: replace, path: /spec/template/spec/containers/0/resources/requests/cpu, value: 500m}
