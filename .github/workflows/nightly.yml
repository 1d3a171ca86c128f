# Runs all end-to-end tests on the official images, every night and before each release, with one job for each package.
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
