#!/usr/bin/env bash
# Expected: content.FetchAll of oras-go reads a blob that oras.PushBytes wrote, as it did in v2.6.0.
#
# Actual: the patch release v2.6.1 refuses more than 32 MiB with "invalid descriptor size", although
# the size is correct. The comment of content.ReadAll names no limit. The push succeeds, so a program
# finds out only when it needs the data. Fetch with content.NewVerifyReader has no limit.
#
# Seen in oras.land/oras-go/v2 v2.6.1. Needs Go 1.27.
set -euo pipefail

dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
cd "$dir"

cat >main.go <<'GO'
package main

import (
	"context"
	"fmt"
	"log"
	"os"

	"oras.land/oras-go/v2"
	"oras.land/oras-go/v2/content"
	"oras.land/oras-go/v2/content/oci"
)

func main() {
	ctx := context.Background()
	store, err := oci.NewStorage(os.Args[1])
	if err != nil {
		log.Fatal(err)
	}
	for _, size := range []int{32 << 20, 32<<20 + 1} {
		blob, err := oras.PushBytes(ctx, store, "application/octet-stream", make([]byte, size))
		if err != nil {
			log.Fatal(err)
		}
		data, err := content.FetchAll(ctx, store, blob)
		fmt.Println(os.Args[1], "wrote", size, "read", len(data), err)
	}
}
GO
export GOWORK=off
go mod init example.com/finding >log 2>&1
for version in v2.6.0 v2.6.1; do
	{ go get "oras.land/oras-go/v2@$version" && go get .; } >log 2>&1 || { cat log >&2; exit 1; }
	go run . "$version"
done | tee seen
diff seen - <<'SEEN'
v2.6.0 wrote 33554432 read 33554432 <nil>
v2.6.0 wrote 33554433 read 33554433 <nil>
v2.6.1 wrote 33554432 read 33554432 <nil>
v2.6.1 wrote 33554433 read 0 invalid descriptor size
SEEN
echo "As described: v2.6.1 cannot read the larger blob."
