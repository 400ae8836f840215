name: Set up the toolchains
description: Installs Node and the pinned Rust toolchain, and restores the cached packages and compiled dependencies.
inputs:
  cache:
    description: The cache's name. Jobs that compile the same things can share one.
    required: true
  folder:
    description: The folder that contains the clone.
    default: .
runs:
  using: composite
  steps:
    - uses: actions/setup-node@v7
      with:
        node-version: 26
        check-latest: true # the runner may have an earlier 26.x than package.json requires
        cache: npm
    # This installs what rust-toolchain.toml names. It comes first because the cache key includes the compiler's version.
    - run: rustup toolchain install --no-self-update
      shell: bash
    - uses: Swatinem/rust-cache@6323deb102c322ba6fcbdcafc7e3dddab59af2b6 # v2.9.2
      with:
        workspaces: ${{ inputs.folder }}
        shared-key: ${{ inputs.cache }}
        save-if: ${{ github.ref == 'refs/heads/main' }} # other branches and tags can read main's caches
