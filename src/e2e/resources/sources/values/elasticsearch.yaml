# Values for Elastic's real chart: its defaults, with less memory and without a change to the host.
imageTag: ${VERSION}
replicas: ${REPLICAS}
esJavaOpts: -Xms${HEAP} -Xmx${HEAP}
resources: {requests: {cpu: 100m, memory: "${MEMORY}"}, limits: {cpu: null, memory: "${MEMORY}"}}
volumeClaimTemplate: {resources: {requests: {storage: 1Gi}}}
sysctlInitContainer: {enabled: false}
extraEnvs: [{name: node.store.allow_mmap, value: "false"}]
