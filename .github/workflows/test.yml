# Tests each pull request, and each release before it is published.
# This workflow needs GitHub and has never run. It is the only place where the tests use the official images.
name: Test

on:
  pull_request:
  workflow_call:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

# Naming the shell turns on pipefail.
defaults:
  run:
    shell: bash

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: make lint test
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: reports-of-tests
          path: |
            target/surefire-reports
            target/dev.log

  image:
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - run: docker build --tag shardwright:test .
      - run: dev/images/operator/check shardwright:test

  # Needs the runner of a public repository: 4 processors and 16 GB of memory.
  end-to-end:
    runs-on: ubuntu-24.04
    timeout-minutes: 150
    env:
      CLUSTER: kind
      # Otherwise, the tests on kind run a stand-in for Kibana.
      E2E_KIBANA_IMAGE: official
      # The nodes of four test classes at a time do not fit into the memory.
      MAVEN_ARGS: -De2e.parallelism=2
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25

      # Docker and each of the three workers store three versions of Elasticsearch.
      - name: Prepare the runner
        run: |
          sudo rm -rf /usr/share/dotnet /usr/share/swift /usr/local/.ghcup /usr/local/lib/android /opt/hostedtoolcache/CodeQL
          sudo sysctl fs.inotify.max_user_instances=512 fs.inotify.max_user_watches=524288
          df -h /

      # Without KIND_IMAGE, dev/kind/cluster builds all images itself if one pull fails. With it, a failed pull is an error.
      - name: Select the official images
        run: |
          # shellcheck source=/dev/null
          . dev/versions
          echo "KIND_IMAGE=kindest/node:$KUBERNETES" >>"$GITHUB_ENV"

      # As root, because the tests of snapshots are skipped unless dev/images can build their S3 server and OpenSearch.
      - name: make e2e
        run: sudo --preserve-env=CLUSTER,E2E_KIBANA_IMAGE,JAVA_HOME,KIND_IMAGE,MAVEN_ARGS env "PATH=$PATH" make e2e

      - name: Check that the images came from their registry
        run: |
          docker image ls --digests --format '{{.Repository}}:{{.Tag}} {{.Digest}}' | grep '/elasticsearch/elasticsearch:.* sha256:'

      - name: Make the reports readable
        if: failure()
        run: sudo chown -R "$USER" target
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: reports-of-end-to-end-tests
          path: |
            target/surefire-reports
            target/e2e
            target/dev.log
