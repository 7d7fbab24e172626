package testenv

import (
	"context"
	"fmt"
	"testing"
	"time"

	apiextensions "k8s.io/apiextensions-apiserver/pkg/client/clientset/clientset/typed/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/restmapper"
)

// Timeout limits a wait for something that must happen. It only ends a test that hangs, so it is
// far longer than a busy machine needs.
const Timeout = 10 * time.Minute

// Eventually calls try until it succeeds, and fails the test with the last error after Timeout. It is
// for changes that have no event, such as the moment from which an API server enforces a new policy.
func Eventually(t testing.TB, what string, try func() error) {
	t.Helper()
	if err := retry(t.Context(), what, try); err != nil {
		t.Fatal(err)
	}
}

func retry(ctx context.Context, what string, try func() error) error {
	var last error
	err := wait.PollUntilContextTimeout(ctx, 100*time.Millisecond, Timeout, true, func(context.Context) (bool, error) {
		last = try()
		return last == nil, nil
	})
	if err != nil {
		return fmt.Errorf("wait for %s: %w; last error: %w", what, err, last)
	}
	return nil
}

// AwaitKinds waits until discovery has the kinds of all CRDs, which is later than their condition Established.
func AwaitKinds(ctx context.Context, config *rest.Config) error {
	client, err := apiextensions.NewForConfig(config)
	if err != nil {
		return err
	}
	served, err := discovery.NewDiscoveryClientForConfig(config)
	if err != nil {
		return err
	}
	crds, err := client.CustomResourceDefinitions().List(ctx, metav1.ListOptions{})
	if err != nil {
		return fmt.Errorf("list the CRDs: %w", err)
	}
	return retry(ctx, "the kinds of the CRDs", func() error {
		groups, err := restmapper.GetAPIGroupResources(served)
		if err != nil {
			return err
		}
		mapper := restmapper.NewDiscoveryRESTMapper(groups)
		for _, crd := range crds.Items {
			kind := schema.GroupKind{Group: crd.Spec.Group, Kind: crd.Spec.Names.Kind}
			for _, version := range crd.Spec.Versions {
				if _, err := mapper.RESTMapping(kind, version.Name); err != nil && version.Served {
					return err
				}
			}
		}
		return nil
	})
}
