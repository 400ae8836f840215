name: Build and test
description: Builds a default clone on Windows or macOS, and runs the everyday tests that don't need a browser.
inputs:
  folder:
    description: The folder that contains the clone.
    default: .
runs:
  using: composite
  steps:
    - uses: ./.github/actions/toolchains
      with:
        cache: all-engines
        folder: ${{ inputs.folder }}
    - run: |
        npm run build
        npm test -- types lint unit rust
      shell: bash
      working-directory: ${{ inputs.folder }}
    # Like `npm start`, these two builds replace some of the page's modules, which depends on how paths are spelled.
    - run: |
        npm run site -- --one-file --out target
        npm run package
        node target/npm-package/bin/cli.js verify www/content/starts/raft.scenario
      shell: bash
      working-directory: ${{ inputs.folder }}
