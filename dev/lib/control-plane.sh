# etcd, the API server, the controllers, kube-proxy, CoreDNS and the storage provisioner: once per cluster.
# shellcheck shell=bash

DAEMONS="etcd kube-apiserver kube-controller-manager kube-scheduler kube-proxy coredns provisioner"

kubectl() { KUBECONFIG=$ADMIN_CONFIG "$CACHE_KUBE/kubectl" "$@"; }

api_ready() { [ -f "$ADMIN_CONFIG" ] && kubectl --request-timeout=5s get --raw /readyz; }

# LEAN_CONTROL_PLANE=1 is for thousands of pods that never run. Without these controllers, no volume is bound, no Service
# gets endpoints, and nothing is deleted with its owner.
UNNEEDED_CONTROLLERS="disruption endpoints endpointslice endpointslice-mirroring ephemeral-volume garbage-collector
  persistentvolume-attach-detach persistentvolume-binder persistentvolume-expander persistentvolumeclaim-protection
  pod-garbage-collector resourcequota"

control_plane_up() {
  local pki=$STATE/pki config=$STATE/kubeconfig kube=$CACHE_KUBE etcd=http://127.0.0.1:12379
  local name controllers='*' controller_qps=20 proxy_pause=1s gates=
  # With etcd 3.4 and WatchList, the API server ends each watch without a resourceVersion at once.
  if [[ $("$kube/etcd" --version) == 'etcd Version: 3.4.'* ]]; then gates=WatchList=false; fi
  if [ -n "${LEAN_CONTROL_PLANE:-}" ]; then
    for name in $UNNEEDED_CONTROLLERS; do controllers+=",-$name-controller"; done
    controller_qps=200
    proxy_pause=20s
    # Fewer garbage collections save processor time, and cost memory.
    local -x GOGC=400 GOMEMLIMIT=6GiB
  fi
  mkdir -p "$STATE/log" "$STATE/volumes"
  # No fsync: the data of this etcd does not need to survive a crash of the machine.
  start etcd "$kube/etcd" --name shardwright-dev --data-dir "$STATE/etcd" --unsafe-no-fsync --log-level warn \
    --quota-backend-bytes $((8 << 30)) \
    --listen-client-urls "$etcd" --advertise-client-urls "$etcd" --listen-peer-urls http://127.0.0.1:12380 \
    --initial-advertise-peer-urls http://127.0.0.1:12380 --initial-cluster shardwright-dev=http://127.0.0.1:12380
  start kube-apiserver "$kube/kube-apiserver" --etcd-servers "$etcd" --secure-port "$API_PORT" --advertise-address "$API_IP" \
    --tls-cert-file "$pki/apiserver.crt" --tls-private-key-file "$pki/apiserver.key" --client-ca-file "$pki/ca.crt" \
    --kubelet-client-certificate "$pki/kubelet-client.crt" --kubelet-client-key "$pki/kubelet-client.key" \
    --kubelet-preferred-address-types InternalIP --service-account-issuer https://kubernetes.default.svc \
    --service-account-key-file "$pki/sa.pub" --service-account-signing-key-file "$pki/sa.key" \
    --enable-admission-plugins OwnerReferencesPermissionEnforcement --feature-gates="$gates" \
    --authorization-mode Node,RBAC --allow-privileged --service-cluster-ip-range "$SERVICE_CIDR" \
    --audit-policy-file "$DEV/manifests/audit-policy.yaml" --audit-log-path "$AUDIT_LOG" --audit-log-maxsize 1024 --profiling=false
  wait_for 120 "the API server" api_ready
  start kube-controller-manager "$kube/kube-controller-manager" --kubeconfig "$config/kube-controller-manager" \
    --service-account-private-key-file "$pki/sa.key" --root-ca-file "$pki/ca.crt" --use-service-account-credentials \
    --cluster-signing-cert-file "$pki/ca.crt" --cluster-signing-key-file "$pki/ca.key" --leader-elect=false \
    --controllers "$controllers" --kube-api-qps "$controller_qps" --kube-api-burst $((controller_qps * 3 / 2)) \
    --node-monitor-grace-period 30s --bind-address 127.0.0.1 --profiling=false
  start kube-scheduler "$kube/kube-scheduler" --kubeconfig "$config/kube-scheduler" --leader-elect=false --bind-address 127.0.0.1 --profiling=false
  # kube-proxy does not change the host's connection tracking or the loopback network.
  start kube-proxy "$kube/kube-proxy" --kubeconfig "$config/kube-proxy" --hostname-override "$(proxy_node)" --proxy-mode iptables --iptables-localhost-nodeports=false \
    --cluster-cidr "$POD_CIDR" --conntrack-max-per-core 0 --conntrack-tcp-timeout-established 0 --conntrack-tcp-timeout-close-wait 0 \
    --iptables-min-sync-period "$proxy_pause" --healthz-bind-address 127.0.0.1:10256 --metrics-bind-address 127.0.0.1:10249
  corefile >"$STATE/Corefile"
  start coredns "$CACHE_KUBE/coredns" -conf "$STATE/Corefile"
  start provisioner "$DEV/lib/provisioner" "$config/provisioner" "$STATE/volumes"
  kubectl apply -f "$DEV/manifests/storage-class.yaml" -f "$DEV/manifests/unreliable-storage.yaml" >/dev/null
}

# One kube-proxy serves all nodes. It needs the name of a Node that exists.
proxy_node() {
  local i
  for i in $(seq "$(nodes)"); do
    if node_exists "$i"; then node_name "$i" && return; fi
  done
  node_name 1
}

# DNS records follow the API server immediately: no cache, and a short TTL for clients.
corefile() {
  cat <<X
.:53 {
  bind $DNS_IP
  ready 127.0.0.1:18181
  errors
  kubernetes $DOMAIN in-addr.arpa {
    kubeconfig $STATE/kubeconfig/coredns
    ttl 5
  }
$(grep -q '^nameserver' /etc/resolv.conf 2>/dev/null && echo "  forward . /etc/resolv.conf")
}
X
}

dns_ready() { (: </dev/tcp/127.0.0.1/18181) 2>/dev/null && python3 -c 'import urllib.request as r; r.urlopen("http://127.0.0.1:18181/ready", timeout=2)'; }
