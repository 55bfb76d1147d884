name: Proof

# The whole comparison with the real clients: every release, constructed on a JVM. Too long for each push.
on:
  schedule:
    - cron: '17 3 * * 1'
  workflow_dispatch:

permissions: {}

concurrency:
  group: proof
  cancel-in-progress: false

jobs:
  full:
    name: The harnesses for ${{ matrix.part }}
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    permissions:
      contents: read
    strategy:
      fail-fast: false
      matrix:
        part: [cases, platforms, packaging, release, outputs, web, libraries, deployments, frameworks, brokers, builds, growth, fuzz]
    env:
      PART: ${{ matrix.part }}
    steps:
      - uses: actions/checkout@9c091bb21b7c1c1d1991bb908d89e4e9dddfe3e0 # v7.0.0
        with:
          persist-credentials: false
          fetch-depth: 0
      # Old releases of the Python clients, such as confluent-kafka 2.0.2, have no wheels for a later Python.
      - uses: actions/setup-python@5fda3b95a4ea91299a34e894583c3862153e4b97 # v7.0.0
        with:
          python-version: ${{ (matrix.part == 'libraries' || matrix.part == 'brokers') && '3.11' || '3.15' }}
      - run: .ci/pin-rust
      - name: Install micromamba
        run: |
          "$CONDA/bin/conda" create --yes --prefix "$RUNNER_TEMP/mamba" --override-channels --channel conda-forge micromamba
          sudo ln -s "$RUNNER_TEMP/mamba/bin/micromamba" /usr/local/bin/
      - run: JAVA_HOME=$JAVA_HOME_17_X64 PATH=$JAVA_HOME_17_X64/bin:$PATH .ci/full "$PART"

  tables:
    name: The key tables
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@9c091bb21b7c1c1d1991bb908d89e4e9dddfe3e0 # v7.0.0
        with:
          persist-credentials: false
      - name: The key tables are those of the releases
        run: JAVA_HOME=$JAVA_HOME_17_X64 tests/harness/run tables check

  mutants:
    name: The mutants
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    permissions:
      contents: read
    env:
      CARGO_TERM_COLOR: always
    steps:
      - uses: actions/checkout@9c091bb21b7c1c1d1991bb908d89e4e9dddfe3e0 # v7.0.0
        with:
          persist-credentials: false
      - uses: actions/setup-python@5fda3b95a4ea91299a34e894583c3862153e4b97 # v7.0.0
        with:
          python-version: '3.15'
      - name: Every small mistake is caught by what was recorded
        run: tests/harness/mutants/run

  comparison:
    name: A million pairs against the real clients
    runs-on: ubuntu-24.04
    timeout-minutes: 350
    permissions:
      contents: read
    env:
      CARGO_TERM_COLOR: always
    steps:
      - uses: actions/checkout@9c091bb21b7c1c1d1991bb908d89e4e9dddfe3e0 # v7.0.0
        with:
          persist-credentials: false
      - name: The library says what the releases do
        run: |
          export JAVA_HOME=$JAVA_HOME_17_X64
          cargo test --locked --test differential -- compare --seed "$GITHUB_RUN_NUMBER" --pairs 1000000
          cargo test --locked --test differential -- compare --framework all --seed "$GITHUB_RUN_NUMBER" --pairs 300000
          cargo test --locked --test differential -- properties --seed "$GITHUB_RUN_NUMBER" --inputs 1000000

  brokers:
    name: What real brokers do
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    permissions:
      contents: read
    env:
      CARGO_TERM_COLOR: always
    steps:
      - uses: actions/checkout@9c091bb21b7c1c1d1991bb908d89e4e9dddfe3e0 # v7.0.0
        with:
          persist-credentials: false
      - uses: actions/setup-python@5fda3b95a4ea91299a34e894583c3862153e4b97 # v7.0.0
        with:
          python-version: '3.11'
      - name: Every scenario, recorded anew
        run: JAVA_HOME=$JAVA_HOME_17_X64 PATH=$JAVA_HOME_17_X64/bin:$PATH tests/harness/brokers/run
      - name: Compare Quarkus applications with their recordings
        run: JAVA_HOME=$JAVA_HOME_17_X64 PATH=$JAVA_HOME_17_X64/bin:$PATH tests/harness/wiring/run quarkus
      - name: The library says what was recorded
        run: 'tests/harness/cargo-test --test integration brokers::'

  installation:
    name: Every route of the installation page
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@9c091bb21b7c1c1d1991bb908d89e4e9dddfe3e0 # v7.0.0
        with:
          persist-credentials: false
          fetch-depth: 0
      - uses: actions/setup-python@5fda3b95a4ea91299a34e894583c3862153e4b97 # v7.0.0
        with:
          python-version: '3.15'
      - run: tests/harness/hooks/install --build
