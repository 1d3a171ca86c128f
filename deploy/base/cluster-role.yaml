# What the operator may do in the namespaces that it watches. It never changes the spec of your resources, deletes only
# resources that it created, and cannot delete Secrets, volumes or volume claims. What this means: docs/security.md
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: shardwright-operator
rules:
  - apiGroups: [shardwright.dev]
    resources: [elasticclusters, elasticusers, snapshotschedules, kibanas, indexlifecycles]
    verbs: [get, list, watch]
  # patch: to add and remove finalizers.
  - apiGroups: [shardwright.dev]
    resources: [snapshotrepositories, snapshots, restores, migrations, clustercontents]
    verbs: [get, list, watch, patch]
  # For the runs and drills of a SnapshotSchedule, for the steps of a Migration, and before an upgrade.
  - apiGroups: [shardwright.dev]
    resources: [snapshots, restores]
    verbs: [create, delete]
  - apiGroups: [shardwright.dev]
    resources: [snapshotrepositories]
    verbs: [create]
  # For a Migration that copies documents: its Job, and the temporary login and role of that Job.
  - apiGroups: [batch]
    resources: [jobs]
    verbs: [get, create, delete]
  - apiGroups: [shardwright.dev]
    resources: [elasticusers, clustercontents]
    verbs: [create, delete]
  # For copyFrom in a ClusterContent.
  - apiGroups: [shardwright.dev]
    resources: [migrations]
    verbs: [create, delete]
  - apiGroups: [shardwright.dev]
    resources:
      - elasticclusters/status
      - elasticusers/status
      - snapshotrepositories/status
      - snapshots/status
      - snapshotschedules/status
      - restores/status
      - migrations/status
      - kibanas/status
      - indexlifecycles/status
      - clustercontents/status
    verbs: [get, update, patch]
  # OpenShift requires this permission to set owner references with blockOwnerDeletion.
  - apiGroups: [shardwright.dev]
    resources:
      - elasticclusters/finalizers
      - elasticusers/finalizers
      - snapshotrepositories/finalizers
      - snapshots/finalizers
      - restores/finalizers
      - migrations/finalizers
      - kibanas/finalizers
      - clustercontents/finalizers
    verbs: [update]
  # delete: when the pool was removed from the spec and its last node is removed.
  - apiGroups: [apps]
    resources: [statefulsets]
    verbs: [get, list, watch, create, patch, delete]
  # Kibana. Its Deployment is deleted with the resource.
  - apiGroups: [apps]
    resources: [deployments]
    verbs: [get, list, watch, create, patch]
  # The pod template of each pool.
  - apiGroups: [apps]
    resources: [controllerrevisions]
    verbs: [get, list, watch, create, patch, delete]
  # delete: the Service of a pool, when it is removed from the spec.
  - apiGroups: [""]
    resources: [services]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [""]
    resources: [secrets, serviceaccounts]
    verbs: [get, list, watch, create, patch]
  # delete: the bootstrap ConfigMap, when the cluster has formed.
  - apiGroups: [""]
    resources: [configmaps]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [networking.k8s.io]
    resources: [networkpolicies]
    verbs: [get, list, watch, create, patch, delete]
  # delete: to restart a node. The StatefulSet creates the pod again. patch: to change labels and annotations.
  # create: the trial pod before a restart. The right to create StatefulSets already allows the same pods.
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list, watch, create, patch, delete]
  # patch: to label claims with the cluster whose data they hold, to enlarge them, and to change their attributes class.
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [get, list, watch, patch]
  # Its own events, and the events that say why pods are not created or volumes are not available.
  - apiGroups: [""]
    resources: [events]
    verbs: [list, watch, create, patch]
  - apiGroups: [events.k8s.io]
    resources: [events]
    verbs: [create, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: shardwright-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: shardwright-operator
subjects:
  - kind: ServiceAccount
    name: shardwright-operator
    namespace: shardwright-system
