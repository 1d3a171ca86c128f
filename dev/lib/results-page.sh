# Begins the page of results of the end-to-end tests. ResultsPage in the harness adds the tests. Works with bash 3.2.
# shellcheck shell=bash

# default_storage_classes: one line for each, with its name, provisioner, reclaim policy and whether volumes can grow.
default_storage_classes() {
  kubectl get storageclasses --output 'jsonpath={range .items[?(@.metadata.annotations.storageclass\.kubernetes\.io/is-default-class=="true")]}{.metadata.name} ({.provisioner}, reclaimPolicy={.reclaimPolicy}, allowVolumeExpansion={.allowVolumeExpansion}){"\n"}{end}' |
    sed 's/Expansion=)/Expansion=false)/'
}

# begin_results_page: the page is for the public, so it has no name of a context, host or registry.
begin_results_page() {
  local image
  export E2E_RESULTS=${E2E_RESULTS:-$ROOT/target/e2e/results.md}
  mkdir -p "${E2E_RESULTS%/*}"
  image=$(kubectl --namespace "${E2E_OPERATOR_NAMESPACE:-shardwright-system}" get deployment shardwright-operator \
    --output 'jsonpath={.spec.template.spec.containers[0].image}')
  cat >"$E2E_RESULTS" <<X
# End-to-end tests of Shardwright

| what | this run |
|---|---|
| started | $(date -u '+%Y-%m-%d %H:%M UTC') |
| Kubernetes | $(kubectl version | sed -n 's/^Server Version: //p'), CLUSTER=$CLUSTER |
| hosts | $(kubectl get nodes --output 'jsonpath={range .items[*].status.nodeInfo}{.osImage} {.architecture} {.containerRuntimeVersion}{"\n"}{end}' | sort | uniq -c | sed 's/^ *\([0-9]*\)/\1 with/' | paste -sd ';' -) |
| default storage class | $(default_storage_classes | paste -sd ';' -) |
| Elasticsearch | ${ELASTICSEARCH_VERSIONS// /, } (${E2E_ELASTICSEARCH_IMAGE:-test} images) |
| operator | ${image##*/} |
| tests | commit $("$DEV/commit") |
X
}
