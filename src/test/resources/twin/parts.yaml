# The parts of the index in TwinTest. Part.java says what the keys mean. $name stands for a name that only this story has, and
# $routing for the routing of the document.
- name: the numbers of documents, and new fields
  base:
    # Deletions are remembered for the whole story, however slow the machine is.
    settings: {number_of_replicas: 0, gc_deletes: 1h}
    mappings: {properties: {number: {type: integer}, price: {type: integer}, extra: {type: object, dynamic: true}}}
  values: [{price: 5}, {price: "12"}, {price: 30}, {price: null}]
  refused: [{price: on request}]
  searches:
    - {query: {range: {price: {gte: 10}}}, aggs: {prices: {stats: {field: price}}}}

# ---- fields

- name: a multi-field
  base: {mappings: {properties: {title: {type: text}}}}
  entry: mappings.properties.title.fields.raw
  index: {mappings: {properties: {title: {fields: {raw: {type: keyword}}}}}}
  droppable: true
  values: [{title: Red Shoes}, {title: The red shoe}, {title: [Blue Chair, "Stühle \U0001FA91"]}]
  searches:
    - {query: {term: {title.raw: Red Shoes}}, aggs: {titles: {terms: {field: title.raw}}}}
- name: an alias of a field
  entry: mappings.properties.cost
  index: {mappings: {properties: {cost: {type: alias, path: price}}}}
  droppable: true
  searches: [{query: {term: {cost: 12}}}]
- name: a runtime field
  base: {mappings: {properties: {notes: {type: object, dynamic: false}}}}
  entry: mappings.runtime.notes.mood
  index: {mappings: {runtime: {notes.mood: {type: keyword}}}}
  droppable: true
  values: [{notes: {mood: calm}}, {notes: {mood: loud, more: [1, two]}}]
  searches: [{query: {term: {notes.mood: calm}}}]
- name: a runtime field with a script
  needs: [lang-painless]
  entry: mappings.runtime.doubled
  index: {mappings: {runtime: {doubled: {type: long, script: "emit(2 * doc.number.value)"}}}}
  droppable: true
  searches: [{query: {range: {doubled: {lt: 40}}}}]
- name: copy_to
  base: {mappings: {properties: {brand: {type: keyword}, everything: {type: text}}}}
  entry: mappings.properties.brand.copy_to
  index: {mappings: {properties: {brand: {copy_to: everything}}}}
  droppable: true
  values: [{brand: North Star}, {brand: Acme}]
  searches: [{query: {match: {everything: star}}}]
- name: a value for null
  base: {mappings: {properties: {colour: {type: keyword}}}}
  entry: mappings.properties.colour.null_value
  index: {mappings: {properties: {colour: {null_value: none}}}}
  droppable: true
  values: [{colour: red}, {colour: null}, {colour: []}]
  searches: [{query: {term: {colour: none}}}]
- name: malformed values
  base: {mappings: {properties: {weight: {type: double}}}}
  entry: mappings.properties.weight.ignore_malformed
  index: {mappings: {properties: {weight: {ignore_malformed: true}}}}
  values: [{weight: 0.1}, {weight: heavy}, {weight: 1.0e+300}]
  searches: [{query: {term: {_ignored: weight}}}, {query: {range: {weight: {gt: 1}}}}]
- name: a date with a format
  entry: mappings.properties.day
  index: {mappings: {properties: {day: {type: date, format: dd.MM.yyyy}}}}
  values: [{day: 01.02.2024}, {day: 24.12.1969}]
  refused: [{day: "2024-02-01"}]
  searches: [{query: {range: {day: {gte: 01.01.2000}}}}]
- name: nanoseconds
  entry: mappings.properties.instant
  index: {mappings: {properties: {instant: {type: date_nanos}}}}
  values: [{instant: "2024-01-01T00:00:00.000000001Z"}, {instant: "2024-01-01T00:00:00.000000002Z"}]
  searches: [{query: {term: {instant: "2024-01-01T00:00:00.000000002Z"}}}]
- name: addresses
  entry: mappings.properties.client
  index: {mappings: {properties: {client: {type: ip}}}}
  values: [{client: 192.0.2.7}, {client: "2001:db8::1"}]
  refused: [{client: nowhere}]
  searches: [{query: {term: {client: 192.0.2.0/24}}}]
- name: places
  entry: mappings.properties.place
  index: {mappings: {properties: {place: {type: geo_point}}}}
  values: [{place: {lat: 52.5, lon: 13.4}}, {place: "48.1,11.6"}, {place: [13.5, 52.4]}]
  searches: [{query: {geo_distance: {distance: 50km, place: "52.5,13.4"}}}]
- name: ranges
  entry: mappings.properties.ages
  index: {mappings: {properties: {ages: {type: integer_range}}}}
  values: [{ages: {gte: 3, lt: 7}}, {ages: {gte: 7}}]
  searches: [{query: {term: {ages: 7}}}]
- name: a flattened object
  entry: mappings.properties.labels
  index: {mappings: {properties: {labels: {type: flattened}}}}
  values: [{labels: {size: XL}}, {labels: {size: {eu: 44}, a.b: c}}]
  searches: [{query: {term: {labels: XL}}}]
- name: nested documents
  entry: mappings.properties.offers
  index: {mappings: {properties: {offers: {type: nested, properties: {shop: {type: keyword}, stock: {type: short}}}}}}
  values: [{offers: [{shop: a, stock: 0}, {shop: b, stock: 4}]}, {offers: {shop: a, stock: 4}}, {offers: []}]
  searches:
    - query: {nested: {path: offers, query: {bool: {filter: [{term: {offers.shop: a}}, {term: {offers.stock: 4}}]}}, inner_hits: {}}}
- name: a strict object
  base: {mappings: {properties: {maker: {properties: {city: {type: keyword}}}}}}
  entry: mappings.properties.maker.dynamic
  index: {mappings: {properties: {maker: {dynamic: strict}}}}
  values: [{maker: {city: Oslo}}, {maker.city: Lima}]
  refused: [{maker: {street: Main}}]
  searches: [{query: {term: {maker.city: Lima}}}]
- name: a dynamic template
  base: {mappings: {properties: {tags: {type: object, dynamic: true}}}}
  entry: mappings.dynamic_templates.tags
  index: {mappings: {dynamic_templates: [{tags: {path_match: "tags.*", mapping: {type: keyword}}}]}}
  values: [{tags: {season: Early Spring}}, {tags: {year: 2024}}]
  searches: [{query: {term: {tags.season: Early Spring}}}]
- name: scaled numbers
  needs: [mapper-extras]
  entry: mappings.properties.rating
  index: {mappings: {properties: {rating: {type: scaled_float, scaling_factor: 10}}}}
  values: [{rating: 4.449}, {rating: 4.45}]
  searches: [{query: {term: {rating: 4.4}}}]
- name: unsigned numbers
  needs: [unsigned-long]
  entry: mappings.properties.serial
  index: {mappings: {properties: {serial: {type: unsigned_long}}}}
  values: [{serial: 18446744073709551615}, {serial: 18446744073709551614}]
  refused: [{serial: -1}]
  searches: [{query: {term: {serial: "18446744073709551615"}}}]
- name: wildcards
  needs: [wildcard]
  entry: mappings.properties.link
  index: {mappings: {properties: {link: {type: wildcard}}}}
  values: [{link: /Shop/Shoes}, {link: /about}]
  searches: [{query: {wildcard: {link: "*p/Sh*"}}}]
- name: a constant that the first document sets
  needs: [constant-keyword]
  entry: mappings.properties.tenant
  index: {mappings: {properties: {tenant: {type: constant_keyword}}}}
  values: [{tenant: north}]
  searches: [{query: {term: {tenant: north}}}]
- name: parents and children
  needs: [parent-join]
  entry: mappings.properties.family
  index: {mappings: {properties: {family: {type: join, relations: {product: review}}}}}
  values: [{family: product}, {family: {name: review, parent: $routing}}]
  searches: [{query: {has_child: {type: review, query: {match_all: {}}}}}]

# ---- vectors

- name: vectors with the defaults
  entry: mappings.properties.look
  index: {mappings: {properties: {look: {type: dense_vector, dims: 3}}}}
  values: [{look: [1, 1, 1]}, {look: [0.1, -0.7, 0.333333333]}, {look: [0, 0, 1]}]
  refused: [{look: [0, 0, 0]}, {look: [1, 2]}]
  searches: [{query: {exists: {field: look}}, fields: [look]}]
- name: vectors with an exact search
  since: 8.13.0
  entry: mappings.properties.taste
  index: {mappings: {properties: {taste: {type: dense_vector, dims: 2, similarity: cosine, index_options: {type: flat}}}}}
  values: [{taste: [3, 4]}, {taste: [-1.5, 0.2]}, {taste: [7, 9]}]
  searches: [{query: {knn: {field: taste, query_vector: [1, 1], num_candidates: 100, similarity: 0.9}}, fields: [taste]}]
- name: sparse vectors
  since: 8.15.0
  entry: mappings.properties.tokens
  index: {mappings: {properties: {tokens: {type: sparse_vector}}}}
  values: [{tokens: {shoe: 1.2345678, red: 0.3}}, {tokens: {chair: 2}}]
  searches: [{query: {term: {tokens: shoe}}}]
- name: vectors that stay in the documents
  since: 9.2.0
  sometimes: true
  base: {settings: {mapping.exclude_source_vectors: false}}

# ---- the whole index

- name: a default analyzer
  needs: [analysis-common]
  base: {mappings: {properties: {story: {type: text}}}}
  entry: settings.index.analysis.analyzer.default
  index: {settings: {analysis: {analyzer: {default: {type: english}}}}}
  values: [{story: running shoes}, {story: a shoe that runs}, {story: chairs}]
  searches: [{query: {match: {story: shoe}}}]
- name: a default pipeline
  needs: [ingest-common]
  pipelines: {$name-first: {processors: [{remove: {field: card, ignore_missing: true}}]}}
  base: {mappings: {properties: {card: {type: keyword}}}}
  entry: settings.index.default_pipeline
  index: {settings: {default_pipeline: $name-first}}
  values: [{card: "4111"}]
  searches: [{query: {bool: {must_not: {exists: {field: card}}}}}]
- name: a final pipeline that shows each pass
  needs: [ingest-common]
  pipelines: {$name-last: {processors: [{append: {field: passes, value: one}}]}}
  base: {mappings: {properties: {passes: {type: keyword}}}}
  entry: settings.index.final_pipeline
  index: {settings: {final_pipeline: $name-last}}
  searches: [{query: {exists: {field: passes}}, fields: [passes]}]
- name: a large window for results
  entry: settings.index.max_result_window
  index: {settings: {max_result_window: 20000}}
  droppable: true
  searches: [{query: {term: {number: 1}}, size: 15000}]
- name: strict mappings
  sometimes: true
  entry: mappings.dynamic
  index: {mappings: {dynamic: strict}}
  refused: [{unknown: 1}]
- name: required routing
  sometimes: true
  entry: mappings._routing
  index: {mappings: {_routing: {required: true}}}
