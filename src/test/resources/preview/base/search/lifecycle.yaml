apiVersion: shardwright.dev/v1alpha1
kind: IndexLifecycle
metadata: {name: app, namespace: search}
spec:
  clusterRef: {name: prod}
  indices: ["app-*", "-app-billing-*"]
  rules:
    optimizeAfter: 2d
    deleteAfter: 180d
  requireSnapshot: {scheduleName: nightly}
  quietHours: {start: "22:00", end: "06:00", timeZone: Europe/Berlin}
