# deploy/secure-metrics for an operator in another namespace. Reviews of tokens have no namespace, so they need a ClusterRole:
#   kubectl apply -n <namespace> -k deploy/namespaced/secure-metrics
#   kubectl create clusterrolebinding shardwright-metrics-reviews-<namespace> --clusterrole=shardwright-metrics-reviews \
#     --serviceaccount=<namespace>:shardwright-operator
#   kubectl -n <namespace> rollout restart deployment/shardwright-operator
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../../secure-metrics
patches:
  - target: {kind: ConfigMap}
    patch: |-
      - {op: remove, path: /metadata/namespace}
  - target: {kind: ClusterRoleBinding}
    patch: |-
      {$patch: delete, apiVersion: v1, kind: Any, metadata: {name: any}}
