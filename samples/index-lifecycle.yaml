# For the cluster of backup-schedule.yaml. Indices such as app-2026.05.01 are optimized after a day, closed after 90 days
# and deleted after a year, if the newest snapshot of the schedule has all of their documents.
# Nothing is changed while dryRun is true: kubectl describe eslife app lists what would happen, and when.
apiVersion: shardwright.dev/v1alpha1
kind: IndexLifecycle
metadata:
  name: app
spec:
  clusterRef: {name: backed-up}
  indices: ["app-*"]
  rules:
    optimizeAfter: 1d
    closeAfter: 90d
    deleteAfter: 1y
  requireSnapshot: {scheduleName: nightly}
  quietHours: {start: "20:00", end: "06:00", timeZone: Europe/Berlin}
  dryRun: true
