# The log pipeline of samples/log-stack, by Argo CD: kubectl apply -f samples/argocd/log-stack.yaml
# Copy samples/log-stack to your own repository, choose the password of Kafka, and enter its address below.
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: logs
  namespace: argocd
  # There is no finalizer: if you delete this Application, everything keeps running.
spec:
  project: default
  source:
    repoURL: https://github.com/shardwright/shardwright
    targetRevision: v0.1.0
    path: samples/log-stack
  destination:
    server: https://kubernetes.default.svc
    namespace: logs
  syncPolicy:
    automated: {selfHeal: true}
    syncOptions: [ServerSideApply=true]
    # Until the operator is installed.
    retry:
      limit: -1
      backoff: {duration: 10s, factor: 2, maxDuration: 3m}
