# deploy/adopt-orphans for an operator of one namespace: kubectl apply -n <namespace> -k deploy/namespaced/adopt-orphans
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../../adopt-orphans
components:
  - ../../one-namespace
