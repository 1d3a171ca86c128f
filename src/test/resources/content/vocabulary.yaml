# What generated specs are made of. Each option has its possible values: defaults, other notations and null among them.
# A version that does not know an option refuses it, which is a case, too.
types:
  keyword:
    ignore_above: [10, 256, "256", 2147483647, null]
    copy_to: [all, [all], [all, other], [], null]
    index: [true, false]
    doc_values: [true, "true", false]
    null_value: [none, 0, null]
    normalizer: [lowercase]
    eager_global_ordinals: [true, false]
    split_queries_on_whitespace: [true, false]
    norms: [false, true]
    meta: [{unit: ms}, {metric: gauge}, {unit: null}, {}]
    fields: [{text: {type: text}}, {text: {type: text, norms: false}}, {length: {type: long}}, {text: {type: keyword}}]
  text:
    analyzer: [standard, simple, default]
    search_analyzer: [standard, whitespace]
    norms: [true, false]
    fielddata: [true, false]
    fielddata_frequency_filter: [{min: 0.01, min_segment_size: 5}, {max: 1}]
    index_options: [positions, docs]
    index_prefixes: [{}, {min_chars: 1}]
    position_increment_gap: [100, 0]
    store: [false, true]
    copy_to: [all, [other], null]
    fields: [{keyword: {type: keyword}}, {keyword: {type: keyword, ignore_above: 64}}, {raw: {type: keyword, index: true}}]
  long:
    coerce: [true, false]
    ignore_malformed: [true, false, "true", null]
    null_value: [0, "7", 1.5]
    index: [true, false]
    meta: [{unit: byte}, {source: app}]
    time_series_metric: [gauge]
  integer: {coerce: [true, false], null_value: [0, 1.5], doc_values: [true]}
  float: {null_value: [0, 0.1, "1.0"], ignore_malformed: [true, false]}
  double: {null_value: [1, 0.1], coerce: [true, false]}
  half_float: {null_value: [0.1], store: [false, true]}
  date:
    format: [epoch_millis, "strict_date_optional_time||epoch_millis", yyyy-MM-dd]
    locale: [en-US, de, ROOT]
    ignore_malformed: [true, false]
  date_nanos: {ignore_malformed: [true, false]}
  boolean: {null_value: [false, "true"], doc_values: [true, false]}
  ip: {null_value: ["0:0:0:0:0:0:0:1", 10.0.0.1], ignore_malformed: [true, false]}
  geo_point: {ignore_z_value: [true, false], null_value: ["1,2", {lat: 1, lon: 2}], ignore_malformed: [true]}
  integer_range: {coerce: [true, false]}
  date_range: {format: [epoch_millis], coerce: [false]}
  binary: {doc_values: [false, true], store: [true]}
  flattened: {depth_limit: [20, 5], ignore_above: [50]}
  completion: {max_input_length: [50, 20], preserve_separators: [true], contexts: [[{name: kind, type: category}]]}
  dense_vector: {dims: [3, "3", 4], index: [true, false], similarity: [cosine], index_options: [{type: hnsw}, {type: hnsw, m: 32}]}
  alias: {path: [all, other]}
  object:
    dynamic: [true, "true", false, strict, runtime]
    enabled: [true, false]
    subobjects: [true]
  nested:
    dynamic: [true, strict]
    include_in_parent: [false, true]

root:
  dynamic: [true, false, "false", strict, runtime]
  date_detection: [true, false]
  numeric_detection: [true, "false"]
  dynamic_date_formats: [[yyyy-MM-dd], [yyyy/MM/dd, yyyy-MM-dd]]
  _source: [{enabled: true}, {enabled: false}, {excludes: [secret]}, {includes: []}]
  _routing: [{required: false}, {required: true}]
  _meta: [{version: 1}, {version: "1"}, {version: null}, {team: {name: shop}}, {team: {chat: room}}, {tags: [a, b]}, {tags: a}]
  runtime:
  - {day: {type: keyword}}
  - {day: {type: date}}
  - {day: {type: date, format: yyyy-MM-dd}}
  - {day: null}
  - {shop.price: {type: double}}
  - {up: {type: boolean, meta: {unit: none}}}

dynamicTemplates:
  strings: [{match_mapping_type: string, mapping: {type: keyword}}, {match_mapping_type: string, mapping: {type: text, norms: false}}, null]
  counts: [{match: "*_count", mapping: {type: long}}, {path_match: "n.*", match_pattern: simple, mapping: {type: integer}}, null]
  times: [{match: ["*_at"], mapping: {type: date}}, {match: "*_at", unmatch: "x*", mapping: {type: date}}]
  floats: [{match_mapping_type: double, runtime: {}}, {match_mapping_type: double, mapping: {type: double}}]

documents:
- {a: text, b: 1}
- {c: 1.5, d: "2026-01-01"}
- {o: {a: true, e: text}}
- {"n": [{a: 1}, {b: text}]}
- {o.p.a: text, item_count: 3}

dynamicSettings:
  refresh_interval: [1s, 5s, -1, "-1", null]
  index.max_result_window: [10000, 500, "500", null]
  mapping.total_fields.limit: [1000, 2000, null]
  query.default_field: [[a, b], a, [a], [], null]
  index.merge.policy.segments_per_tier: [10, 5.5, "10.0", null]
  hidden: [false, "false", null]
  routing.allocation.exclude.rack: ["01", 1, "a,b", "", null]

# The fake does not know these.
otherSettings:
  number_of_replicas: [0, 1, "0", null]
  number_of_shards: [1, "1", 2, null]
  number_of_routing_shards: [2, 4, null]
  routing.allocation.include._tier_preference: [data_content, "data_hot,data_content", null]
  codec: [default, best_compression, null]
  routing_partition_size: [1]
  soft_deletes.enabled: [true]
  load_fixed_bitset_filters_eagerly: [true, false, null]
  similarity.s: [{type: BM25, k1: 1}, {type: BM25, k1: "1.0"}, {type: BM25, k1: 1.5}]
  analysis.analyzer.own: [{type: standard, stopwords: [a, b]}, {type: standard, stopwords: "a,b"}, {type: standard, stopwords: [a]}]

aliasOptions:
  filter: [{term: {all: a}}, {bool: {filter: [{range: {other: {gte: 1}}}]}}, {match_all: {}}, null]
  is_write_index: [true, true, false, null]
  is_hidden: [true, false]
  routing: [1, "a", null]
  index_routing: ["b", 2]
  search_routing: ["a,b", null]

clusterSettings:
  search.max_buckets: [20000, "20000", 65536, null]
  action.auto_create_index: [true, "+a*,-b*", null]
  cluster.routing.allocation.balance.threshold: [1, "1.0", 1.5, null]
  cluster.routing.allocation.exclude.rack: ["01", 1, "a,b", null]
  cluster.metadata.owners: [shop, "", null]

# The first value of each option is the one that a new object has.
objects:
  ingestPipelines:
    processors: [[], [{set_security_user: {field: user}}], [{set_security_user: {field: user, properties: [roles]}}]]
    description: [one, "", other]
    version: [1, 2]
    _meta: [{}, {ratio: 0.5, none: null}, {ratio: "0.5"}, {big: 9007199254740993}, null]
  componentTemplates:
    template:
    - {}
    - {settings: {number_of_replicas: 1, index.refresh_interval: null}}
    - {settings: {index: {number_of_replicas: "1", query.default_field: [a]}}}
    - {mappings: {properties: {a.b: {type: keyword, index: true, null_value: null}}}}
    - {mappings: {_doc: {dynamic: false}}}
    - {aliases: {all: {routing: 1}}}
    version: [1, 2]
    _meta: [{}, {list: []}, {list: [null]}]
  indexTemplates:
    index_patterns: [["NAME-*"], "NAME-*", ["NAME-*", "x-NAME"]]
    composed_of: [[], [missing]]
    priority: [7, 8]
    template: [{}, {settings: {similarity.s: {type: BM25, k1: 1}}}, {settings: {codec: null}}, {aliases: {all: {is_hidden: true}}}]
  lifecyclePolicies:
    phases:
    - {hot: {actions: {}}}
    - {hot: {min_age: 0ms, actions: {rollover: {max_age: 1d}}}}
    - {warm: {min_age: 24h, actions: {set_priority: {priority: null}}}}
    - {delete: {min_age: 30d, actions: {delete: {}}}}
    _meta: [{}, {ratio: 1.5}]
  roles:
    cluster: [[], [monitor], [monitor, manage_ilm]]
    indices: [[], [{names: a, privileges: [read]}], [{names: [b, a], privileges: [write, read], allow_restricted_indices: false}]]
    run_as: [[], [someone]]
    metadata: [{}, {version: 1}, {version: "1"}, {none: null}]
  roleMappings:
    enabled: [true, false]
    roles: [[a], [b, a]]
    rules: [{field: {groups: a}}, {field: {groups: [a]}}, {any: [{field: {metadata.level: 1}}, {field: {dn: null}}]}]
    metadata: [{}, {version: 1}]
