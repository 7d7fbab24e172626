#!/usr/bin/env bash
# Expected: the merge generator of an ApplicationSet changes only the parameter set whose merge keys
# match, here the one for web in dev.
#
# Actual: with goTemplate and a matrix as the base, a nested value also changes in the other sets that
# come from the same element of the matrix's first generator. Production gets the image tag of dev.
# A value that is not nested stays apart.
#
# Seen in Argo CD v3.6.6. Needs Go 1.27.
set -euo pipefail

dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
cd "$dir"

export GOWORK=off
argo=$(go list -m -f '{{.GoMod}}' github.com/argoproj/argo-cd/v3@v3.6.6)
cat >go.mod <<'MOD'
module example.com/finding
go 1.27.0
require (
	github.com/argoproj/argo-cd/v3 v3.6.6
	helm.sh/helm/v4 v4.3.3
	sigs.k8s.io/kustomize/kustomize/v5 v5.8.3
)
replace k8s.io/kube-openapi => k8s.io/kube-openapi v0.0.0-20260721132016-d427ff9ee9ad
MOD
# Argo CD can only be imported with its own replacements of Kubernetes modules.
sed -n 's/^\t\(k8s.io.* => .*\)/replace \1/p' "$argo" >>go.mod

cat >main.go <<'GO'
package main

import (
	"fmt"
	"log"

	"github.com/argoproj/argo-cd/v3/applicationset/generators"
	"github.com/argoproj/argo-cd/v3/pkg/apis/application/v1alpha1"
	"sigs.k8s.io/yaml"
)

const spec = `
goTemplate: true
generators:
- merge:
    mergeKeys: [app, env]
    generators:
    - matrix:
        generators:
        - list: {elements: [{app: web, tag: stable, image: {tag: stable}}]}
        - list: {elements: [{env: dev}, {env: prod}]}
    - list: {elements: [{app: web, env: dev, tag: nightly, image: {tag: nightly}}]}
`

func main() {
	var set v1alpha1.ApplicationSet
	if err := yaml.Unmarshal([]byte(spec), &set.Spec); err != nil {
		log.Fatal(err)
	}
	inner := map[string]generators.Generator{"List": generators.NewListGenerator()}
	inner["Matrix"] = generators.NewMatrixGenerator(inner)
	all, err := generators.NewMergeGenerator(inner).GenerateParams(&set.Spec.Generators[0], &set, nil)
	if err != nil {
		log.Fatal(err)
	}
	for _, p := range all {
		fmt.Println(p["env"], p["tag"], p["image"])
	}
}
GO
go run -mod=mod . | sort | tee seen
diff seen - <<'SEEN'
dev nightly map[tag:nightly]
prod stable map[tag:nightly]
SEEN
echo "As described: the nested value for dev also reaches prod."
