# Programs from conda-forge.
# shellcheck shell=bash

# conda_programs NAME=VERSION...: puts the programs of these packages into the current folder.
conda_programs() {
  command -v micromamba >/dev/null ||
    refused "$* from conda-forge" "Install micromamba, or use a network that reaches the official download sites."
  logged "downloading $*" conda_unpack "$@"
}

# Takes no dependencies: the programs need only the libraries of the system.
conda_unpack() {
  # A temporary root, so that micromamba leaves no packages and no list of environments in the home directory.
  local root=$PWD/.conda
  MAMBA_REGISTER_ENVS=false micromamba create --yes --root-prefix "$root" --prefix "$root/environment" \
    --override-channels --channel conda-forge --no-deps "$@" ||
    refused "$* from conda-forge" "Check the network and micromamba's configuration. If this version is gone, choose another in dev/versions."
  mv "$root"/environment/bin/* .
  rm -rf "$root"
}
