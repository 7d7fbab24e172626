package testenv

import (
	"context"
	"slices"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/providers/local/clusterapi"
)

// InstallClusterAPI creates the definitions of Cluster API, without its controller.
func InstallClusterAPI(ctx context.Context, config *rest.Config) error {
	definitions, err := CoreDefinitions()
	if err != nil {
		return err
	}
	return InstallCRDs(ctx, config, definitions)
}

// InstallCRDs creates CRDs, and returns when a client can discover their kinds.
func InstallCRDs(ctx context.Context, config *rest.Config, crds []*apiextensionsv1.CustomResourceDefinition) error {
	if err := clusterapi.Install(ctx, config, crds); err != nil {
		return err
	}
	return AwaitKinds(ctx, config)
}

// CoreDefinitions returns the definitions of Cluster API core with only their storage version, for API
// servers without its webhooks.
func CoreDefinitions() ([]*apiextensionsv1.CustomResourceDefinition, error) {
	all, err := clusterapi.Core.Definitions(clusterapi.Webhook{})
	for _, d := range all {
		d.Spec.Conversion = nil
		d.Spec.Versions = slices.DeleteFunc(d.Spec.Versions, func(v apiextensionsv1.CustomResourceDefinitionVersion) bool { return !v.Storage })
	}
	return all, err
}
