# The checks that `make check-all` leaves out: real servers, fuzzers and installation (docs/internals/hacking.md).
name: Weekly

on:
  schedule:
    - cron: "43 2 * * 0"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  check:
    strategy:
      fail-fast: false
      matrix:
        targets:
          - compare stories PROFILE=redis-7.0
          - compare stories PROFILE=redis-8.6
          - compare stories PROFILE=valkey-9.1
          - compare-clients compare-addresses compare-applications
          - compare-transports compare-versions compare-drill compare-sizes compare-defects
          - broken-clusters THOROUGH=1
          - fuzz
          - soak
          - test-install test-desktop test-machines
    runs-on: ubuntu-latest
    container:
      image: debian:12 # its redis-server is the reference for Redis 7.0
      # Some comparisons put their servers into network namespaces.
      options: --init --privileged
    timeout-minutes: 180
    steps:
      - name: Install what the scripts need to start
        run: |
          apt-get update -q
          apt-get install -y -q --no-install-recommends bzip2 ca-certificates git make procps
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v7
      - uses: ./.github/actions/toolchain
      - run: .packaging/packages.sh test
      - run: make -k ${{ matrix.targets }}
      - name: Keep the input that a fuzzer has found
        if: failure() && matrix.targets == 'fuzz'
        uses: actions/upload-artifact@v7
        with:
          name: fuzz-findings
          path: |
            crash-*
            leak-*
            oom-*
            timeout-*
