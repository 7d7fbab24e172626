# The same targets as .ci/run, side by side.
name: CI

on:
  pull_request:
  push:
    branches: [main]

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  make:
    name: make ${{ matrix.target }}
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        target: [test, check, lint, test-e2e, test-real]
    steps:
      - uses: actions/checkout@v5
        with:
          # The ceilings and the table of suites refer to earlier commits.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-go@v6
        with:
          go-version-file: go.mod
          cache: false
      - uses: actions/cache@v4
        with:
          path: |
            ~/go/pkg/mod
            ~/.cache/go-build
            ~/.cache/refloat
          key: ${{ matrix.target }}-${{ hashFiles('**/go.sum') }}
          restore-keys: ${{ matrix.target }}-
      - if: matrix.target != 'test-real'
        run: make ${{ matrix.target }}
      - if: matrix.target == 'test-real'
        uses: mamba-org/setup-micromamba@v2
      - if: matrix.target == 'test-real'
        uses: actions/setup-node@v6
        with:
          node-version-file: fleet/ui/browser/package.json
      # Some suites run containers, so they need root.
      - if: matrix.target == 'test-real'
        name: Run the real suite that is furthest behind
        run: |
          suite=$(go run ./hack/suites next)
          [ -n "$suite" ] || exit 0
          trap 'sudo chown -R "$USER" ~/go ~/.cache' EXIT
          sudo --preserve-env env "PATH=$PATH" make test-real SUITE="$suite"
