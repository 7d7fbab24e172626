#!/usr/bin/env bash
# Expected: the parser behind "format: duration" of a CRD reads 1.5d as 36 hours, or returns an error. It reads 1.5h as
# 90 minutes, and 1d as 24 hours.
#
# Actual: it reads 1.5d as five days, without an error.
#
# Seen in k8s.io/kube-openapi v0.0.0-20260427204847-8949caaa1199. Needs Go 1.27.
set -euo pipefail

dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
cd "$dir"

cat >main.go <<'GO'
package main

import (
	"fmt"

	"k8s.io/kube-openapi/pkg/validation/strfmt"
)

func main() {
	for _, text := range []string{"1.5h", "1d", "1.5d"} {
		length, err := strfmt.ParseDuration(text)
		fmt.Println(text, length, err)
	}
}
GO
export GOWORK=off
module=k8s.io/kube-openapi@v0.0.0-20260427204847-8949caaa1199
{ go mod init example.com/finding && go get "$module" && go get .; } >log 2>&1 || { cat log >&2; exit 1; }
go run . | tee seen
diff seen - <<'SEEN'
1.5h 1h30m0s <nil>
1d 24h0m0s <nil>
1.5d 120h0m0s <nil>
SEEN
echo "As described: 1.5d is five days."
