package testenv

import (
	"context"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/providers/local/clusterapi"
)

// InstallClusterAPI creates the definitions of Cluster API, without its controller.
func InstallClusterAPI(ctx context.Context, config *rest.Config) error {
	definitions, err := clusterapi.Definitions()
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
