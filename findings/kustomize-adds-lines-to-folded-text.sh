#!/usr/bin/env bash
# Expected: kustomize does not change a string of an object if the kustomization only lists its file.
#
# Actual: a folded string (>-) with an indented line gets an additional line break. So kubectl apply -k
# and kubectl apply -f store different CEL expressions for the same admission policy. A literal
# string (|-) stays as it is.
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
	"sigs.k8s.io/yaml"
)

func show(who string, document []byte) {
	var object struct{ Data map[string]string }
	if err := yaml.Unmarshal(document, &object); err != nil {
		log.Fatal(err)
	}
	fmt.Printf("%s %q %q\n", who, object.Data["folded"], object.Data["literal"])
}

func main() {
	object := []byte(`apiVersion: v1
kind: ConfigMap
metadata: {name: a}
data:
  folded: >-
    all(
      x)
  literal: |-
    all(
      x)
`)
	files := filesys.MakeFsInMemory()
	files.WriteFile("kustomization.yaml", []byte("resources: [a.yaml]"))
	files.WriteFile("a.yaml", object)
	built, err := krusty.MakeKustomizer(krusty.MakeDefaultOptions()).Run(files, ".")
	if err != nil {
		log.Fatal(err)
	}
	output, err := built.AsYaml()
	if err != nil {
		log.Fatal(err)
	}
	show("file", object)
	show("kustomize", output)
}
GO
export GOWORK=off
{ go mod init example.com/finding && go get sigs.k8s.io/kustomize/api@v0.21.1 && go get .; } >log 2>&1 || { cat log >&2; exit 1; }
go run . | tee seen
diff seen - <<'SEEN'
file "all(\n  x)" "all(\n  x)"
kustomize "all(\n\n  x)" "all(\n  x)"
SEEN
echo "As described: kustomize added a line to the folded string."
