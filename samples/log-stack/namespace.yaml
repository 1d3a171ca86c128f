apiVersion: v1
kind: Namespace
metadata:
  name: logs
  annotations:
    # If the file is moved or renamed, Argo CD must not delete the namespace with the volume claims in it.
    argocd.argoproj.io/sync-options: Prune=false
  labels:
    # container-logs reads files of the hosts.
    pod-security.kubernetes.io/enforce: privileged
