# HarmlessEditsTest edits each field of the CRDs in these specs, and each field that their free content has.
specs:
  ElasticCluster:
    version: 9.5.3
    http: {service: {type: LoadBalancer}, tls: {clientAuthentication: Required}}
    nodePools:
      - {name: data, replicas: 2, roles: [data], storage: {size: 1Gi}}
      - {name: all, replicas: 1, roles: [master, data], storage: {size: 1Gi}}
  Kibana: {clusterRef: {name: es}, version: 9.5.3, http: {service: {type: LoadBalancer}}}
  SnapshotRepository: {clusterRef: {name: es}, s3: {bucket: aaa}}
  SnapshotSchedule:
    schedule: 0 2 * * *
    retention: {maxAge: 7d, maxCount: 9}
    template: {spec: {repositoryRef: {name: r}}}
    drill: {schedule: 0 5 * * 0, throwAwayCluster: {storage: {size: 1Gi}}}
  Snapshot: {repositoryRef: {name: r}}
  Restore: {snapshotRef: {name: s}}
  Migration: {source: {clusterRef: {name: a}}, target: {clusterRef: {name: b}}, repository: {s3: {bucket: aaa}}}
  IndexLifecycle: {clusterRef: {name: es}, indices: [a-*], rules: {deleteAfter: 90d}, requireSnapshot: {scheduleName: s}}
  ElasticUser: {clusterRef: {name: es}, roles: [viewer]}
  ClusterContent:
    clusterRef: {name: es}
    clusterSettings: {search.max_buckets: 1, action.auto_create_index: aaa}
    lifecyclePolicies:
      p: {phases: {hot: {actions: {rollover: {max_age: 7d}}}, delete: {min_age: 7d, actions: {delete: {}}}}}
    ingestPipelines: {p: {description: aaa, processors: [{remove: {field: aaa}}]}}
    synonymSets: {s: {synonyms_set: [{synonyms: aaa}]}}
    componentTemplates: {c: {template: {settings: {index.lifecycle.name: p, number_of_shards: 1}}}}
    indexTemplates:
      deleting: {index_patterns: [a*], priority: 2, composed_of: [c], data_stream: {}}
      keeping: {index_patterns: [aaa], priority: 3, template: {lifecycle: {data_retention: 30d}}}
    indices:
      i:
        settings: {number_of_replicas: 1, blocks.write: aaa}
        mappings: {dynamic: aaa, properties: {f: {type: text, analyzer: aaa}}}
        aliases: {a: {routing: aaa}}
    roles: {r: {cluster: [aaa], indices: [{names: [aaa], privileges: [aaa], query: aaa}]}}
    roleMappings: {m: {roles: [aaa], rules: {field: {username: aaa}}}}

# The values of the fields whose paths end like this. Others get values of their type.
values:
  version|check: [9.5.3, 9.5.4]
  heap: [512Mi, 1Gi]
  Seconds: [60, 120]
  size|memory|maxStorage: [1Gi, 2Gi]
  limits|requests: [{memory: 2Gi}]
  Cooldown|VolumeAfter|rotateEvery: [1h, 2h]
  After|maxAge|_age|_retention: [7d, 30d]
  (spec|drill).schedule: [0 2 * * *, 0 3 * * *, 0 2 * * 0]
  timeZone: [Etc/UTC, Europe/Berlin]
  start: ["01:00", "02:00"]
  '[.]end': ["04:00", "05:00"]
  before|since: ["2026-01-01T00:00:00Z", "2026-02-01T00:00:00Z"]
  url|Url|endpoint: ["https://a.example", "https://b.example"]
  spec.basePath|ocation: [/a, /b]
  zoneKey: [topology.kubernetes.io/zone, topology.kubernetes.io/region]
  maxBytesPerSec: [10mb, 20mb]
  maxMapCount.value: [262144, 524288]
  nodePort: [30001, 30002]
  succeeds|clusterUUID: [aaaaaaaaaaaaaaaaaaaaaa, bbbbbbbbbbbbbbbbbbbbbb]
  SourceRanges: [[10.0.0.0/8], [10.0.0.0/8, 192.0.2.0/24]]
  CAs: [[{secretName: aaa}], [{secretName: aaa}, {secretName: bbb}]]
  pools: [[data], [data, all]]
  nodePools....roles: [[data], [data, ingest]]
  ignoreRules: [[OnlyCopyOfShard], [OnlyCopyOfShard, UpgradeBlocked]]
  podTemplate: [{spec: {priorityClassName: aaa}}]
  priority|number_of_.*|max_buckets: [1, 4]
  index_patterns|composed_of|r.cluster|names|privileges|m.roles: [[aaa], [aaa, bbb]]
