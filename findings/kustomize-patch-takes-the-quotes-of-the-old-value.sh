#!/usr/bin/env bash
# Expected: a strategic merge patch that sets maxSurge to the number 1 gives the same object for
# maxSurge: 25% and maxSurge: "25%", which are the same YAML.
#
# Actual: the new value inherits the quotes and becomes the string "1", which is neither a number nor
# a percentage. The result of a Flux post-renderer therefore depends on how a chart quotes.
#
# Seen in sigs.k8s.io/kustomize/api v0.21.1 (Flux 2.9.5). Needs Go 1.27.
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
)

func deployment(surge string) []byte {
	return []byte("apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: a}\nspec:\n  strategy:\n    rollingUpdate:\n      maxSurge: " + surge)
}

func main() {
	for _, old := range []string{`25%`, `"25%"`} {
		files := filesys.MakeFsInMemory()
		files.WriteFile("kustomization.yaml", []byte("{resources: [a.yaml], patches: [{path: patch.yaml}]}"))
		files.WriteFile("a.yaml", deployment(old))
		files.WriteFile("patch.yaml", deployment("1"))
		built, err := krusty.MakeKustomizer(krusty.MakeDefaultOptions()).Run(files, ".")
		if err != nil {
			log.Fatal(err)
		}
		spec, _ := built.Resources()[0].Field("spec").Value.MarshalJSON()
		fmt.Println(old, string(spec))
	}
}
GO
export GOWORK=off
{ go mod init example.com/finding && go get sigs.k8s.io/kustomize/api@v0.21.1 && go get .; } >log 2>&1 || { cat log >&2; exit 1; }
go run . | tee seen
diff seen - <<'SEEN'
25% {"strategy":{"rollingUpdate":{"maxSurge":1}}}
"25%" {"strategy":{"rollingUpdate":{"maxSurge":"1"}}}
SEEN
echo "As described: the type of the new value depends on the quotes of the old one."
