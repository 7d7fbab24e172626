#!/bin/sh
# A fault at every write of every operation, judged by the audit logs. docs/internals/chaos.md explains the variables.
set -eu
"$GO" build -ldflags "-s -w" -o bin/chaos ./e2e/chaos/cmd
bin/chaos ${FULL:+-full} ${PART:+-part "$PART"} ${POINT:+-point "$POINT"} ${FAULTS:+-faults "$FAULTS"} ${LANES:+-lanes "$LANES"}
