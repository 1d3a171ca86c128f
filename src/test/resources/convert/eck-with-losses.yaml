apiVersion: elasticsearch.k8s.elastic.co/v1beta1
kind: Elasticsearch
metadata:
  name: 1st.logs
  annotations: {eck.k8s.elastic.co/suspend: some-pod}
spec:
  version: 7.17.9
  colour: blue
  podDisruptionBudget: {}
  remoteClusters: [{name: other}]
  transport: {service: {spec: {type: NodePort}}}
  updateStrategy: {changeBudget: {maxUnavailable: 0}}
  auth: {fileRealm: [{secretName: absent}]}
  http: {service: {spec: {sessionAffinity: ClientIP, ports: [{port: 443, targetPort: 9200}]}}}
  nodeSets:
    - name: all
      count: 3
      config:
        node.ml: false
        path.data: /elsewhere
        node.attr.rack: ${RACK}
        xpack.security.authc.realms.ldap.main.bind_password: never-printed
      podTemplate:
        spec:
          nodeSelecter: {disk: ssd}
          securityContext: {runAsUser: 0, fsGroup: 2000}
          initContainers:
            - {name: copy, image: example.org/copy:1, command: [cp, -r, /x, /usr/share/elasticsearch/plugins]}
            - {name: elastic-internal-init-filesystem}
          containers:
            - name: elasticsearch
              env:
                - {name: ES_JAVA_OPTS, value: -Xmx4g}
                - {name: ES_PATH_CONF, value: /conf}
                - {name: PROXY, value: "http://me:never-printed@proxy.example.org"}
              resources: {limits: {memory: 4Gi}}
              readinessProbe: {exec: {command: [/mnt/elastic-internal/scripts/probe.sh]}}
              volumeMounts: [{name: archive, mountPath: /archive}]
            - name: shipper
              image: example.org/shipper:1
              env: [{name: DB_PASSWORD, value: never-printed}]
      volumeClaimTemplates:
        - metadata: {name: elasticsearch-data}
          spec: {resources: {requests: {storage: 5Gi}}, selector: {matchLabels: {disk: a}}}
        - metadata: {name: archive}
          spec: {resources: {requests: {storage: 5Gi}}}
---
apiVersion: kibana.k8s.elastic.co/v1
kind: Kibana
metadata: {name: logs}
spec:
  version: 7.17.9
  count: 1
  elasticsearchRef: {secretName: remote}
  config:
    server.basePath: /logs
    xpack.security.encryptionKey: never-printed
    xpack.fleet.agents.elasticsearch.hosts: ["https://logs-es-http:9200"]
  podTemplate: {spec: {containers: [{name: kibana, env: [{name: SERVER_PORT, value: "80"}]}]}}
