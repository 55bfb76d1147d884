name: Release

# A tag v1.2.3 builds binaries and wheels for every platform, and publishes them on GitHub with checksums and a bill
# of materials. Without a tag everything is built, nothing published. Attestations and PyPI need set-up, so each runs
# only if its repository variable is `true`: see CONTRIBUTING.md.
on:
  push:
    tags: ['v*']
  workflow_dispatch:

permissions: {}

concurrency:
  group: release-${{ github.ref }}
  cancel-in-progress: false

env:
  CARGO_TERM_COLOR: always

jobs:
  version:
    name: The tag is the version of Cargo.toml
    runs-on: ubuntu-24.04
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@9c091bb21b7c1c1d1991bb908d89e4e9dddfe3e0 # v7.0.0
        with:
          persist-credentials: false
      - name: Compare
        if: github.ref_type == 'tag'
        env:
          TAG: ${{ github.ref_name }}
        run: |
          version=$(cargo metadata --no-deps --format-version 1 | jq -r '.packages[0].version')
          if [ "v$version" != "$TAG" ]; then
            echo "::error::the tag is $TAG and Cargo.toml says $version"
            exit 1
          fi

  build:
    name: ${{ matrix.target }}
    needs: version
    runs-on: ${{ matrix.runner }}
    permissions:
      contents: read
    strategy:
      fail-fast: false
      matrix:
        include:
          - { target: x86_64-unknown-linux-gnu, runner: ubuntu-24.04 }
          - { target: aarch64-unknown-linux-gnu, runner: ubuntu-24.04-arm }
          - { target: x86_64-unknown-linux-musl, runner: ubuntu-24.04 }
          - { target: aarch64-unknown-linux-musl, runner: ubuntu-24.04-arm }
          - { target: x86_64-apple-darwin, runner: macos-15 }
          - { target: aarch64-apple-darwin, runner: macos-15 }
          - { target: x86_64-pc-windows-msvc, runner: windows-2025 }
          - { target: aarch64-pc-windows-msvc, runner: windows-2025 }
    defaults:
      run:
        shell: bash
    env:
      TARGET: ${{ matrix.target }}
    steps:
      - uses: actions/checkout@9c091bb21b7c1c1d1991bb908d89e4e9dddfe3e0 # v7.0.0
        with:
          persist-credentials: false
      - name: Build the wheel and the archive
        run: .ci/build-release "$TARGET" files
      # These two targets are built on another processor.
      - name: Run the archive's binary
        if: matrix.target != 'x86_64-apple-darwin' && matrix.target != 'aarch64-pc-windows-msvc'
        run: |
          case $TARGET in
            *-windows-*) python3 -m zipfile -e "files/ackward-$TARGET.zip" . ;;
            *) tar -xzf "files/ackward-$TARGET.tar.gz" ;;
          esac
          # The copy is outside git, whose list of tracked files can hide a fault in the directory search.
          ackward=$PWD/ackward-$TARGET/ackward
          cp -R fixtures/platform/offers "$RUNNER_TEMP/offers"
          cd "$RUNNER_TEMP"
          "$ackward" check offers --format concise --fail-on never --output findings.txt
          grep 'application-prod.yml:4:7: warning.idempotence-silently-off' findings.txt
      - uses: actions/upload-artifact@043fb46d1a93c77aae656e7c1c64a875d1fc6a0a # v7.0.1
        with:
          name: package-${{ matrix.target }}
          path: files/ackward-${{ matrix.target }}.*
          if-no-files-found: error
      - uses: actions/upload-artifact@043fb46d1a93c77aae656e7c1c64a875d1fc6a0a # v7.0.1
        with:
          name: wheel-${{ matrix.target }}
          path: files/*.whl
          if-no-files-found: error

  source:
    name: Source, the install script and the bill of materials
    needs: version
    runs-on: ubuntu-24.04
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@9c091bb21b7c1c1d1991bb908d89e4e9dddfe3e0 # v7.0.0
        with:
          persist-credentials: false
      - run: pipx run --spec maturin==1.16.0 maturin sdist --out wheels
      - name: CycloneDX of everything that is compiled in
        run: |
          cargo install --locked cargo-cyclonedx@0.5.9
          cargo cyclonedx --format json --spec-version 1.5
          mkdir -p packages
          cp ackward.cdx.json install.sh packages/
      - uses: actions/upload-artifact@043fb46d1a93c77aae656e7c1c64a875d1fc6a0a # v7.0.1
        with:
          name: package-sbom
          path: packages/*
          if-no-files-found: error
      - uses: actions/upload-artifact@043fb46d1a93c77aae656e7c1c64a875d1fc6a0a # v7.0.1
        with:
          name: wheel-source
          path: wheels/*
          if-no-files-found: error

  github:
    name: Publish on GitHub
    # A target that fails to build is left out, unless it is x86-64 Linux with glibc. The workflow still fails, so that it is noticed.
    if: github.ref_type == 'tag' && !cancelled() && needs.source.result == 'success'
    needs: [build, source]
    runs-on: ubuntu-24.04
    environment: release
    permissions:
      contents: write # the release and its files
      id-token: write # the signature of the statement
      attestations: write # the statement of where it was built
    steps:
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          pattern: '{package,wheel}-*'
          path: files
          merge-multiple: true
      - name: Require the archive for x86-64 Linux
        run: ls files/ackward-x86_64-unknown-linux-gnu.tar.gz
      - name: Checksums
        run: cd files && sha256sum -- * > SHA256SUMS && cat SHA256SUMS
      - uses: actions/attest@59d89421af93a897026c735860bf21b6eb4f7b26 # v4.1.0
        if: vars.RELEASE_ATTESTATIONS == 'true'
        with:
          subject-path: files/*
      - name: Release
        env:
          GH_TOKEN: ${{ github.token }}
          REPOSITORY: ${{ github.repository }}
          TAG: ${{ github.ref_name }}
        run: gh release create "$TAG" --repo "$REPOSITORY" --verify-tag --title "$TAG" --notes "See CHANGELOG.md" files/*

  # An upload to PyPI cannot be repeated, so it comes last.
  pypi:
    name: Publish on PyPI
    if: needs.github.result == 'success' && !cancelled() && vars.RELEASE_PYPI == 'true'
    needs: github
    runs-on: ubuntu-24.04
    environment: pypi
    permissions:
      id-token: write # trusted publishing: no token is kept anywhere
    steps:
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          pattern: wheel-*
          path: wheels
          merge-multiple: true
      - run: pipx run --spec uv==0.9.5 uv publish --trusted-publishing always wheels/*
