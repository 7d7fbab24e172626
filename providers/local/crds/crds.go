// Package crds contains the CustomResourceDefinitions of the local provider, generated from the Go
// types.
package crds

import (
	"embed"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"

	"github.com/refloat-dev/refloat/internal/yamldoc"
)

//go:generate go tool controller-gen object paths=../api/infrastructure/... paths=../api/controlplane/...
//go:generate go tool controller-gen crd paths=../api/infrastructure/... paths=../api/controlplane/... output:crd:dir=.

//go:embed *.yaml
var files embed.FS

// All returns the definitions, freshly decoded, in the order of their file names.
func All() ([]*apiextensionsv1.CustomResourceDefinition, error) {
	return yamldoc.ReadAll[apiextensionsv1.CustomResourceDefinition](files, "*.yaml")
}
