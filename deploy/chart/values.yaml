# The operator uses the manifests in deploy/. These values change them. How to install it: docs/helm.md

image:
  repository: ghcr.io/shardwright/shardwright
  # Default: the version of the chart (appVersion).
  tag: ""
  # For example sha256:... It replaces the tag.
  digest: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

# One replica reconciles. A second one takes over within seconds if the first one is lost.
replicaCount: 1

# false: the operator watches only the namespace in which it is installed, and needs no ClusterRole.
watchAllNamespaces: true

# For example [team-a, team-b]: the operator watches only these namespaces, with a Role in each, whatever watchAllNamespaces says.
# They must exist when you install or upgrade the release.
watchNamespaces: []

# The CRDs are kept when the release is uninstalled, with all resources.
crds:
  create: true

serviceAccount:
  create: true
  name: shardwright-operator
  annotations: {}

# Roles and their bindings.
rbac:
  create: true

# The roles shardwright-viewer and shardwright-editor are installed with the CRDs: docs/installation.md#roles-for-teams
teamRoles:
  # Whoever has Kubernetes' role edit or admin in a namespace may write all kinds there. Read docs/security.md first.
  aggregateEditor: false

# Permissions that only some features need: docs/security.md#what-the-operator-may-do
permissions:
  # Read Kubernetes nodes, for placement.zoneKey. With watchAllNamespaces, the operator may do that anyway.
  zones: false
  # Create and delete ElasticClusters, for drill.throwAwayCluster of a SnapshotSchedule.
  drillClusters: false
  # Read Kubernetes nodes and volumes, and delete volume claims in the watched namespaces, for storage.replaceLostVolumeAfter.
  lostVolumes: false
  # Delete Secrets, service accounts and Deployments. On OpenShift, the annotation shardwright.dev/adopt-orphans needs this.
  adoptOrphans: false
  # Run commands in pods, so that changed keys of repositories need no restart of nodes.
  secureSettingsReload: false

# Only users who may read Secrets can create resources that give access to Secrets. Kubernetes 1.30 or newer.
admissionPolicy:
  enabled: false

# Settings of the operator, for example:
#   - {name: JSON_LOGS, value: "true"}
#   - {name: CONTAINER_REGISTRY, value: registry.example.org/mirror}
extraEnv: []

# These are merged with the operator's own: requests of 50m CPU and 256Mi, a limit of 1Gi, and a restricted security context.
resources: {}
podSecurityContext: {}
securityContext: {}

podLabels: {}
podAnnotations: {}
nodeSelector: {}
tolerations: []
affinity: {}
topologySpreadConstraints: []
priorityClassName: ""

# With several replicas, a drain of Kubernetes nodes evicts one at a time.
podDisruptionBudget:
  enabled: false

metrics:
  # With a Secret that has tls.crt, tls.key and ca.crt, the metrics need TLS and a token of Kubernetes: docs/monitoring.md
  tls:
    secretName: ""
    # The name in the certificate, which the PodMonitor verifies.
    serverName: shardwright-operator
  # These two need the Prometheus operator. The labels must be those that your Prometheus selects.
  podMonitor:
    enabled: false
    labels: {}
  prometheusRule:
    enabled: false
    labels: {}
  # For Grafana, which loads ConfigMaps with this label.
  dashboards:
    enabled: false
    labels: {grafana_dashboard: "1"}

# For every object.
commonLabels: {}
commonAnnotations: {}
