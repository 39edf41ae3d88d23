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
  plan:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      checks: ${{ steps.list.outputs.checks }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - id: list
        env:
          WEEKLY: ${{ github.event_name == 'schedule' || github.event_name == 'workflow_dispatch' }}
        # A job that needs the step "build" runs it by itself.
        run: |
          checks=$(.ci/check --list | grep -vx build)
          [ "$WEEKLY" = false ] || checks+=$'\nfull'
          echo "checks=$(jq -cnR '[inputs]' <<<"$checks")" >>"$GITHUB_OUTPUT"

  linux:
    name: ${{ matrix.check }}
    needs: plan
    strategy:
      fail-fast: false
      matrix:
        check: ${{ fromJSON(needs.plan.outputs.checks) }}
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ matrix.check == 'full' && 240 || 60 }}
    container:
      image: debian:12
      # Tests create namespaces, and wait for orphaned processes to be reaped.
      options: --privileged --init --shm-size=1g
    env:
      CHECK: ${{ matrix.check }}
      LANG: C.UTF-8
    steps:
      - run: apt-get update -q && apt-get install -qy bzip2 ca-certificates curl git unzip xz-utils
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # The last release comes from the history.
          persist-credentials: false
      - run: git config --system --add safe.directory '*'
      - uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - if: matrix.check != 'full'
        run: .ci/run "$CHECK"
      - if: matrix.check == 'full'
        run: .ci/provision --full && .ci/full
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: logs-${{ strategy.job-index }}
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
          java-version: 25
      - run: ./mvnw -B -Dfast -Dlibrary install
