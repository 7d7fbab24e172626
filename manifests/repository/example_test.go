package repository_test

import (
	"context"
	"fmt"
	"testing/fstest"

	"github.com/refloat-dev/refloat/manifests/repository"
)

func ExampleRender() {
	// For a directory, use os.OpenRoot(dir) and its method FS.
	files := fstest.MapFS{
		"clusters/dev/shop.yaml": {Data: []byte(`
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: shop, namespace: flux-system}
spec:
  sourceRef: {kind: GitRepository, name: flux-system}
  path: apps/shop
  targetNamespace: shop
`)},
		"apps/shop/cart.yaml": {Data: []byte(`
apiVersion: v1
kind: ConfigMap
metadata: {name: cart}
data: {size: 3}
`)},
	}
	result, err := repository.Render(context.Background(), files, []string{"clusters/dev"}, repository.Options{Offline: true})
	if err != nil {
		fmt.Println(err)
		return
	}
	for _, unit := range result.Units {
		fmt.Println("unit:", unit.Name)
	}
	for _, object := range result.Objects {
		fmt.Println("object:", object.ID(), "from", object.Origin)
	}
	for _, problem := range result.Problems {
		fmt.Printf("%s: %s\n", problem.Severity, problem.Error())
	}
	// Output:
	// unit: clusters/dev
	// unit: Kustomization flux-system/shop
	// object: Kustomization.kustomize.toolkit.fluxcd.io flux-system/shop from clusters/dev/shop.yaml:2
	// object: ConfigMap shop/cart from apps/shop/cart.yaml:2
	// error: apps/shop/cart.yaml:2: the API server refuses ConfigMap shop/cart: data.size: expected string: put the value in quotes
}
