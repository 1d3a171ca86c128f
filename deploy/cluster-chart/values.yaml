# The guide: docs/cluster-chart.md. The fields of each spec: docs/kinds/. To remove a default, set it to null.

# Required: the name of the cluster and of its other resources. It is not that of the release, so that a release with
# another name does not create another cluster.
name: ""

# The last day on which a bucket without snapshots starts an empty cluster, for example 2027-01-31 (UTC). Set it for the
# first install. On later days, and without it, a cluster on empty volumes waits for a snapshot.
startEmptyUntil: ""

# The spec of the ElasticCluster. version is required, so that a new chart never upgrades Elasticsearch.
cluster:
  restoreFrom: {}
  placement: {spread: Required, zoneKey: topology.kubernetes.io/zone}
  nodePools: [{name: node}]

# The fields that each entry of cluster.nodePools gets, unless it has its own.
nodes:
  replicas: 3
  roles: [master, data, ingest, remote_cluster_client, transform]
  resources:
    requests: {cpu: 1}
    limits: {memory: 8Gi} # Kubernetes also requests this much
  storage: {size: 100Gi}

# Required: the spec of the SnapshotRepository, with s3, gcs, azure or fs.
repository: {}

# The spec of the SnapshotSchedule. The drill uses scratchIndices, unless it has throwAwayCluster.
schedule:
  schedule: 0 2 * * *
  retention: {maxAge: 30d, minCount: 7}
  drill: {schedule: 0 5 * * 0}

# The spec of a ClusterContent: roles, indices, templates and settings.
content: {}

# The spec of an ElasticUser for each key. The resource and its Secret are called <name>-<key>.
users: {}

# The other fields are the spec of the Kibana.
kibana:
  enabled: false
