#!/bin/sh
# Prints the digest of the names and contents of the files in e2e/software. "make test-software"
# stores it in passed.sha256 when the tests pass, and CI runs them only if it differs.
set -eu
cd "$(dirname "$0")/../e2e/software"
find . -type f ! -path ./passed.sha256 ! -name '.*' -print0 | LC_ALL=C sort -z | xargs -0 sha256sum | sha256sum | cut -d' ' -f1
