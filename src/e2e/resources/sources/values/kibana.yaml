# Values for Elastic's real chart of Kibana: its defaults, with less memory and with a key for saved objects.
imageTag: ${VERSION}
resources: {requests: {cpu: 100m, memory: 256Mi}, limits: {cpu: null, memory: 2Gi}}
extraEnvs: [{name: XPACK_ENCRYPTEDSAVEDOBJECTS_ENCRYPTIONKEY, value: "${KIBANA_KEY}"}]
