# Reports whether the project builds and passes its tests on Windows and macOS. The site is built on Linux, so it doesn't
# wait for this workflow.
name: Other systems
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
env:
  CARGO_TERM_COLOR: never
  NO_COLOR: "1"
  FOLDER: Café projects
jobs:
  other-systems:
    name: build and test on ${{ matrix.os }}
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        os: [windows-2025, macos-26]
    steps:
      - uses: actions/checkout@v7
      # Spaces and non-ASCII letters in a path can break scripts, so the build uses a second checkout that has both. The
      # first one provides the local actions, which refer to each other by fixed paths.
      - uses: actions/checkout@v7
        with:
          path: ${{ env.FOLDER }}
      - uses: ./.github/actions/build-and-test
        with:
          folder: ${{ env.FOLDER }}
