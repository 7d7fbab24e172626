// Package peer runs the installation of helm-controller against a client that only records.
package peer

import (
	"context"
	"io"
	"net/http"

	api "github.com/fluxcd/helm-controller/api/v2"
	"github.com/fluxcd/helm-controller/internal/action"
	"github.com/fluxcd/pkg/chartutil"
	"github.com/fluxcd/pkg/ssa/utils"
	"github.com/go-logr/logr"
	helm "helm.sh/helm/v4/pkg/action"
	"helm.sh/helm/v4/pkg/chart/common"
	"helm.sh/helm/v4/pkg/chart/v2/loader"
	"helm.sh/helm/v4/pkg/kube"
	"helm.sh/helm/v4/pkg/kube/fake"
	"helm.sh/helm/v4/pkg/storage"
	"helm.sh/helm/v4/pkg/storage/driver"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/cli-runtime/pkg/resource"
	restfake "k8s.io/client-go/rest/fake"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Objects returns what the controller creates for a new HelmRelease.
func Objects(ctx context.Context, c client.Client, release *api.HelmRelease, archive string) ([]*unstructured.Unstructured, error) {
	values, err := chartutil.ChartValuesFromReferences(
		ctx,
		logr.Discard(),
		c,
		release.Namespace,
		release.GetValues(),
		release.Spec.ValuesFrom...,
	)
	if err != nil {
		return nil, err
	}
	chart, err := loader.Load(archive)
	if err != nil {
		return nil, err
	}
	if install := release.Spec.Install; install != nil && install.CRDs == api.CreateReplace {
		install.CRDs = api.Create // the same on an empty cluster, and needs no API server
	}
	cluster := &recorder{
		PrintingKubeClient: fake.PrintingKubeClient{Out: io.Discard, LogOutput: io.Discard},
		namespace:          release.GetReleaseNamespace(),
	}
	config := helm.NewConfiguration()
	config.KubeClient, config.Releases, config.Capabilities = cluster, storage.Init(driver.NewMemory()), common.DefaultCapabilities.Copy()
	config.Capabilities.KubeVersion = common.KubeVersion{Version: "v1.36.3", Major: "1", Minor: "36"}
	_, err = action.Install(ctx, config, release, chart, values)
	return cluster.created, err
}

type recorder struct {
	fake.PrintingKubeClient
	namespace string
	created   []*unstructured.Unstructured
}

// Build gives all objects a namespace. The comparison removes it from cluster-scoped kinds.
func (r *recorder) Build(text io.Reader, _ bool) (list kube.ResourceList, err error) {
	objects, err := utils.ReadObjects(text)
	for _, o := range objects {
		if o.GetNamespace() == "" {
			o.SetNamespace(r.namespace)
		}
		list = append(list, &resource.Info{
			Object: o, Name: o.GetName(), Namespace: o.GetNamespace(), Client: empty(),
			Mapping: &meta.RESTMapping{GroupVersionKind: o.GroupVersionKind(), Scope: meta.RESTScopeNamespace},
		})
	}
	return list, err
}

// Create reports nothing as created, so that nothing is waited for.
func (r *recorder) Create(list kube.ResourceList, _ ...kube.ClientCreateOption) (*kube.Result, error) {
	for _, each := range list {
		r.created = append(r.created, each.Object.(*unstructured.Unstructured))
	}
	return &kube.Result{}, nil
}

// empty returns a client that finds no object.
func empty() resource.RESTClient {
	return &restfake.RESTClient{
		NegotiatedSerializer: resource.UnstructuredPlusDefaultContentConfig().NegotiatedSerializer,
		Resp:                 &http.Response{StatusCode: http.StatusNotFound, Body: http.NoBody},
	}
}
