#!/usr/bin/env bash
# Expected: Cluster API's exported function that converts a v1beta1 Cluster to v1beta2 turns
# status.controlPlaneReady and status.infrastructureReady into their successors in
# status.initialization. The function for the other direction does convert them.
#
# Actual: it returns no error and leaves status.initialization empty, so a ready cluster looks
# as if it had never been provisioned.
#
# Seen in sigs.k8s.io/cluster-api/api v1.14.2. Needs Go 1.27.
set -euo pipefail

dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
cd "$dir"

cat >main.go <<'GO'
package main

import (
	"fmt"

	"sigs.k8s.io/cluster-api/api/core/v1beta1"
	"sigs.k8s.io/cluster-api/api/core/v1beta2"
)

func main() {
	old, current := &v1beta1.Cluster{}, &v1beta2.Cluster{}
	old.Status.ControlPlaneReady, old.Status.InfrastructureReady = true, true
	err := v1beta1.Convert_v1beta1_Cluster_To_v1beta2_Cluster(old, current, nil)
	status := &current.Status.Initialization
	fmt.Println("to v1beta2:", status.ControlPlaneInitialized, status.InfrastructureProvisioned, "error:", err)

	old, status.ControlPlaneInitialized, status.InfrastructureProvisioned = &v1beta1.Cluster{}, new(true), new(true)
	err = v1beta1.Convert_v1beta2_Cluster_To_v1beta1_Cluster(current, old, nil)
	fmt.Println("to v1beta1:", old.Status.ControlPlaneReady, old.Status.InfrastructureReady, "error:", err)
}
GO
export GOWORK=off
{ go mod init example.com/finding && go get sigs.k8s.io/cluster-api/api/core/v1beta1@v1.14.2; } >log 2>&1 || { cat log >&2; exit 1; }
go run . | tee seen
diff seen - <<'SEEN'
to v1beta2: <nil> <nil> error: <nil>
to v1beta1: true true error: <nil>
SEEN
echo "As described: only the conversion to v1beta1 keeps the two fields."
