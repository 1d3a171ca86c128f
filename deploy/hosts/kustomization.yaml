# To read Kubernetes nodes and volumes. It is a part of deploy/manifests.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - cluster-role.yaml
