apiVersion: apps/v1
kind: Deployment
metadata: {name: status-page, namespace: status}
spec:
  replicas: 2
  selector: {matchLabels: {app: status-page}}
  template:
    metadata: {labels: {app: status-page}}
    spec:
      containers:
        - name: web
          image: registry.example.com/status-page:1.8.0
          ports: [{containerPort: 8080}]
---
apiVersion: v1
kind: Service
metadata: {name: status-page, namespace: status}
spec:
  selector: {app: status-page}
  ports: [{port: 80, targetPort: 8080}]
