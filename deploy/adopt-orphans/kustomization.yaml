# An additional permission for the annotation shardwright.dev/adopt-orphans, on OpenShift and wherever the
# API server has the admission plugin OwnerReferencesPermissionEnforcement:
# to delete Secrets, service accounts and Deployments.
# Apply it in addition to the operator: kubectl apply -k deploy/adopt-orphans
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - cluster-role.yaml
