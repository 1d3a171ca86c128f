apiVersion: v2
name: shardwright-cluster
description: An Elasticsearch cluster for production, with backups, logins and Kibana. It needs the operator Shardwright
type: application
version: 0.1.0
home: https://github.com/shardwright/shardwright
sources:
  - https://github.com/shardwright/shardwright
keywords: [elasticsearch, kibana, backup]
annotations:
  artifacthub.io/category: database
  artifacthub.io/license: Apache-2.0
  artifacthub.io/prerelease: "true"
