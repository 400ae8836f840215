# Publishes a release for each version tag, such as v0.2.0, with the single-file page, the player, the npm package
# and the CLI.
name: Release
on:
  push:
    tags: ["v[0-9]*"]
permissions:
  contents: read
jobs:
  checks:
    uses: ./.github/workflows/checks.yml

  web:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v7
      - name: Check that the tag matches the version
        run: |
          version="${GITHUB_REF_NAME#v}"
          if ! grep -qF "\"version\": \"$version\"" package.json || ! grep -qxF "version = \"$version\"" Cargo.toml; then
            echo "::error::package.json and Cargo.toml must both have version $version"
            exit 1
          fi
      - uses: ./.github/actions/toolchains
        with:
          cache: all-engines
      - name: Name the repository in the package
        run: npm pkg set repository.type=git "repository.url=git+$GITHUB_SERVER_URL/$GITHUB_REPOSITORY.git"
      - run: npm run package
      - run: npm run site -- --one-file --out target
      - run: npm run site -- --player --out target
      - uses: actions/upload-artifact@v7
        with:
          name: web
          if-no-files-found: error
          path: |
            target/consensus-playground-*.tgz
            target/consensus-playground.html
            target/consensus-player.zip

  cli:
    strategy:
      fail-fast: false
      matrix:
        include:
          # musl is linked statically. With glibc, the CLI would need a version as new as the runner's.
          - { os: ubuntu-24.04, target: x86_64-unknown-linux-musl }
          - { os: ubuntu-24.04-arm, target: aarch64-unknown-linux-musl }
          - { os: macos-26, target: aarch64-apple-darwin }
          - { os: macos-26, target: x86_64-apple-darwin }
          # The C runtime is linked statically, because a clean Windows doesn't have the Visual C++ one.
          - { os: windows-2025, target: x86_64-pc-windows-msvc, suffix: .exe, flags: -C target-feature=+crt-static }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 90
    defaults:
      run:
        shell: bash
    env:
      TRIPLE: ${{ matrix.target }}
      BINARY: consensus${{ matrix.suffix }}
      CARGO_TERM_COLOR: never
      NO_COLOR: "1"
    steps:
      - uses: actions/checkout@v7
      - if: runner.os != 'Linux' # the `checks` job tests Linux
        uses: ./.github/actions/build-and-test
      - run: rustup toolchain install --no-self-update
      - run: rustup target add "$TRIPLE"
      - run: cargo build --locked --release --package cli --target "$TRIPLE"
        env:
          RUSTFLAGS: ${{ matrix.flags }}
      - name: Check that the CLI runs on Alpine and on an old glibc
        if: runner.os == 'Linux'
        run: |
          for image in alpine:3 debian:10-slim; do
            docker run --rm --volume "$PWD:/repository" --workdir /repository "$image" \
              "target/$TRIPLE/release/$BINARY" verify www/content/starts/raft.scenario
          done
      - run: tar -czf "consensus-$TRIPLE.tar.gz" LICENSE-APACHE LICENSE-MIT -C "target/$TRIPLE/release" "$BINARY"
      - uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.target }}
          if-no-files-found: error
          path: consensus-*.tar.gz

  # A `cli` job that fails uploads nothing, so the release only lacks that binary. Rerunning the job adds it.
  release:
    needs: [checks, web, cli]
    if: ${{ !cancelled() && needs.checks.result == 'success' && needs.web.result == 'success' }}
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          path: assets
          merge-multiple: true
      - run: |
          if gh release view "$GITHUB_REF_NAME" >/dev/null 2>&1; then
            gh release upload "$GITHUB_REF_NAME" assets/* --clobber
          else
            gh release create "$GITHUB_REF_NAME" assets/* --verify-tag --generate-notes
          fi
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
