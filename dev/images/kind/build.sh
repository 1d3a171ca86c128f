# A node image for kind, for machines whose Docker has no registry: the programs of `dev/cluster build` and of this host's packages.
# shellcheck shell=bash

KIND_IMAGE=shardwright.dev/test/kind-node:$KUBERNETES
KIND_SYSTEM_IMAGE=localhost/shardwright-dev/kind-system:1 # named by start-node too
KIND_TOOLS="bash coreutils grep sed mawk findutils procps hostname util-linux mount iproute2 iptables conntrack ethtool socat"
# kubeadm configures etcd and CoreDNS with options that the versions of conda-forge lack.
KIND_SYSTEM_PROGRAMS="etcd-$ETCD kube-apiserver kube-controller-manager kube-scheduler kube-proxy coredns-$COREDNS"
KIND_NODE_PROGRAMS="kubeadm kubelet kubectl"

build_kind() {
  local out=$IMAGES/on-demand/kind-node.tar key work tools system node
  key=$(hash_of "$HERE"/kind/* "$HERE/lib.sh" "$HERE/archive.py" "$DEV/manifests/storage-class.yaml" "$CACHE_KUBE")
  if ! is_current "$out" "$key"; then
    install_packages "$RUN_PACKAGES $BUILD_PACKAGES zstd:zstd"
    # shellcheck disable=SC2086
    build $KIND_SYSTEM_PROGRAMS $KIND_NODE_PROGRAMS
    say "building a node image for kind"
    work=$(mktemp -d)
    tools=$(layer "kind-tools-$key" kind_tools)
    system=$(layer "kind-system-$key" kind_system)
    # Every node reads it at its first start: compressed, that is quicker.
    zstd -q -T0 "$tools" -o "$work/tools.zst"
    zstd -q -T0 "$system" -o "$work/system.zst"
    write_image "$work/system.tar" "$KIND_SYSTEM_IMAGE" '{"Entrypoint": ["/usr/bin/coredns"]}' "$work/tools.zst" "$work/system.zst"
    node=$(layer "kind-node-$key" kind_node "$work/system.tar" "$(build_pause)")
    write_image "$out" "$KIND_IMAGE" '{"Entrypoint": ["/kind/start-node"], "Env": ["PATH=/usr/local/bin:/usr/bin:/usr/sbin"]}' "$tools" "$node"
    rm -rf "$work"
    mark_current "$out" "$key"
  fi
  echo "$out"
}

# A small Linux with the programs that kube-proxy and the kubelet call.
kind_tools() {
  local files
  skeleton nobody 65534 /
  # shellcheck disable=SC2086
  copy_packages $KIND_TOOLS
  ln -sf bash usr/bin/sh
  ln -sf mawk usr/bin/awk
  cp -r --parents /usr/lib/*/xtables .
  for program in iptables{,-save,-restore} ip6tables{,-save,-restore}; do ln -sf xtables-nft-multi "usr/sbin/$program"; done
  printf 'tcp 6 TCP\nudp 17 UDP\n' >etc/protocols
  mapfile -t files < <(find usr/bin usr/sbin usr/lib/*/xtables -type f)
  copy_libraries "${files[@]}"
}

# What the pods in kube-system run.
kind_system() {
  local program
  mkdir -p usr/bin usr/local/bin
  for program in $KIND_SYSTEM_PROGRAMS; do cp "$CACHE_KUBE/$program" "usr/bin/${program%-v[0-9]*}"; done
  # Where kubeadm's manifest of kube-proxy looks for it.
  ln -s ../../bin/kube-proxy usr/local/bin/
}

# kind_node IMAGE.tar...: what only a node has: containerd, the kubelet, network plugins, the files that kind looks for, the images of kube-system.
kind_node() {
  local program files
  mkdir -p usr/bin usr/sbin opt/cni etc/cni/net.d etc/containerd etc/kubernetes/manifests var/lib var/log kind/manifests kind/images
  copy_packages containerd runc
  mapfile -t files < <(find usr/bin usr/sbin -type f)
  copy_libraries "${files[@]}"
  for program in $KIND_NODE_PROGRAMS; do cp "$CACHE_KUBE/$program" usr/bin/; done
  cp -r /usr/lib/cni opt/cni/bin
  cp "$@" kind/images/
  printf %s "$KUBERNETES" >kind/version
  install "$HERE/kind/start-node" kind/
  cp "$HERE/kind/containerd.toml" etc/containerd/config.toml
  cp "$HERE/kind/default-cni.yaml" kind/manifests/
  # dev/kind/cluster makes the volumes.
  cp "$DEV/manifests/storage-class.yaml" kind/manifests/default-storage.yaml
}
