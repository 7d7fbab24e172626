#!/usr/bin/env bash
# Expected: a Flux Kustomization with spec.components and no spec.targetNamespace leaves the
# namespaces of the components' objects alone, whatever else spec.path contains.
#
# Actual: if spec.path has no manifests, the objects are moved to the namespace "_placeholder",
# which cannot exist. An empty YAML file in the directory is enough to prevent it.
#
# Seen in github.com/fluxcd/pkg/kustomize v1.35.6 (Flux 2.9.5). Needs Go 1.27.
set -euo pipefail

dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
cd "$dir"

cat >main.go <<'GO'
package main

import (
	"fmt"
	"log"
	"os"
	"testing/fstest"

	"github.com/fluxcd/pkg/kustomize"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func main() {
	root, err := os.Getwd()
	check(err)
	check(os.CopyFS(root, fstest.MapFS{
		"with-readme/README.md":   {},
		"with-yaml/empty.yaml":    {},
		"part/kustomization.yaml": {Data: []byte("{kind: Component, resources: [a.yaml]}")},
		"part/a.yaml":             {Data: []byte("{apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: shop}}")},
	}))
	k := unstructured.Unstructured{Object: map[string]any{"spec": map[string]any{"components": []any{"../part"}}}}
	for _, dir := range []string{"with-readme", "with-yaml"} {
		_, err := kustomize.NewGenerator(root, k).WriteFile(root + "/" + dir)
		check(err)
		built, err := kustomize.SecureBuild(root, root+"/"+dir, false)
		check(err)
		fmt.Println(dir, built.Resources()[0].GetNamespace())
	}
}
GO
export GOWORK=off
{ go mod init example.com/finding && go get github.com/fluxcd/pkg/kustomize@v1.35.6 && go get .; } >log 2>&1 || { cat log >&2; exit 1; }
# The versions of the root module, to share its compiler cache.
for pin in github.com/fxamacker/cbor/v2@v2.9.1 github.com/go-logr/logr@v1.4.4 github.com/go-openapi/jsonpointer@v0.23.1 \
	github.com/go-openapi/jsonreference@v0.21.5 github.com/go-openapi/swag/cmdutils@v0.26.0 \
	github.com/go-openapi/swag/conv@v0.26.0 github.com/go-openapi/swag/fileutils@v0.26.0 \
	github.com/go-openapi/swag/jsonname@v0.26.0 github.com/go-openapi/swag/jsonutils@v0.26.0 \
	github.com/go-openapi/swag/loading@v0.26.0 github.com/go-openapi/swag/mangling@v0.26.0 \
	github.com/go-openapi/swag/netutils@v0.26.0 github.com/go-openapi/swag/stringutils@v0.26.0 \
	github.com/go-openapi/swag/typeutils@v0.26.0 github.com/go-openapi/swag/yamlutils@v0.26.0 \
	github.com/go-openapi/swag@v0.26.0 github.com/google/gnostic-models@v0.7.1 \
	github.com/json-iterator/go@v1.1.13-0.20220915233716-71ac16282d12 go.yaml.in/yaml/v2@v2.4.4 \
	golang.org/x/net@v0.57.0 golang.org/x/oauth2@v0.36.0 golang.org/x/sys@v0.47.0 golang.org/x/term@v0.45.0 \
	golang.org/x/text@v0.41.0 golang.org/x/time@v0.15.0 k8s.io/api@v0.36.3 k8s.io/apiextensions-apiserver@v0.36.3 \
	k8s.io/apimachinery@v0.36.3 k8s.io/client-go@v0.36.3 k8s.io/kube-openapi@v0.0.0-20260427204847-8949caaa1199 \
	k8s.io/utils@v0.0.0-20260507154919-ff6756f316d2 sigs.k8s.io/structured-merge-diff/v6@v6.4.2; do
	go mod edit -replace "${pin%@*}=$pin"
done
go run -mod=mod . | tee seen
diff seen - <<'SEEN'
with-readme _placeholder
with-yaml shop
SEEN
echo "As described: a directory without manifests changes the namespace."
