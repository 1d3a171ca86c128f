# shellcheck shell=bash
# Starts the selected Kubernetes (CLUSTER=local|kind|existing), loads the operator's image, and installs the operator.
# demo, e2e and bench source this file, and then have KUBECONFIG and kubectl.
DEV=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
ROOT=$(dirname "$DEV")
for part in common requirements which-cluster elasticsearch-versions results-page; do
  # shellcheck source=/dev/null
  . "$DEV/lib/$part.sh"
done

step() { say "$@"; }

# cluster_up newest|each-major|none [IMAGE]: also sets ELASTICSEARCH_VERSIONS, see choose_elasticsearch. IMAGE is for the local Kubernetes.
cluster_up() {
  local version
  case $CLUSTER in
    local)
      # Builds the Elasticsearch images with their official names. They are built once and cached.
      choose_elasticsearch "$1" "${2:-elasticsearch}"
      # The cache also has the versions that single tests load themselves. Each would cost time and disk on all nodes.
      [ "$1" != none ] || PRELOAD=pause
      export PRELOAD="${PRELOAD:-pause elasticsearch-${ELASTICSEARCH_VERSIONS// / elasticsearch-}}"
      step "starting the local Kubernetes (dev/cluster up)"
      "$DEV/cluster" up
      KUBECONFIG=$("$DEV/cluster" kubeconfig)
      SHARDWRIGHT_AUDIT_LOG=$("$DEV/cluster" audit-log)
      PATH=$("$DEV/cluster" bin):$PATH
      export KUBECONFIG SHARDWRIGHT_AUDIT_LOG PATH
      ;;
    kind)
      step "starting kind (dev/kind/cluster up)"
      "$DEV/kind/cluster" up
      if nodes_pull_images; then choose_elasticsearch "$1"; else choose_elasticsearch "$1" elasticsearch; fi
      for version in $ELASTICSEARCH_VERSIONS; do "$DEV/kind/cluster" elasticsearch "$version"; done
      KUBECONFIG=$("$DEV/kind/cluster" kubeconfig)
      PATH=$PATH:$("$DEV/kind/cluster" bin)
      export KUBECONFIG PATH
      ;;
    existing)
      command -v kubectl >/dev/null || die "kubectl is missing"
      step "using the cluster of context $(kubectl config current-context)"
      kubectl version | sed 's/^/  /'
      choose_elasticsearch "$1"
      ;;
    *) die "CLUSTER=$CLUSTER: use local, kind or existing" ;;
  esac
}

# cluster_for_tests: starts Kubernetes with the images of Elasticsearch for end-to-end tests, and tells the tests their kind.
cluster_for_tests() {
  local archive=${E2E_ELASTICSEARCH_ARCHIVE:-} version
  if [ -z "$archive" ]; then
    cluster_up each-major
    ! nodes_pull_images || export E2E_ELASTICSEARCH_IMAGE=official
  else
    version=$(version_in_archive "$archive")
    cluster_up none
    step "loading Elasticsearch $version from $archive"
    if [ "$CLUSTER" = kind ]; then "$DEV/kind/cluster" load "$archive"; else "$DEV/cluster" load "$archive"; fi
    export ELASTICSEARCH_VERSIONS=$version E2E_ELASTICSEARCH_IMAGE=modules
  fi
  require_elasticsearch_8
}

require_elasticsearch_8() {
  [ "${ELASTICSEARCH_VERSIONS%%.*}" -ge 8 ] || die "the end-to-end tests need Elasticsearch 8 or 9. Name such a version in ELASTICSEARCH_VERSIONS."
}

nodes_pull_images() { [ "$CLUSTER" = existing ] || { [ "$CLUSTER" = kind ] && ! "$DEV/kind/cluster" makes-images; }; }

operator_image() {
  case $CLUSTER in
    local)
      step "building and loading the operator image $IMAGE"
      "$DEV/cluster" load "$("$DEV/images/build" operator "$ROOT/$JAR" "$IMAGE" | tail -1)"
      ;;
    kind)
      step "building and loading the operator image $IMAGE"
      "$DEV/kind/cluster" operator "$IMAGE"
      ;;
    existing) echo "the cluster must be able to pull $IMAGE: push it first (docker build -t $IMAGE . && docker push $IMAGE), or set IMAGE" ;;
  esac
}

# Builds the images that only some tests need. The first test that needs an image loads it.
test_images() {
  local image
  [ "$CLUSTER" = local ] || return 0
  step "building images for tests"
  for image in ${E2E_FIRST_IMAGES:-s3proxy opensearch kibana}; do
    # Only the image of Kibana uses the version.
    "$DEV/images/build" "$image" "${ELASTICSEARCH_VERSIONS%% *}" >/dev/null
  done
}

# The argument is the folder to install from. The default is the folder that the README names.
operator_install() {
  local manifests=${1:-deploy/manifests} earlier
  step "installing the CRDs and the operator (kubectl apply -k $manifests)"
  earlier=$(kubectl -n shardwright-system get deployment shardwright-operator --ignore-not-found --output name)
  # Replaces the released image in the manifests with $IMAGE.
  kubectl kustomize "$ROOT/$manifests" \
    | sed "s#image: ghcr.io/shardwright/shardwright:.*#image: $IMAGE#" \
    | kubectl apply --server-side -f -
  # Every build has the same tag, so the pods must be recreated to use the new image.
  [ -z "$earlier" ] || kubectl -n shardwright-system rollout restart deployment shardwright-operator >/dev/null
  kubectl -n shardwright-system rollout status deployment shardwright-operator --timeout=180s || explain_operator_start
}

# The error of kubectl rollout status names no cause. The warnings of Kubernetes do, but they can be of an earlier run.
explain_operator_start() {
  local warnings
  warnings=$(kubectl -n shardwright-system get events --field-selector type=Warning --sort-by .metadata.creationTimestamp \
    --no-headers -o custom-columns=TIME:.metadata.creationTimestamp,MESSAGE:.message | tail -n 8)
  printf '%s\n' "The operator does not start. The last warnings in the namespace shardwright-system:" "${warnings:-none}"
  case $warnings in
    *"pull image \"$IMAGE\""*) echo "A node could not pull $IMAGE. To use your own image, see docs/installation.md#1-build-the-image" ;;
    *) echo "If its pod has run, read its log: kubectl -n shardwright-system logs deployment/shardwright-operator" ;;
  esac
  return 1
}

# An interrupted run can leave the operator stopped or changed.
fresh_test_operator() {
  kubectl -n shardwright-system delete deployment shardwright-operator --ignore-not-found --cascade=foreground
  operator_install dev/manifests/operator
}

# end_to_end_tests MAVEN-ARGUMENT...
end_to_end_tests() {
  cd "$ROOT" || exit
  begin_results_page
  step "end-to-end tests ($*). Results: $E2E_RESULTS"
  # The suite reads the same image name, versions, samples and audit log.
  IMAGE=$IMAGE dev/maven -Pe2e test "$@"
}
