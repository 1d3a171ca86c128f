# Values for deploy/cluster-chart. Helm and Argo CD apply them without the harness, so they turn off the metadata of AWS themselves.
name: shop
startEmptyUntil: ${TOMORROW}
cluster:
  version: ${VERSION}
  placement: {zoneKey: null}
  update: {stopDelaySeconds: 0, trial: Never}
nodes:
  replicas: 1
  resources: {requests: {cpu: 100m}, limits: {memory: "${MEMORY}"}}
  storage: {size: 2Gi}
  podTemplate: {spec: {containers: [{name: elasticsearch, env: [{name: AWS_EC2_METADATA_DISABLED, value: "true"}]}]}}
repository:
  s3: {bucket: backups, endpoint: "${ENDPOINT}", region: us-east-1, pathStyleAccess: true, credentials: {type: Static, secretName: keys}}
schedule: {schedule: "${NEVER}", drill: {schedule: "${NEVER}"}}
content:
  roles: {orders: {indices: [{names: ["orders*"], privileges: [read, write]}]}}
users: {app: {roles: [orders]}}
