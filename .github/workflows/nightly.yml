# Runs all end-to-end tests on the official images, every night and before each release, with one job for each package.
# It also runs make test-full and the endurance test, and scans the image. A pull request does not scan, because a new advisory would fail changes that have nothing to do with it.
# This workflow needs GitHub and has never run.
name: Nightly

on:
  schedule:
    - cron: "17 1 * * *"
  workflow_call:
  workflow_dispatch:

permissions:
  contents: read

# Naming the shell turns on pipefail.
defaults:
  run:
    shell: bash

jobs:
  packages:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
      - name: List the packages that have tests
        id: list
        run: |
          cd src/e2e/java/dev/shardwright/e2e
          names=$(printf '%s\n' */*Test.java | sed 's|\(.*\)/.*|"\1"|' | sort -u | paste -sd, -)
          echo "names=[$names]" >>"$GITHUB_OUTPUT"

  test-full:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: make test-full WITHOUT=simulation,server
      - run: make test-server

  # Fails if a library or a package of the image has a vulnerability of high severity that an update corrects.
  scan:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
      - run: docker build --tag shardwright:scan .
      - uses: anchore/scan-action@e1165082ffb1fe366ebaf02d8526e7c4989ea9d2 # v7.4.0
        with:
          image: shardwright:scan
          severity-cutoff: high
          only-fixed: true
          output-format: table
      # Some libraries leave no version in the jar, so the scan of the image does not see them.
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 25
      - run: dev/release
      - uses: anchore/scan-action@e1165082ffb1fe366ebaf02d8526e7c4989ea9d2 # v7.4.0
        with:
          sbom: target/release/shardwright.cdx.json
          severity-cutoff: high
          only-fixed: true
          output-format: table

  end-to-end:
    needs: packages
    strategy:
      fail-fast: false
      matrix:
        package: ${{ fromJSON(needs.packages.outputs.names) }}
    uses: ./.github/workflows/end-to-end.yml
    with:
      name: ${{ matrix.package }}
      target: e2e-full
      tests: "**/e2e/${{ matrix.package }}/*Test"

  # With the test images, and a new seed in each run.
  endurance:
    runs-on: ubuntu-24.04
    timeout-minutes: 150
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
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
      - run: sudo --preserve-env=JAVA_HOME env "PATH=$PATH" make endurance "SEED=$GITHUB_RUN_ID" MINUTES=60
      - uses: actions/upload-artifact@ea165f8d65b6e75b540449e92b4886f43607fa02 # v4.6.2
        if: always()
        with:
          name: results-of-endurance
          path: |
            target/endurance
            target/e2e
