# Runs all end-to-end tests on the official images, every night and before each release, with one job for each package.
# It also scans the image. A pull request does not, because a new advisory would fail changes that have nothing to do with it.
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
