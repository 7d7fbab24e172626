#!/usr/bin/env bash
# Expected: after a manifest is deleted by its digest, its
# tags are gone, and a list of tags that is cut at n has a Link to the next page.
#
# Actual: the registry of go-containerregistry (pkg/registry, "crane registry serve") accepts the
# deletion, but still lists and serves the tag. It cuts the list without a Link, so a client that
# follows links misses tags.
#
# Seen in github.com/google/go-containerregistry v0.20.7. Needs Go 1.27.
set -euo pipefail

dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
cd "$dir"

cat >main.go <<'GO'
package main

import (
	"fmt"
	"io"
	"log"
	"net/http/httptest"
	"strings"

	"github.com/google/go-containerregistry/pkg/registry"
)

func main() {
	server := registry.New(registry.Logger(log.New(io.Discard, "", 0)))
	send := func(method, path, body string) *httptest.ResponseRecorder {
		w := httptest.NewRecorder()
		server.ServeHTTP(w, httptest.NewRequest(method, "/v2/repo/"+path, strings.NewReader(body)))
		return w
	}
	digest := send("PUT", "manifests/a", `{"schemaVersion":2,"annotations":{"n":"a"}}`).Header().Get("Docker-Content-Digest")
	send("PUT", "manifests/b", `{"schemaVersion":2,"annotations":{"n":"b"}}`)
	fmt.Println("delete", send("DELETE", "manifests/"+digest, "").Code)
	fmt.Println("digest", send("GET", "manifests/"+digest, "").Code, "tag", send("GET", "manifests/a", "").Code)
	page := send("GET", "tags/list?n=1", "")
	fmt.Printf("page %s link %q\n", page.Body, page.Header().Get("Link"))
}
GO
export GOWORK=off
{ go mod init example.com/finding && go get github.com/google/go-containerregistry@v0.20.7 && go get .; } >log 2>&1 || { cat log >&2; exit 1; }
go run . | tee seen
diff seen - <<'SEEN'
delete 202
digest 404 tag 200
page {"name":"repo","tags":["a"]} link ""
SEEN
echo "As described: the tag outlived its manifest, and the page has no link."
