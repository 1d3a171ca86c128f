# A snapshot every night, from which a lost cluster comes back. Old indices are deleted only if a snapshot has them.
# Enter the keys here, and the bucket in backups.yaml.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources: [backups.yaml]
secretGenerator:
  - name: backup-keys
    literals: [access_key=change-me, secret_key=change-me-please]
    options: {disableNameSuffixHash: true}
patches:
  - target: {kind: ElasticCluster}
    patch: |
      - {op: add, path: /spec/restoreFrom, value: {repositoryRef: {name: backups}}}
  - target: {kind: IndexLifecycle}
    patch: |
      - {op: remove, path: /spec/allowDeletionWithoutSnapshot}
      - {op: add, path: /spec/requireSnapshot, value: {scheduleName: nightly}}
