# One job of end-to-end tests on kind, with the official images. The workflows for pull requests and for the night use it.
# This workflow needs GitHub and has never run.
name: End to end

on:
  workflow_call:
    inputs:
      name:
        description: Names the reports of the job
        type: string
        required: true
      target:
        description: The target of make, e2e or e2e-full
        type: string
        required: true
      tests:
        description: Selects classes for e2e-full
        type: string
        default: ""

permissions:
  contents: read

# Naming the shell turns on pipefail.
defaults:
  run:
    shell: bash

jobs:
  # Needs the runner of a public repository: 4 processors and 16 GB of memory.
  run:
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    env:
      CLUSTER: kind
      # The tests then load no image under an official name, and fail if a node has one of our plugins.
      E2E_ELASTICSEARCH_IMAGE: official
      # The nodes of three test classes at a time do not fit into the memory.
      MAVEN_ARGS: -De2e.parallelism=2
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with:
          fetch-depth: 0 # OperatorUpgradeTest builds the last release
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 25
      # The image of MinIO is built from conda-forge.
      - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
        if: inputs.target == 'e2e-full'
        with:
          init-shell: none

      # Docker and each of the three workers store several versions of Elasticsearch.
      - name: Prepare the runner
        run: |
          sudo rm -rf /usr/share/dotnet /usr/share/swift /usr/local/.ghcup /usr/local/lib/android /opt/hostedtoolcache/CodeQL
          sudo sysctl fs.inotify.max_user_instances=512 fs.inotify.max_user_watches=524288
          df -h /

      # Without KIND_IMAGE, dev/kind/cluster builds all images itself if one pull fails. With it, a failed pull is an error.
      - name: Select the official image of kind
        run: |
          # shellcheck source=/dev/null
          . dev/versions
          echo "KIND_IMAGE=$KIND_NODE_IMAGE" >>"$GITHUB_ENV"

      # As root, because the tests of snapshots are skipped unless dev/images can build their S3 server and OpenSearch.
      - name: Run the tests
        env:
          TARGET: ${{ inputs.target }}
          TESTS: ${{ inputs.tests }}
        run: sudo --preserve-env=CLUSTER,E2E_ELASTICSEARCH_IMAGE,JAVA_HOME,KIND_IMAGE,MAVEN_ARGS env "PATH=$PATH" make "$TARGET" "TESTS=$TESTS"

      - name: Show the results, with the reason for each skipped test
        if: always()
        run: |
          sudo chown -R "$USER" target
          cat target/e2e/results.md >>"$GITHUB_STEP_SUMMARY"
      - uses: actions/upload-artifact@ea165f8d65b6e75b540449e92b4886f43607fa02 # v4.6.2
        if: failure()
        with:
          name: reports-of-end-to-end-tests-${{ inputs.name }}
          path: |
            target/surefire-reports
            target/e2e
            target/dev.log
