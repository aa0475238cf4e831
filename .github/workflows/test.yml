name: Test
on:
  pull_request:
  push:
    branches: [main]
  workflow_call:
permissions:
  contents: read
concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true
jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        target:
          - check
          - test-all PART=quick
          - test-all PART=client
          - test-all PART=packages
          - test-all PART=server
          - test-all PART=operations
          - test-all PART=network
          - test-all PART=bots
          - test-all PART=media
          - test-all PART=browser
          - test-all PART=packaging
          - test-all PART=race
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    # The tests install Debian's packages, and create network namespaces and containers.
    container:
      image: node:26-bookworm
      options: --privileged --init --tmpfs /dev/shm:exec,size=6g
    steps:
      - uses: actions/checkout@9c091bb21b7c1c1d1991bb908d89e4e9dddfe3e0 # v7.0.0
        with:
          fetch-depth: 0 # the upgrade tests build the previous release
          persist-credentials: false
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
        with: {go-version: "1.27", check-latest: true}
      - name: Let root use the runner's checkout
        run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - run: make ${{ matrix.target }}

  macos:
    runs-on: macos-15
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@9c091bb21b7c1c1d1991bb908d89e4e9dddfe3e0 # v7.0.0
        with: {persist-credentials: false}
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
        with: {go-version: "1.27", check-latest: true}
      - run: brew install postgresql@17
      - name: Add the second loopback address, without which a test of the cluster skips
        run: sudo ifconfig lo0 alias 127.0.0.2 up
      - run: make test
