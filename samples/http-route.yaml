# A route of the Gateway API (1.4 or later) to the cluster of quickstart.yaml, with verified TLS to the nodes.
# Enter your Gateway, its HTTPS listener, and your host name. Then copy the certificate authority of the cluster:
#   kubectl create configmap quickstart-ca --from-literal=ca.crt="$(kubectl get secret quickstart-http-certs \
#     -o jsonpath='{.data.ca\.crt}' | base64 -d)"
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: quickstart
spec:
  parentRefs:
    - {name: gateway, sectionName: https}
  hostnames: [search.example.org]
  rules:
    - backendRefs:
        - {name: quickstart-http, port: 9200}
---
# Without this policy, the Gateway sends plain HTTP, and the nodes close the connection.
apiVersion: gateway.networking.k8s.io/v1
kind: BackendTLSPolicy
metadata:
  name: quickstart
spec:
  targetRefs:
    - {group: "", kind: Service, name: quickstart-http, sectionName: https}
  validation:
    # A name in the certificate of the nodes, not the one that clients use.
    hostname: quickstart-http
    caCertificateRefs:
      - {group: "", kind: ConfigMap, name: quickstart-ca}
