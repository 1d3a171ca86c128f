# Chooses the Kubernetes for the demo, the tests and the benchmark. Needs common.sh and requirements.sh.
# Works with bash 3.2.
# shellcheck shell=bash

# choose_cluster [--for-demo]: sets CLUSTER to local, kind or existing, and CLUSTER_REASON.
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
  elif [ "${1:-}" = --for-demo ]; then
    choose_for_demo
  elif [ -n "${KUBECONFIG:-}" ]; then
    CLUSTER=existing CLUSTER_REASON="KUBECONFIG is set"
  else
    CLUSTER=local CLUSTER_REASON="neither CLUSTER nor KUBECONFIG is set"
  fi
}

# Many shell profiles export KUBECONFIG, and the demo asks no question. So this variable alone does not select a cluster.
choose_for_demo() {
  local problem
  if [ -n "${KUBECONFIG:-}" ]; then
    if has_own_image; then
      CLUSTER=existing CLUSTER_REASON="KUBECONFIG and your own image of the operator are set"
      return
    fi
    say "the cluster of KUBECONFIG is not used. To install the demo there, set CLUSTER=existing"
    unset KUBECONFIG
  fi
  if ! is_root_on_linux; then
    CLUSTER=kind CLUSTER_REASON="the local one needs root on Linux"
    return
  fi
  problem=$(docker_problem)
  if [ -z "$problem" ]; then
    CLUSTER=kind CLUSTER_REASON="Docker runs here"
  else
    CLUSTER=local CLUSTER_REASON="kind needs Docker"
    say "kind is not used: $(tr -s '\n ' ' ' <<<"${problem#*- }")"
  fi
}

# Whether IMAGE or the manifests name an image of the user. The tag dev means an image that is built on this machine.
has_own_image() {
  [[ ${IMAGE:-:dev} != *:dev ]] ||
    grep '^[^#]*newName:' "$DEV/../deploy/base/kustomization.yaml" | grep -qv 'newName:[^#,]*ghcr.io/shardwright/'
}

# Compares the names too, because the file does not exist after make clean-local.
same_path() { [ "$1" = "$2" ] || [ "$1" -ef "$2" ]; }
