name: Build

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '17 3 * * 0'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  linux:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    container:
      image: debian:12
      # Tests create namespaces, and wait for orphaned processes to be reaped.
      options: --privileged --init --shm-size=1g
    env:
      FULL: ${{ github.event_name == 'schedule' || github.event_name == 'workflow_dispatch' }}
      LANG: C.UTF-8
    steps:
      - run: apt-get update -q && apt-get install -qy bzip2 ca-certificates curl git unzip xz-utils
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # The releases come from the history.
          persist-credentials: false
      - run: git config --system --add safe.directory '*'
      - uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: |
            25
            17
      - run: mkdir -p /usr/lib/jvm && ln -s "$JAVA_HOME_25_X64" /usr/lib/jvm/temurin-25
      - if: env.FULL != 'true'
        run: .ci/run
      - if: env.FULL == 'true'
        run: .ci/provision --full && .ci/full
      - if: env.FULL == 'true' && !cancelled()
        run: .ci/check lint-25
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: logs
          include-hidden-files: true
          path: |
            .ci/target/check/*.log
            .ci/target/full/*/*.log
            **/target/tests-*.log

  library:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-15, windows-2025]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
      - run: ./mvnw -B -Dfast -Dlibrary install
