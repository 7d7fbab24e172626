package clusterapi

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"

	"golang.org/x/sync/errgroup"
	"k8s.io/apiextensions-apiserver/pkg/apihelpers"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apiextensions "k8s.io/apiextensions-apiserver/pkg/client/clientset/clientset/typed/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/cache"
	watchtools "k8s.io/client-go/tools/watch"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/internal/text"
)

// inParallel is the number of definitions to install at the same time. The API server compiles a
// schema for each.
const inParallel = 4

// Install creates or updates definitions and waits until all are established.
func Install(ctx context.Context, config *rest.Config, definitions []*apiextensionsv1.CustomResourceDefinition) error {
	client, err := apiextensions.NewForConfig(config)
	if err != nil {
		return fmt.Errorf("install definitions: %w", err)
	}
	group, groupCtx := errgroup.WithContext(ctx)
	group.SetLimit(inParallel)
	for _, d := range definitions {
		group.Go(func() error {
			if err := install(groupCtx, client, d); err != nil {
				return fmt.Errorf("install definition %s: %w", d.Name, err)
			}
			return nil
		})
	}
	return group.Wait()
}

func install(
	ctx context.Context,
	api apiextensions.ApiextensionsV1Interface,
	definition *apiextensionsv1.CustomResourceDefinition,
) error {
	wanted := definition.DeepCopy()
	spec, err := json.Marshal(wanted.Spec)
	if err != nil {
		return err
	}
	digest := text.Digest(spec)
	metav1.SetMetaDataAnnotation(&wanted.ObjectMeta, keys.AnnotationInstalledDigest, digest)

	client := api.CustomResourceDefinitions()
	live, err := client.Create(ctx, wanted, metav1.CreateOptions{})
	if apierrors.IsAlreadyExists(err) {
		live, err = client.Get(ctx, wanted.Name, metav1.GetOptions{})
		if err == nil && live.Annotations[keys.AnnotationInstalledDigest] != digest {
			wanted.ResourceVersion = live.ResourceVersion
			live, err = client.Update(ctx, wanted, metav1.UpdateOptions{})
		}
	}
	if err != nil || apihelpers.IsCRDConditionTrue(live, apiextensionsv1.Established) {
		return err
	}
	return awaitEstablished(ctx, api.RESTClient(), wanted.Name)
}

func awaitEstablished(ctx context.Context, client rest.Interface, name string) error {
	source := cache.NewListWatchFromClient(client, "customresourcedefinitions", "", fields.OneTermEqualSelector("metadata.name", name))
	var last *apiextensionsv1.CustomResourceDefinition
	_, err := watchtools.UntilWithSync(ctx, source, &apiextensionsv1.CustomResourceDefinition{}, nil, func(e watch.Event) (bool, error) {
		crd, ok := e.Object.(*apiextensionsv1.CustomResourceDefinition)
		if !ok || e.Type == watch.Deleted {
			return false, fmt.Errorf("it was deleted meanwhile")
		}
		last = crd
		return apihelpers.IsCRDConditionTrue(crd, apiextensionsv1.Established), nil
	})
	if err != nil && last != nil {
		return fmt.Errorf("wait until it is established: %w (conditions: %s)", err, conditions(last))
	}
	return err
}

func conditions(crd *apiextensionsv1.CustomResourceDefinition) string {
	var words []string
	for _, c := range crd.Status.Conditions {
		words = append(words, fmt.Sprintf("%s=%s %s", c.Type, c.Status, c.Message))
	}
	return strings.Join(words, "; ")
}
