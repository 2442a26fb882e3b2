# This workflow has never run; it passes actionlint. Its Linux jobs are all tests, in parts.
name: Tests

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  linux:
    name: Tests (${{ matrix.part }})
    runs-on: ubuntu-latest
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        part: [quick, 1, 2, 3, 4, 5, 6]
    env:
      DEBIAN_FRONTEND: noninteractive
    container:
      image: python:3.14-bookworm # .ci/install installs Debian's packages, as root
      options: --init --shm-size 2g # reaps the processes that tests kill; room for Chromium
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      # Git refuses a checkout that root does not own, and the commit chooses the newcomers' seeds.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - if: matrix.part == 'quick'
        uses: actions/cache@v4
        with:
          path: .mypy_cache
          key: mypy-${{ hashFiles('tests/requirements.lock') }}-${{ github.sha }}
          restore-keys: mypy-${{ hashFiles('tests/requirements.lock') }}-
      - if: matrix.part != 'quick'
        uses: actions/setup-node@v5
        with:
          node-version: 26
      - if: matrix.part != 'quick'
        uses: mamba-org/setup-micromamba@v2
      # Not a service container: the tests expect the server at 127.0.0.1, without a password.
      - if: matrix.part != 'quick'
        name: Install PostgreSQL and the other programs of the slow tier
        run: |
          apt-get update -qq
          apt-get install -y -qq --no-install-recommends postgresql
          sed -i '/^host/s/scram-sha-256$/trust/' /etc/postgresql/*/main/pg_hba.conf
          service postgresql restart
          .ci/install
      - if: matrix.part == 'quick'
        run: make lint test GUARDS=1
      - if: matrix.part != 'quick'
        run: make test-slow SHARD=${{ matrix.part }}/6 GUARDS=1 DURATIONS=40
      - uses: actions/upload-artifact@v4
        with:
          name: guards-${{ matrix.part }}
          path: .guards
          include-hidden-files: true

  guards:
    name: Each guard is reached by a test
    needs: linux
    runs-on: ubuntu-latest
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v5
        with:
          pattern: guards-*
          path: .guards
          merge-multiple: true
      - uses: actions/setup-python@v6
        with:
          python-version-file: .python-version
      - run: python3 -m tests.guards check

  windows:
    name: From set-up to a restored backup on Windows
    runs-on: windows-latest
    timeout-minutes: 20
    env:
      PROGRAM: C:\Program Files\ThiDua
    defaults:
      run:
        shell: pwsh
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-python@v6
        with:
          python-version-file: .python-version
      # The commands of docs/windows.md, one a step: PowerShell goes on after a failed program.
      - run: python -m venv $env:PROGRAM
      - run: '& "$env:PROGRAM\Scripts\python" -m pip install --require-hashes -r requirements.lock'
      - run: '& "$env:PROGRAM\Scripts\python" -m pip install --no-deps --force-reinstall .'
      - run: '& "$env:PROGRAM\Scripts\python" -m tests.windows "$env:PROGRAM\Scripts\thidua.exe"'
