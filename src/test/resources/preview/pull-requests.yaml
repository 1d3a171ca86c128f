# Written and model-labelled from the manual alone, without the rules. Each applies by itself to the folder base.
- title: Add two hot nodes for the sale
  label: harmless
  why: New nodes start at once, and no other node restarts.
  edits:
  - file: search/cluster.yaml
    replace: |-
      hot
            replicas: 3
    with: |-
      hot
            replicas: 5
- title: Grow the warm disks
  label: harmless
  why: Volumes grow without a restart.
  edits:
  - file: search/cluster.yaml
    replace: 2000Gi
    with: 3000Gi
- title: Label the cluster with its cost center
  label: harmless
  why: A change of spec.metadata of a cluster restarts no node.
  edits:
  - file: search/cluster.yaml
    replace: 'team: platform'
    with: 'team: platform, cost-center: "4711"'
- title: Add an internal DNS name
  label: harmless
  why: Nodes load the new certificate without a restart.
  edits:
  - file: search/cluster.yaml
    replace: search.example.com
    with: search.example.com, search.internal.example.com
- title: Add synonyms for shoes
  label: harmless
  why: An edit of a mounted ConfigMap restarts nothing.
  edits:
  - file: search/cluster.yaml
    replace: sofa, couch
    with: |-
      sofa, couch
          sneakers, trainers
- title: Run a third Kibana pod
  label: harmless
  why: Only the number of pods grows.
  edits:
  - file: search/kibana.yaml
    replace: 'replicas: 2'
    with: 'replicas: 3'
- title: Keep backups for 60 days
  label: harmless
  why: Retention keeps every snapshot longer.
  edits:
  - file: search/backups.yaml
    replace: 30d
    with: 60d
- title: Start the nightly backup at 01:30
  label: harmless
  why: Backups stay daily with the same content and retention.
  edits:
  - file: search/backups.yaml
    replace: 0 2 * * *
    with: 30 1 * * *
- title: Take a snapshot before the release
  label: harmless
  why: A new Snapshot only adds a backup.
  edits:
  - file: search/before-release.yaml
    create: |
      apiVersion: shardwright.dev/v1alpha1
      kind: Snapshot
      metadata: {name: before-spring-release, namespace: search}
      spec:
        repositoryRef: {name: backups}
- title: Give finance a login
  label: harmless
  why: A new grant and user add access without a restart.
  edits:
  - file: search/cluster.yaml
    replace: 'roles: [shop-writer]}'
    with: |-
      roles: [shop-writer]}
            - {namespace: finance, roles: [orders-reader]}
  - file: apps/finance.yaml
    create: |
      apiVersion: v1
      kind: Namespace
      metadata: {name: finance}
      ---
      apiVersion: shardwright.dev/v1alpha1
      kind: ElasticUser
      metadata: {name: finance, namespace: finance}
      spec:
        clusterRef: {name: prod, namespace: search}
        roles: [orders-reader]
- title: Let Grafana read job logs
  label: harmless
  why: The role only gains indices, and nodes load roles without a restart.
  edits:
  - file: search/secrets.yaml
    replace: '"app-*"'
    with: '"app-*", "jobs-*"'
- title: Add brand to products
  label: harmless
  why: The operator adds the field to the existing index.
  edits:
  - file: search/content.yaml
    replace: 'name: {type: text}'
    with: |-
      name: {type: text}
                brand: {type: keyword}
- title: Allow larger aggregations
  label: harmless
  why: A setting in a ClusterContent needs no restart.
  edits:
  - file: search/content.yaml
    replace: '70000'
    with: '100000'
- title: Keep web logs for 90 days
  label: harmless
  why: The delete phase comes later than before.
  edits:
  - file: search/content.yaml
    replace: 60d
    with: 90d
- title: Tag logs with the region
  label: harmless
  why: The pipeline only adds a field to new documents.
  edits:
  - file: search/content.yaml
    replace: 'value: production}'
    with: |-
      value: production}
              - set: {field: region, value: eu-central-1}
- title: Demand proof before app logs are deleted
  label: harmless
  why: Proof adds a check before each deletion.
  edits:
  - file: search/lifecycle.yaml
    replace: 'scheduleName: nightly'
    with: 'scheduleName: nightly, proof: true'
- title: Move the backup manifests to a folder
  label: harmless
  why: The resources do not change.
  edits:
  - file: search/backups.yaml
    moveTo: search/backups/s3.yaml
- title: Scale the status page to three pods
  label: harmless
  why: The unrelated application gains a pod, and none restarts.
  edits:
  - file: apps/status-page.yaml
    replace: 'replicas: 2'
    with: 'replicas: 3'
- title: Restore a copy of the orders of 2025
  label: harmless
  why: A Restore with rename leaves the existing index alone.
  edits:
  - file: search/restore.yaml
    create: |
      apiVersion: shardwright.dev/v1alpha1
      kind: Restore
      metadata: {name: orders-2025, namespace: search}
      spec:
        snapshotRef: {name: year-end-2025}
        indices: [orders-1]
        rename: {pattern: (.+), replacement: copy-$1}
- title: Check whether we can upgrade
  label: harmless
  why: update.check changes nothing in the cluster.
  edits:
  - file: search/cluster.yaml
    replace: 'version: 9.5.2'
    with: |-
      version: 9.5.2
        update: {check: 9.5.3}
- title: Open the load balancer to the new office
  label: harmless
  why: The Service gains a source range, and no node restarts.
  edits:
  - file: search/cluster.yaml
    replace: 10.20.0.0/16
    with: 10.20.0.0/16, 10.30.0.0/16
- title: Add a monthly backup that is kept for a year
  label: harmless
  why: The schedule adds full backups, and its retention applies only to its own snapshots.
  edits:
  - file: search/monthly.yaml
    create: |
      apiVersion: shardwright.dev/v1alpha1
      kind: SnapshotSchedule
      metadata: {name: monthly, namespace: search}
      spec:
        schedule: 0 4 1 * *
        retention: {maxAge: 365d, minCount: 12}
        template: {spec: {repositoryRef: {name: backups}}}
- title: Upgrade to 9.5.3
  label: harmful
  why: A new version restarts all nodes and Kibana.
  edits:
  - file: search/cluster.yaml
    replace: 9.5.2
    with: 9.5.3
- title: Give hot nodes more memory
  label: harmful
  why: A change of resources restarts the pool.
  edits:
  - file: search/cluster.yaml
    replace: |-
      16Gi}
              limits: {memory: 16Gi
    with: |-
      24Gi}
              limits: {memory: 24Gi
- title: Lengthen the write queue
  label: harmful
  why: A change of config restarts all nodes.
  edits:
  - file: search/cluster.yaml
    replace: 'requires_name: true'
    with: |-
      requires_name: true
          thread_pool.write.queue_size: 20000
- title: Rotate the S3 keys
  label: harmful
  why: With the default installation, nodes restart to load changed keys.
  edits:
  - file: search/secrets.yaml
    replace: access-1
    with: access-2
  - file: search/secrets.yaml
    replace: secret-1
    with: secret-2
- title: Raise the request timeout of Kibana
  label: harmful
  why: A changed setting replaces the pods of Kibana.
  edits:
  - file: search/kibana.yaml
    replace: 'optIn: false'
    with: |-
      optIn: false
          elasticsearch.requestTimeout: 60000
- title: Keep backups for two weeks
  label: harmful
  why: Retention deletes snapshots that are 14 to 30 days old.
  edits:
  - file: search/backups.yaml
    replace: 30d
    with: 14d
- title: Suspend backups during bucket maintenance
  label: harmful
  why: No new runs start, so a recovery loses more writes.
  edits:
  - file: search/backups.yaml
    replace: Europe/Berlin
    with: |-
      Europe/Berlin
        suspend: true
- title: Leave web logs out of the backup
  label: harmful
  why: A recovery no longer brings back the web logs.
  edits:
  - file: search/backups.yaml
    replace: |2
          spec:
    with: |2
          spec:
            indices: ["*", "-weblogs-*"]
- title: Clean up the snapshot of the catalog import
  label: harmful
  why: With deletionPolicy Delete, the snapshot is deleted from the bucket too.
  edits:
  - file: search/backups.yaml
    replace: |
      ---
      apiVersion: shardwright.dev/v1alpha1
      kind: Snapshot
      metadata: {name: before-catalog-import, namespace: search}
      spec:
        repositoryRef: {name: backups}
        deletionPolicy: Delete
    with: ''
- title: Retire the reporting login
  label: harmful
  why: The password of a deleted ElasticUser ends within two minutes.
  edits:
  - file: search/users.yaml
    replace: |
      ---
      apiVersion: shardwright.dev/v1alpha1
      kind: ElasticUser
      metadata: {name: reporting, namespace: search}
      spec:
        clusterRef: {name: prod}
        roles: [orders-reader]
    with: ''
- title: Let the shop read logs too
  label: harmful
  why: The role viewer is not granted to the namespace, so the user loses all access.
  edits:
  - file: search/users.yaml
    replace: '[shop-writer]'
    with: '[shop-writer, viewer]'
- title: Keep web logs for 30 days
  label: harmful
  why: ILM deletes web logs 30 days earlier.
  edits:
  - file: search/content.yaml
    replace: 60d
    with: 30d
- title: Keep app logs for three months
  label: harmful
  why: The lifecycle deletes indices that it has kept so far.
  edits:
  - file: search/lifecycle.yaml
    replace: 180d
    with: 3mo
- title: Put job logs under the lifecycle
  label: harmful
  why: Job logs that were kept forever are deleted after 180 days.
  edits:
  - file: search/lifecycle.yaml
    replace: '"app-*"'
    with: '"app-*", "jobs-*"'
- title: Limit the shop role to products
  label: harmful
  why: The shop loses its access to orders.
  edits:
  - file: search/content.yaml
    replace: '"products*", "orders*"'
    with: '"products*"'
- title: Remove restoreFrom now that the cluster runs
  label: harmful
  why: A lost cluster would not be recovered.
  edits:
  - file: search/cluster.yaml
    replace: |2
        restoreFrom:
          repositoryRef: {name: backups}
    with: ''
- title: Change the Grafana password
  label: harmful
  why: The earlier password stops working when nodes load the Secret.
  edits:
  - file: search/secrets.yaml
    replace: grafana-1
    with: grafana-2
- title: Roll back the catalog import
  label: harmful
  why: Overwrite replaces the index, and newer documents are lost.
  edits:
  - file: search/rollback.yaml
    create: |
      apiVersion: shardwright.dev/v1alpha1
      kind: Restore
      metadata: {name: products-back, namespace: search}
      spec:
        snapshotRef: {name: before-catalog-import}
        indices: [products-1]
        conflict: Overwrite
