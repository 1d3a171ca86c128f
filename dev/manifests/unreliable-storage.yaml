# Storage classes for tests of slow and failing storage. dev/lib/provisioner reads their parameters.
---
# Requests to create the volume time out at first. The new volume then cannot be mounted for a while.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: slow
provisioner: shardwright.dev/folder
parameters:
  provisioningSeconds: "10"
  attachSeconds: "15"
volumeBindingMode: WaitForFirstConsumer
reclaimPolicy: Delete
allowVolumeExpansion: true
---
# No volume is created.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: provisioning-fails
provisioner: shardwright.dev/folder
parameters:
  provisioningError: code = ResourceExhausted desc = the quota for disks is used up
volumeBindingMode: WaitForFirstConsumer
reclaimPolicy: Delete
allowVolumeExpansion: true
---
# The volume has no directory, so the kubelet reports FailedMount.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: mount-fails
provisioner: shardwright.dev/folder
parameters:
  mountFails: "true"
volumeBindingMode: WaitForFirstConsumer
reclaimPolicy: Delete
allowVolumeExpansion: true
---
# A volume cannot grow beyond this size.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: resize-fails
provisioner: shardwright.dev/folder
parameters:
  largestSize: 5Gi
volumeBindingMode: WaitForFirstConsumer
reclaimPolicy: Delete
allowVolumeExpansion: true
---
# A volume grows only while no pod uses it.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: grows-detached
provisioner: shardwright.dev/folder
parameters:
  growsOnlyDetached: "true"
volumeBindingMode: WaitForFirstConsumer
reclaimPolicy: Delete
allowVolumeExpansion: true
