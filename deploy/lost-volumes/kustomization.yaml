# Additional permissions for node pools with storage.replaceLostVolumeAfter: to read Kubernetes nodes and volumes, and to delete
# volume claims. Apply it in addition to the operator: kubectl apply -k deploy/lost-volumes
# For an operator of one namespace: deploy/namespaced/lost-volumes
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - claims
  - hosts
