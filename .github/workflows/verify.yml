# Runs make verify on three machines. A release requires it.
# This workflow needs GitHub and has never run.
name: Verify

on:
  workflow_call:
  workflow_dispatch:

permissions:
  contents: read

# Naming the shell turns on pipefail.
defaults:
  run:
    shell: bash

jobs:
  shard:
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3]
    runs-on: ubuntu-24.04
    timeout-minutes: 350
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with:
          fetch-depth: 0 # OperatorUpgradeTest builds the last release
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 25
      - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
        with:
          init-shell: none
      # The nodes see this disk, and need 20 % of it free.
      - name: Prepare the runner
        run: |
          sudo rm -rf /usr/share/dotnet /usr/share/swift /usr/local/.ghcup /usr/local/lib/android /opt/hostedtoolcache/CodeQL
          sudo sysctl fs.inotify.max_user_instances=512 fs.inotify.max_user_watches=524288
      - name: Verify
        env:
          SHARD: ${{ matrix.shard }}/${{ strategy.job-total }}
        run: sudo --preserve-env=JAVA_HOME env "PATH=$PATH" make verify "SHARD=$SHARD" RESULTS=target/verify
      - uses: actions/upload-artifact@ea165f8d65b6e75b540449e92b4886f43607fa02 # v4.6.2
        if: always()
        with:
          name: results-of-verify-${{ matrix.shard }}
          path: target/verify
