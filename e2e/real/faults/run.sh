#!/bin/sh
# The part of the fault harness that is short enough for CI: the seeded bugs, a few points of each kind, and in the
# controller's simulated world every write and 500 new sequences of mistakes.
set -eu
[ -n "$RUN" ] || make --no-print-directory chaos-bugs
[ -n "$RUN" ] || sh hack/test.sh -timeout 30m -run '^TestWhatPeopleDo$' ./recovery/controller -sequences 500
sh hack/test.sh -tags real -timeout 60m -run "${RUN:-^Test(EveryWrite|FewPoints)$}" ./recovery/controller ./e2e/chaos
