name: Toolchain
description: Installs GCC 16 and Node.js 26, which Debian 12 lacks, and micromamba.
runs:
  using: composite
  steps:
    - uses: mamba-org/setup-micromamba@v3
    - uses: actions/setup-node@v7
      with:
        node-version: 26
    - run: .ci/install-gcc.sh
      shell: sh
