#!/bin/sh
# An upgrade from the commit FROM while a run is under way. The default is the last release. Before the first one it
# is HEAD, which shows only that new programs take over a run.
set -eu
from=${FROM:-$(git describe --tags --abbrev=0 HEAD^ 2>/dev/null || echo HEAD)}
UPGRADE_FROM=$(mktemp -d)
export UPGRADE_FROM
trap 'rm -rf "$UPGRADE_FROM"' EXIT
git archive "$from" | tar -x -C "$UPGRADE_FROM"
sh hack/test.sh -tags e2e,real -timeout 45m -run '^TestUpgrade$' ./e2e/stories
