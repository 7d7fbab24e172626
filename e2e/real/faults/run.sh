#!/bin/sh
# The part of the fault harness that is short enough for CI: the seeded bugs, a few points of each kind, and in the
# controller's simulated world every write and 500 new sequences each of mistakes and of days.
set -eu
[ -n "$RUN" ] || make --no-print-directory chaos-bugs
[ -n "$RUN" ] || sh hack/test.sh -timeout 30m -run '^Test(WhatPeopleDo|Mornings)$' ./recovery/controller -sequences 500
sh hack/test.sh -tags real -timeout 60m -run "${RUN:-^Test(EveryWrite|FewPoints)$}" ./recovery/controller ./e2e/chaos
