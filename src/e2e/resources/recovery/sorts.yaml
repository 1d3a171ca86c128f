# What a cluster can have, by the documentation of Elasticsearch. dev/recovery.md explains the fields.
data:
  plain index:
    percent: 100
    steady: true
    index: past-plain
    requests: |
      PUT /past-plain {settings: {refresh_interval: 30s, max_result_window: 20000, priority: 7}, mappings: {_meta: {team: a}, runtime: {day: {type: keyword}}}}
      FILL past-plain
  deleted and updated documents:
    steady: true
    index: past-edited
    requests: |
      PUT /past-edited {settings: {refresh_interval: -1, translog.durability: async}}
      FILL past-edited
      DELETE /past-edited/_doc/1
      POST /past-edited/_update/2 {doc: {text: updated}}
      PUT /past-edited/_doc/3?version=70&version_type=external {text: replaced}
  hidden index:
    steady: true
    index: past-hidden
    requests: |
      PUT /past-hidden {settings: {hidden: true}, aliases: {past-unseen: {is_hidden: true}}}
      FILL past-hidden
  index with a dot:
    steady: true
    index: .past-dot
    requests: |
      PUT /.past-dot {settings: {hidden: <true|false>}}
      FILL .past-dot
  empty index:
    index: past-empty
    requests: |
      PUT /past-empty {settings: {auto_expand_replicas: 0-all}, mappings: {dynamic: strict}}
  sorted index:
    index: past-sorted
    requests: |
      PUT /past-sorted {settings: {sort.field: number, sort.order: desc, codec: best_compression}, mappings: {properties: {number: {type: long}}}}
      FILL past-sorted
  routed index:
    index: past-routed
    requests: |
      PUT /past-routed {settings: {number_of_shards: 2}, mappings: {_routing: {required: true}}, aliases: {past-tenant: {routing: a}}}
      FILL past-tenant
      PUT /past-routed/_doc/other?routing=b {text: other}
  nested documents:
    steady: true
    index: past-nested
    requests: |
      PUT /past-nested {mappings: {properties: {parts: {type: nested}}}}
      FILL past-nested
  index without sources:
    percent: 20
    index: past-sourceless
    requests: |
      PUT /past-sourceless {mappings: {_source: {enabled: false}}}
      FILL past-sourceless
  shrunk index:
    percent: 30
    index: past-shrunk
    requests: |
      PUT /past-wide {settings: {number_of_shards: 2, number_of_replicas: 0, routing.allocation.require._name: $NAME}}
      FILL past-wide
      PUT /past-wide/_block/write
      POST /past-wide/_shrink/past-shrunk {settings: {index.routing.allocation.require._name: null, index.blocks.write: null}}
      DELETE /past-wide
  split or cloned index:
    index: past-resized
    requests: |
      FILL past-original
      PUT /past-original/_block/write
      POST /past-original/<_clone/past-resized|_split/past-resized {settings: {index.number_of_shards: 2}}>
  filtered alias:
    steady: true
    requests: |
      PUT /past-plain/_alias/past-few {filter: {range: {number: {lt: 4}}}, is_write_index: <true|false>}
  rollover alias:
    steady: true
    index: past-series-000001
    requests: |
      PUT /past-series-000001 {aliases: {past-series: {<is_write_index: true|is_write_index: true|>}}}
      FILL past-series
      POST /past-series/_rollover
      FILL past-series
  data stream:
    percent: 70
    steady: true
    index: .ds-past-events-*-000001
    requests: |
      PUT /_index_template/past-events {index_patterns: [past-events], data_stream: {}}
      FILL past-events
      POST /past-events/_rollover
      <FILL past-events|>
      <POST /_aliases {actions: [{add: {index: past-events, alias: past-flow, is_write_index: true, filter: {range: {number: {gt: 2}}}}}]}|>
  hidden data stream:
    percent: 70
    steady: true
    requests: |
      PUT /_index_template/past-audit {index_patterns: [past-audit, .past-audit], data_stream: {hidden: true}}
      FILL <past-audit|past-audit|.past-audit>
  index that has joined a stream:
    percent: 25
    index: past-joined
    requests: |
      PUT /_index_template/past-mixed {index_patterns: [past-mixed], data_stream: {}}
      PUT /_data_stream/past-mixed
      FILL past-joined
      POST /_data_stream/_modify {actions: [{add_backing_index: {data_stream: past-mixed, index: past-joined}}]}
  legacy template:
    steady: true
    requests: |
      PUT /_template/past-legacy {index_patterns: ["past-legacy-*"], order: 3, settings: {refresh_interval: 9s}, aliases: {past-all: {}}}
  composed template:
    steady: true
    requests: |
      PUT /_component_template/past-part {version: 4, template: {mappings: {properties: {text: {type: keyword}}}}}
      PUT /_index_template/past-composed {index_patterns: ["past-composed-*"], priority: 9, composed_of: [past-part]}
  pipeline:
    steady: true
    requests: |
      PUT /_ingest/pipeline/past-author {processors: [{set_security_user: {field: author, properties: [username]}}]}
      PUT /past-plain/_settings {index.<default|final>_pipeline: past-author}
  lifecycle policy:
    requests: |
      PUT /_ilm/policy/past-year {policy: {phases: {delete: {min_age: 365d, actions: {delete: {}}}}}}
  user with a role:
    percent: 70
    steady: true
    requests: |
      PUT /_security/role/past-reader {cluster: [monitor], indices: [{names: ["past-*"], privileges: [read]}]}
      PUT /_security/user/past-anna {password: of-the-past, roles: [past-reader], metadata: {team: a}}
  disabled user:
    steady: true
    requests: |
      PUT /_security/user/past-bert {password: of-the-past, roles: [viewer], enabled: false}
  role mapping:
    steady: true
    requests: |
      PUT /_security/role_mapping/past-staff {enabled: <true|false>, roles: [viewer], rules: {field: {groups: staff}}}
  API key:
    steady: true
    requests: |
      POST /_security/api_key {name: past-valid, expiration: 30d, role_descriptors: {watch: {cluster: [monitor]}}}
  invalidated API key:
    steady: true
    requests: |
      POST /_security/api_key {name: past-ended}
      DELETE /_security/api_key {name: past-ended}
  stream with a policy:
    requests: |
      PUT /_ilm/policy/past-month {policy: {phases: {hot: {actions: {rollover: {max_age: 30d}}}, delete: {min_age: 90d, actions: {delete: {}}}}}}
      PUT /_index_template/past-metrics {index_patterns: [past-metrics], data_stream: {}, template: {settings: {index.lifecycle.name: past-month}}}
      FILL past-metrics
      <POST /past-metrics/_rollover|>
  rollover alias with a policy:
    requests: |
      <PUT /_ilm/policy/past-week {policy: {phases: {hot: {actions: {rollover: {max_age: 7d}}}}}}|>
      PUT /past-traces-000001 {settings: {index.lifecycle: {name: past-week, rollover_alias: past-traces}}, aliases: {past-traces: {is_write_index: true}}}
      FILL past-traces
  stream of the built-in template for logs:
    percent: 70
    module: x-pack-stack
    requests: |
      <PUT /_component_template/logs@custom {template: {settings: {index.refresh_interval: 7s}}}|>
      FILL logs-past-default
      <POST /logs-past-default/_rollover|>
  stream of the built-in template for metrics:
    percent: 70
    module: x-pack-stack
    requests: |
      FILL metrics-past-default
      <POST /metrics-past-default/_rollover|>
  enrich pipeline:
    requests: |
      FILL past-lookup
      POST /past-lookup/_refresh
      PUT /_enrich/policy/past-texts {match: {indices: past-lookup, match_field: number, enrich_fields: [text]}}
      POST /_enrich/policy/past-texts/_execute
      <POST /_enrich/policy/past-texts/_execute|>
      PUT /_ingest/pipeline/past-enrich {processors: [{enrich: {policy_name: past-texts, field: number, target_field: found}}]}
      PUT /past-enriched {settings: {index.<default|final>_pipeline: past-enrich}, aliases: {past-intake: {}}}
      FILL past-intake
  system data stream:
    requests: |
      POST /_test/system_stream/.workflows-events
      <POST /_test/system_stream/.workflows-execution-data-stream-logs|>

allocation:
  filter by ID:
    requests: |
      PUT /$INDEX/_settings {index.routing.allocation.<require|include>._id: "$ID"}
  filter by name:
    requests: |
      PUT /$INDEX/_settings {index.routing.allocation.<require|include|exclude>._name: <$NAME|gone>}
  filter by address:
    requests: |
      PUT /$INDEX/_settings {index.routing.allocation.<require|include|exclude>._ip: "$IP"}
  filter by attribute:
    requests: |
      PUT /$INDEX/_settings {index.routing.allocation.<require|include|exclude>.rack: <first|second>}
  index without allocation:
    requests: |
      PUT /$INDEX/_settings {index.routing.allocation.enable: <none|new_primaries|primaries>}
  one shard for each node:
    requests: |
      PUT /past-spread {settings: {number_of_shards: 2}}
      FILL past-spread
      PUT /past-spread/_settings {index.routing.allocation.total_shards_per_node: 1}

# The last three forbid other changes of their index.
states:
  write block:
    requests: |
      PUT /$INDEX/<_block/write|_settings {index.blocks.write: true}>
  read block:
    percent: 30
    requests: |
      PUT /$INDEX/_settings {index.blocks.read: true}
  closed index:
    percent: 70
    requests: |
      POST /$INDEX/_close?wait_for_active_shards=1
  flood-stage block:
    percent: 30
    requests: |
      PUT /$INDEX/_settings {index.blocks.read_only_allow_delete: true}
  read-only block:
    requests: |
      PUT /$INDEX/_settings {index.blocks.read_only: true}
  metadata block:
    percent: 15
    requests: |
      PUT /$INDEX/_settings {index.blocks.metadata: true}

settings:
  rate of recoveries:
    requests: |
      SET indices.recovery.max_bytes_per_sec: <1mb|200mb>, cluster.routing.allocation.node_initial_primaries_recoveries: <1|8>
  no rebalancing:
    requests: |
      SET cluster.routing.rebalance.enable: none
  node that was drained:
    requests: |
      SET cluster.routing.allocation.exclude._host: gone
  raised watermarks:
    requests: |
      SET cluster.routing.allocation.disk.watermark: {low: 97%, high: 98%, flood_stage: 99%}
  no automatic indices:
    requests: |
      SET action.auto_create_index: <false|"+past-*,-*">
  guards:
    requests: |
      SET <action.destructive_requires_name|cluster.indices.close.enable|search.allow_expensive_queries>: false
  no persistent tasks:
    percent: 20
    requests: |
      SET cluster.persistent_tasks.allocation.enable: none
  note and logger:
    requests: |
      SET cluster.metadata.owner: team-a, logger.org.elasticsearch.discovery: WARN

# What only the newer of two snapshots has.
later:
  later index:
    percent: 70
    requests: |
      PUT /past-later {aliases: {past-latest: {}}}
      FILL past-later
      <PUT /past-later/_settings {index.blocks.read_only: true}|>
  later stream:
    requests: |
      PUT /_index_template/past-recent {index_patterns: [past-recent], data_stream: {hidden: <true|false>}}
      PUT /_data_stream/past-recent
      FILL past-recent
  later user:
    requests: |
      PUT /_security/user/past-carl {password: of-the-past, roles: [viewer]}

# What a standby has restored before "changes" alters it.
before changes:
  objects that change:
    percent: 100
    requests: |
      PUT /past-current-1 {aliases: {past-current: {is_write_index: true}}}
      FILL past-current
      FILL past-deleted
      FILL past-recreated
      FILL past-reopened
      POST /past-reopened/_close?wait_for_active_shards=1
      PUT /_index_template/past-feed {index_patterns: ["past-feed-*"], data_stream: {}}
      FILL past-feed-rolled
      FILL past-feed-deleted
      FILL past-feed-recreated
      PUT /_template/past-dropped {index_patterns: ["past-dropped-*"]}
      PUT /_ingest/pipeline/past-dropped {processors: []}
      PUT /_security/user/past-dora {password: of-the-past, roles: [viewer]}

changes:
  moved alias:
    percent: 70
    requests: |
      FILL past-current-2
      POST /_aliases {actions: [{remove: {index: past-current-1, alias: past-current}}, {add: {index: past-current-2, alias: past-current}}]}
  deleted index:
    percent: 70
    requests: |
      DELETE /past-deleted
      <PUT /past-plain/_alias/past-deleted|>
  recreated index:
    percent: 70
    requests: |
      DELETE /past-recreated
      PUT /past-recreated {settings: {number_of_shards: <1|2>}, mappings: {properties: {number: {type: keyword}}}}
      <FILL past-recreated|>
  reopened index:
    requests: |
      POST /past-reopened/_open?wait_for_active_shards=1
  rolled stream:
    percent: 70
    requests: |
      POST /past-feed-rolled/_rollover
      FILL past-feed-rolled
  deleted stream:
    percent: 70
    requests: |
      DELETE /_data_stream/past-feed-deleted
  recreated stream:
    requests: |
      DELETE /_data_stream/past-feed-recreated
      <FILL past-feed-recreated|PUT /_data_stream/past-feed-recreated>
  deleted definitions:
    percent: 70
    requests: |
      DELETE /_template/past-dropped
      DELETE /_ingest/pipeline/past-dropped
      DELETE /_security/user/past-dora

# After these, the cluster accepts no new index.
limits:
  limit of the cluster's shards:
    requests: |
      SET cluster.max_shards_per_node: 3
  limit of a node's shards:
    requests: |
      SET cluster.routing.allocation.total_shards_per_node: 3
  disks above the high watermark:
    requests: |
      SET cluster.routing.allocation.disk.watermark: {low: 0.1%, high: 0.2%, flood_stage: 99%}

incident:
  no allocation:
    percent: 60
    requests: |
      SET cluster.routing.allocation.enable: <none|none|new_primaries|primaries>
  filter of the cluster:
    requests: |
      SET cluster.routing.allocation.<exclude._name: $NAME|exclude._ip: "$IP"|require._id: "$ID"|include.rack: first>
  read-only cluster:
    requests: |
      SET cluster.blocks.<read_only|read_only_allow_delete>: true
