#!/usr/bin/env bash
# Expected: with buildMetadata: [managedByLabel], a program that uses kustomize as a library writes a valid label, as the
# kustomize program does.
#
# Actual: the value is kustomize-(devel), although the module has a released version. Parentheses are not allowed in a label,
# so an API server refuses every object of the build.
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
)

func main() {
	files := filesys.MakeFsInMemory()
	files.WriteFile("kustomization.yaml", []byte("{resources: [a.yaml], buildMetadata: [managedByLabel]}"))
	files.WriteFile("a.yaml", []byte("{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}"))
	built, err := krusty.MakeKustomizer(krusty.MakeDefaultOptions()).Run(files, ".")
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(built.Resources()[0].GetLabels())
}
GO
export GOWORK=off
{ go mod init example.com/finding && go get sigs.k8s.io/kustomize/api@v0.21.1 && go get .; } >log 2>&1 || { cat log >&2; exit 1; }
go run . | tee seen
diff seen - <<'SEEN'
map[app.kubernetes.io/managed-by:kustomize-(devel)]
SEEN
echo "As described: the label is invalid."
