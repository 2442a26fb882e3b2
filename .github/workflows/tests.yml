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
    name: Both tiers, with PostgreSQL
    runs-on: ubuntu-latest
    timeout-minutes: 90
    env:
      DEBIAN_FRONTEND: noninteractive
    container:
      image: python:3.11-bookworm # .ci/run installs Debian's packages, as root
      options: --init --shm-size 2g # reaps the processes that tests kill; room for Chromium
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 22
      - uses: mamba-org/setup-micromamba@v2
      # Not a service container: the tests expect the server at 127.0.0.1, without a password.
      - name: Start PostgreSQL
        run: |
          apt-get update -qq
          apt-get install -y -qq --no-install-recommends postgresql
          sed -i '/^host/s/scram-sha-256$/trust/' /etc/postgresql/*/main/pg_hba.conf
          service postgresql restart
      - run: .ci/run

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
          python-version: "3.12"
      # The commands of docs/windows.md, one a step: PowerShell goes on after a failed program.
      - run: python -m venv $env:PROGRAM
      - run: '& "$env:PROGRAM\Scripts\python" -m pip install --require-hashes -r requirements.lock'
      - run: '& "$env:PROGRAM\Scripts\python" -m pip install --no-deps --force-reinstall .'
      - run: '& "$env:PROGRAM\Scripts\python" -m tests.windows "$env:PROGRAM\Scripts\thidua.exe"'
