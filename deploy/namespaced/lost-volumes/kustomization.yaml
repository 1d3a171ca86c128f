# deploy/lost-volumes for an operator of one namespace. It may delete volume claims only there:
#   kubectl apply -n <namespace> -k deploy/namespaced/lost-volumes
# Kubernetes nodes and volumes have no namespace, so reading them needs a ClusterRole:
#   kubectl apply -k deploy/lost-volumes/hosts
#   kubectl create clusterrolebinding <namespace>-lost-volumes --clusterrole=shardwright-lost-volumes-hosts \
#     --serviceaccount=<namespace>:shardwright-operator
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../../lost-volumes/claims
components:
  - ../../one-namespace
