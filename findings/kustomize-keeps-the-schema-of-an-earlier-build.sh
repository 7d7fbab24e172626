#!/usr/bin/env bash
# Expected: the result of a build with kustomize's library depends only on its files.
#
# Actual: the OpenAPI schema that one kustomization names stays in the process, also for a new Kustomizer
# and another file system. A patch that replaced a list of a custom resource then merges it. So a program
# that builds for several repositories must call openapi.ResetOpenAPI in between.
#
# Seen in sigs.k8s.io/kustomize/api v0.21.1. Needs Go 1.27.
set -euo pipefail

dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
cd "$dir"

cat >main.go <<'GO'
package main

import (
	"fmt"
	"log"

	"sigs.k8s.io/kustomize/api/krusty"
	"sigs.k8s.io/kustomize/kyaml/filesys"
	"sigs.k8s.io/kustomize/kyaml/openapi"
)

const (
	head   = "apiVersion: example.com/v1\nkind: Pool\nmetadata: {name: a}\n"
	schema = `{"definitions": {"Pool": {
  "x-kubernetes-group-version-kind": [{"group": "example.com", "version": "v1", "kind": "Pool"}],
  "properties": {"members": {"type": "array", "items": {"type": "object"},
    "x-kubernetes-patch-merge-key": "name", "x-kubernetes-patch-strategy": "merge"}}}}}`
)

func build(who, more string) {
	files := filesys.MakeFsInMemory()
	files.WriteFile("kustomization.yaml", []byte("resources: [a.yaml]\npatches: [{path: patch.yaml}]\n"+more))
	files.WriteFile("a.yaml", []byte(head+"members: [{name: old}]"))
	files.WriteFile("patch.yaml", []byte(head+"members: [{name: new}]"))
	if more != "" {
		files.WriteFile("schema.json", []byte(schema))
	}
	built, err := krusty.MakeKustomizer(krusty.MakeDefaultOptions()).Run(files, ".")
	if err != nil {
		log.Fatal(err)
	}
	members, err := built.Resources()[0].GetSlice("members")
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(who, members)
}

func main() {
	build("without a schema:", "")
	build("with a schema:", "openapi: {path: schema.json}")
	build("without, again:", "")
	openapi.ResetOpenAPI()
	build("after a reset:", "")
}
GO
export GOWORK=off
{ go mod init example.com/finding && go get sigs.k8s.io/kustomize/api@v0.21.1 && go get .; } >log 2>&1 || { cat log >&2; exit 1; }
go run . | tee seen
diff seen - <<'SEEN'
without a schema: [map[name:new]]
with a schema: [map[name:new] map[name:old]]
without, again: [map[name:new] map[name:old]]
after a reset: [map[name:new]]
SEEN
echo "As described: the schema of one build changed the result of the next."
