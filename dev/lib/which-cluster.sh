# Chooses the Kubernetes for the demo, the tests and the benchmark. Needs dev/lib/common.sh. Works with bash 3.2.
# shellcheck shell=bash

# choose_cluster [--prefer-kind]: sets CLUSTER to local, kind or existing, and CLUSTER_REASON.
choose_cluster() {
  # Of a list of files, the first one decides which context kubectl uses.
  local config=${KUBECONFIG:-}
  config=${config%%:*}
  if [ -n "${CLUSTER:-}" ]; then
    CLUSTER_REASON="CLUSTER is set"
  elif same_path "$config" "$ADMIN_CONFIG"; then
    CLUSTER=local CLUSTER_REASON="KUBECONFIG is that of dev/cluster"
  elif same_path "$config" "$KIND_CONFIG"; then
    CLUSTER=kind CLUSTER_REASON="KUBECONFIG is that of dev/kind/cluster"
  elif [ -n "${KUBECONFIG:-}" ]; then
    CLUSTER=existing CLUSTER_REASON="KUBECONFIG is set"
  elif [ "${1:-}" != --prefer-kind ]; then
    CLUSTER=local CLUSTER_REASON="neither CLUSTER nor KUBECONFIG is set"
  elif docker version >/dev/null 2>&1; then
    CLUSTER=kind CLUSTER_REASON="Docker runs here"
  else
    CLUSTER=local CLUSTER_REASON="Docker does not run here"
  fi
}

# Compares the names too, because the file does not exist after make clean-local.
same_path() { [ "$1" = "$2" ] || [ "$1" -ef "$2" ]; }
