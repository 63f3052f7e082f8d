name: Release

# A tag `v1.2.3`, made by `.ci/release 1.2.3`, builds and publishes that version everywhere.
on:
  push:
    tags: ["v*.*.*"]

permissions: {}

concurrency:
  group: ${{ github.workflow }}
  cancel-in-progress: false

env:
  CARGO_TERM_COLOR: always
  # These make a run about 9% faster, but would slow down the build of a pre-commit hook.
  CARGO_PROFILE_RELEASE_CODEGEN_UNITS: "1"
  CARGO_PROFILE_RELEASE_LTO: fat
  CARGO_PROFILE_RELEASE_OPT_LEVEL: "3"
  TAG: ${{ github.ref_name }}

jobs:
  check:
    name: The tag is the version
    runs-on: ubuntu-latest
    timeout-minutes: 60
    permissions:
      contents: read # to check the code out
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: .ci/release --check "${TAG#v}"
      - run: .ci/run

  binary:
    name: ${{ matrix.target }}
    needs: check
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    strategy:
      matrix:
        include:
          - { os: ubuntu-24.04, target: x86_64-unknown-linux-musl }
          - { os: ubuntu-24.04-arm, target: aarch64-unknown-linux-musl }
          - { os: macos-15-intel, target: x86_64-apple-darwin }
          - { os: macos-15, target: aarch64-apple-darwin }
          - { os: windows-2025, target: x86_64-pc-windows-msvc }
          - { os: windows-11-arm, target: aarch64-pc-windows-msvc }
    permissions:
      contents: read # to check the code out
      id-token: write # to sign where the archive was built
      attestations: write # to publish that signature
    defaults:
      run:
        shell: bash
    env:
      TARGET: ${{ matrix.target }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Install Rust, which this runner comes without
        if: matrix.os == 'windows-11-arm'
        run: |
          curl --fail --silent --show-error --location --output "$RUNNER_TEMP/rustup-init.exe" https://win.rustup.rs/aarch64
          "$RUNNER_TEMP/rustup-init.exe" -y
          printf '%s\n' "$USERPROFILE\\.cargo\\bin" >>"$GITHUB_PATH"
      - name: Build, with the list of what it is made of inside
        run: |
          rustup target add "$TARGET"
          cargo install --locked cargo-auditable@0.7.1
          cargo auditable build --locked --release --target "$TARGET"
      - name: Pack
        run: packaging/archive "$TARGET" dist
      - uses: actions/attest-build-provenance@a2bbfa25375fe432b6a289bc6b6cd05ecd0c4c32 # v4.1.0
        with:
          subject-path: dist/*.tar.gz
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: binary-${{ matrix.target }}
          path: dist/*
          if-no-files-found: error

  wheel:
    name: Wheel for ${{ matrix.target }}
    needs: check
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    strategy:
      matrix:
        include:
          - { os: ubuntu-24.04, target: x86_64-unknown-linux-musl, manylinux: musllinux_1_2 }
          - { os: ubuntu-24.04-arm, target: aarch64-unknown-linux-musl, manylinux: musllinux_1_2 }
          - { os: ubuntu-24.04, target: x86_64-unknown-linux-gnu, manylinux: "2014" }
          - { os: ubuntu-24.04-arm, target: aarch64-unknown-linux-gnu, manylinux: "2014" }
          - { os: macos-15-intel, target: x86_64-apple-darwin, manylinux: auto }
          - { os: macos-15, target: aarch64-apple-darwin, manylinux: auto }
          - { os: windows-2025, target: x86_64-pc-windows-msvc, manylinux: auto }
          - { os: windows-11-arm, target: aarch64-pc-windows-msvc, manylinux: auto }
    permissions:
      contents: read # to check the code out
      id-token: write # to sign where the wheel was built
      attestations: write # to publish that signature
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: PyO3/maturin-action@e83996d129638aa358a18fbd1dfb82f0b0fb5d3b # v1.51.0
        with:
          target: ${{ matrix.target }}
          manylinux: ${{ matrix.manylinux }}
          working-directory: packaging/wheel
          args: --release --locked --out ../../dist
      - uses: actions/attest-build-provenance@a2bbfa25375fe432b6a289bc6b6cd05ecd0c4c32 # v4.1.0
        with:
          subject-path: dist/*.whl
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: wheel-${{ matrix.target }}
          path: dist/*.whl
          if-no-files-found: error

  github:
    name: GitHub release
    needs: [binary, wheel]
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: write # to publish the release, and to move the tag of its major version
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          pattern: binary-*
          path: dist
          merge-multiple: true
      - name: Publish
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          .ci/release --notes "${TAG#v}" >notes.md
          gh release create "$TAG" --verify-tag --title "$TAG" --notes-file notes.md dist/*
      - name: Move the tags that say `any 1` and `any 1.2`
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          for tag in "${TAG%%.*}" "${TAG%.*}"; do
            gh api "repos/$GITHUB_REPOSITORY/git/refs/tags/$tag" --method PATCH --field "sha=$GITHUB_SHA" --field force=true ||
              gh api "repos/$GITHUB_REPOSITORY/git/refs" --field "ref=refs/tags/$tag" --field "sha=$GITHUB_SHA"
          done

  crate:
    name: Crate
    needs: github
    runs-on: ubuntu-latest
    timeout-minutes: 30
    environment: release
    permissions:
      contents: read # to check the code out
      id-token: write # to be trusted by the registry without a token that lives long
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: rust-lang/crates-io-auth-action@c6f97d42243bad5fab37ca0427f495c86d5b1a18 # v1.0.5
        id: auth
      # Publishes every default member of the workspace, in order.
      - run: cargo publish --locked
        env:
          CARGO_REGISTRY_TOKEN: ${{ steps.auth.outputs.token }}

  pypi:
    name: Wheels
    needs: github
    runs-on: ubuntu-latest
    timeout-minutes: 15
    environment: release
    permissions:
      id-token: write # to be trusted by the index without a token that lives long
    steps:
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          pattern: wheel-*
          path: dist
          merge-multiple: true
      - run: pipx run uv==0.9.5 publish --trusted-publishing always dist/*

  npm:
    name: npm packages
    needs: github
    runs-on: ubuntu-latest
    timeout-minutes: 15
    environment: release
    permissions:
      contents: read # to check the code out
      id-token: write # to say where the packages were built
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          pattern: binary-*
          path: dist
          merge-multiple: true
      - run: packaging/npm/build dist npm
      - run: packaging/npm/publish npm

  image:
    name: Container image
    needs: github
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: read # to check the code out
      packages: write # to push the image
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          pattern: binary-*-linux-musl
          path: dist
          merge-multiple: true
      - name: Build for both architectures, and push
        env:
          GH_TOKEN: ${{ github.token }}
          IMAGE: ghcr.io/${{ github.repository }}
        run: |
          IMAGE=${IMAGE,,} # names of images have no capitals
          printf '%s' "$GH_TOKEN" | docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin
          packaging/image/context dist context
          docker buildx create --use
          docker buildx build --push --provenance=true --sbom=true --platform linux/amd64,linux/arm64 \
            --file packaging/image/Containerfile --build-arg "VERSION=${TAG#v}" --build-arg "REVISION=$GITHUB_SHA" \
            --tag "$IMAGE:${TAG#v}" --tag "$IMAGE:latest" context
