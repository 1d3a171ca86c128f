# Publishes a release when a tag such as v0.1.0 is pushed: an image for two processors, the Helm charts, the plugin for each system, and the files of dev/release.
# This workflow needs GitHub and has never run: try it in a fork before the first release.
name: Release

on:
  push:
    tags: ["v*"]

permissions: {}

# Naming the shell turns on pipefail.
defaults:
  run:
    shell: bash

env:
  TAG: ${{ github.ref_name }}

jobs:
  versions:
    runs-on: ubuntu-24.04
    permissions:
      contents: read
    outputs:
      image: ${{ steps.name.outputs.image }}
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
      - run: dev/release --check "$TAG"
      # The name of an owner can have capital letters, and that of an image cannot.
      - name: Name the image
        id: name
        run: echo "image=ghcr.io/$GITHUB_REPOSITORY" | tr '[:upper:]' '[:lower:]' >>"$GITHUB_OUTPUT"

  test:
    needs: versions
    permissions:
      contents: read
    uses: ./.github/workflows/test.yml

  # The tag can be newer than the last night, so all end-to-end tests run again.
  nightly:
    needs: versions
    permissions:
      contents: read
    uses: ./.github/workflows/nightly.yml

  verify:
    needs: versions
    permissions:
      contents: read
    uses: ./.github/workflows/verify.yml

  # Each image is built on its own processor, because the build runs the operator once for its class cache.
  image:
    needs: [versions, test, nightly, verify]
    strategy:
      matrix:
        include:
          - {arch: amd64, runner: ubuntu-24.04}
          - {arch: arm64, runner: ubuntu-24.04-arm}
    runs-on: ${{ matrix.runner }}
    permissions:
      contents: read
      packages: write
    env:
      IMAGE: ${{ needs.versions.outputs.image }}:${{ github.ref_name }}-${{ matrix.arch }}
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 25
      - run: docker build --build-arg COMMIT="$(dev/commit)" --provenance=false --tag "$IMAGE" .
      - run: dev/images/operator/check "$IMAGE"
      - uses: docker/login-action@c94ce9fb468520275223c153574b00df6fe4bcc9 # v3.7.0
        with:
          registry: ghcr.io
          username: ${{ github.actor }}
          password: ${{ github.token }}
      - run: docker push "$IMAGE"

  jar:
    needs: versions
    runs-on: ubuntu-24.04
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 25
      - run: make jar
      - uses: actions/upload-artifact@ea165f8d65b6e75b540449e92b4886f43607fa02 # v4.6.2
        with:
          name: jar
          path: target/shardwright-*-runner.jar

  # A Java runtime is linked on its own system. The job release packs the plugin for its system itself.
  plugin:
    needs: jar
    strategy:
      matrix:
        runner: [ubuntu-24.04-arm, macos-15, macos-15-intel]
    runs-on: ${{ matrix.runner }}
    permissions:
      actions: read
      contents: read
    env:
      GH_TOKEN: ${{ github.token }}
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 25
      - run: gh run download "$GITHUB_RUN_ID" --name jar --dir target
      - run: deploy/plugin/build target/shardwright-*-runner.jar
      - name: Start the plugin
        run: target/plugin/kubectl-shardwright preview --offline samples/quickstart.yaml
      - uses: actions/upload-artifact@ea165f8d65b6e75b540449e92b4886f43607fa02 # v4.6.2
        with:
          name: plugin-${{ matrix.runner }}
          path: target/archives/*.tar.gz

  release:
    needs: [versions, image, plugin]
    runs-on: ubuntu-24.04
    permissions:
      actions: read
      contents: write
      packages: write
      id-token: write
      attestations: write
    env:
      IMAGE: ${{ needs.versions.outputs.image }}
      GH_TOKEN: ${{ github.token }}
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 25
      - name: Fetch the plugin for the other systems
        run: |
          gh run download "$GITHUB_RUN_ID" --pattern 'plugin-*' --dir target/downloads
          mkdir -p target/archives
          mv target/downloads/*/*.tar.gz target/archives
      - run: dev/release "$TAG"
      - uses: docker/login-action@c94ce9fb468520275223c153574b00df6fe4bcc9 # v3.7.0
        with:
          registry: ghcr.io
          username: ${{ github.actor }}
          password: ${{ github.token }}
      - uses: sigstore/cosign-installer@7e8b541eb2e61bf99390e1afd4be13a184e9ebc5 # v3.10.1

      - name: Publish the image for both processors
        id: image
        run: |
          docker buildx imagetools create --tag "$IMAGE:${TAG#v}" "$IMAGE:$TAG-amd64" "$IMAGE:$TAG-arm64"
          digest=$(docker buildx imagetools inspect "$IMAGE:${TAG#v}" --format '{{json .Manifest.Digest}}' | tr -d '"')
          echo "digest=$digest" >>"$GITHUB_OUTPUT"

      - name: Publish the charts
        id: charts
        run: |
          for chart in shardwright shardwright-cluster; do
            helm push "target/release/$chart-${TAG#v}.tgz" "oci://${IMAGE%/*}/charts" 2>&1 | tee push.log
            digest=$(sed -n 's/^Digest: //p' push.log)
            echo "$chart=${digest:?helm push printed no digest}" >>"$GITHUB_OUTPUT"
          done

      # Keyless: the signatures name this workflow. To verify them: docs/helm.md#verify-a-release
      - name: Sign the image, the charts and the checksums
        env:
          IMAGE_DIGEST: ${{ steps.image.outputs.digest }}
          CHART_DIGEST: ${{ steps.charts.outputs.shardwright }}
          CLUSTER_CHART_DIGEST: ${{ steps.charts.outputs.shardwright-cluster }}
        run: |
          cosign sign --yes --recursive "$IMAGE@$IMAGE_DIGEST"
          cosign sign --yes "${IMAGE%/*}/charts/shardwright@$CHART_DIGEST"
          cosign sign --yes "${IMAGE%/*}/charts/shardwright-cluster@$CLUSTER_CHART_DIGEST"
          cosign attest --yes --type cyclonedx --predicate target/release/shardwright.cdx.json "$IMAGE@$IMAGE_DIGEST"
          cosign sign-blob --yes --bundle target/release/checksums.txt.sigstore.json target/release/checksums.txt

      - name: Provenance of the image
        uses: actions/attest-build-provenance@96278af6caaf10aea03fd8d33a09a777ca52d62f # v3.2.0
        with:
          subject-name: ${{ env.IMAGE }}
          subject-digest: ${{ steps.image.outputs.digest }}
          push-to-registry: true
      - name: Provenance of the files
        uses: actions/attest-build-provenance@96278af6caaf10aea03fd8d33a09a777ca52d62f # v3.2.0
        with:
          subject-checksums: target/release/checksums.txt

      - run: gh release create "$TAG" --verify-tag --generate-notes target/release/*
