# An Ingress for the cluster of quickstart.yaml. The nodes use TLS, so the controller must connect with HTTPS.
# The annotations are those of ingress-nginx; for other controllers see docs/services.md.
# Enter your host name, the Secret with its certificate, and the namespace in proxy-ssl-secret.
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: quickstart
  annotations:
    nginx.ingress.kubernetes.io/backend-protocol: HTTPS
    # Without these three, the controller does not verify the certificate of the nodes.
    nginx.ingress.kubernetes.io/proxy-ssl-verify: "on"
    nginx.ingress.kubernetes.io/proxy-ssl-secret: default/quickstart-http-certs
    nginx.ingress.kubernetes.io/proxy-ssl-name: quickstart-http
    # The limit of Elasticsearch (http.max_content_length). The default of 1m refuses most bulk requests.
    nginx.ingress.kubernetes.io/proxy-body-size: 100m
spec:
  ingressClassName: nginx
  tls:
    - hosts: [search.example.org]
      secretName: search-example-org
  rules:
    - host: search.example.org
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: quickstart-http
                port: {number: 9200}
