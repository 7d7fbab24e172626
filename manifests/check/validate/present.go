package validate

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/version"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/cluster"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
)

const (
	// atOnce limits the requests in flight, because the cluster is in use.
	atOnce = 8
	// within limits the total time for all objects.
	within = time.Minute
	// learning limits the time for reading the cluster's version, kinds and namespaces.
	learning = 15 * time.Second
	// Each object has this many attempts. pause is the delay before the second one.
	attempts = 4
	pause    = 100 * time.Millisecond
)

// stage is the present cluster, which validates the objects.
type stage struct {
	Options
	client *cluster.Client
	kinds  *cluster.Kinds
	// runs is the Kubernetes version of the cluster.
	runs string
	// namespaces contains true for each namespace that is not being deleted.
	namespaces map[string]bool
	// silent is true if the cluster stopped responding. Then no more requests are sent.
	silent atomic.Bool
}

// rehearseAll rehearses the objects with these indexes in parallel.
func (s *stage) rehearseAll(ctx context.Context, objects []manifests.Object, those []int, verdicts []verdict) {
	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()
	group := errgroup.Group{}
	group.SetLimit(atOnce)
	for _, i := range those {
		group.Go(func() error { verdicts[i] = s.rehearse(ctx, objects[i]); return nil })
	}
	_ = group.Wait() // errors are in the verdicts
}

// open returns the present cluster, or the reason why it cannot be used.
func open(ctx context.Context, o Options) (*stage, *verdict) {
	if o.Present == nil {
		return nil, &verdict{gap: noCluster}
	}
	failed := func(err error) (*stage, *verdict) {
		return nil, &verdict{
			gap:     "cannot test with the current cluster: " + cluster.Explain(err, schema.GroupKind{}, o.Confidential),
			passing: true,
		}
	}
	client, err := cluster.New(o.Present)
	if err != nil {
		return failed(err)
	}
	s := &stage{Options: o, client: client, kinds: &cluster.Kinds{}, namespaces: map[string]bool{}}
	why, err := s.learn(ctx)
	if err != nil || why != nil {
		client.Close()
	}
	switch {
	case err != nil:
		return failed(err)
	case why != nil:
		return nil, why
	}
	return s, nil
}

// learn reads the version, kinds and namespaces of the cluster. It returns a verdict if the
// cluster cannot represent the new one.
func (s *stage) learn(ctx context.Context) (why *verdict, err error) {
	ctx, cancel := context.WithTimeout(ctx, learning)
	defer cancel()
	if s.runs, err = s.client.Version(ctx); err != nil {
		return nil, err
	}
	if !sameRelease(s.runs, s.Release) {
		return &verdict{gap: fmt.Sprintf("the new cluster gets Kubernetes %s, and the current one runs %s", s.Release, s.runs)}, nil
	}
	var partial *cluster.PartialError
	if err := s.client.Discover(ctx, s.kinds); err != nil && !errors.As(err, &partial) {
		return nil, err
	}
	namespaces, ok := s.kinds.Lookup(corev1.SchemeGroupVersion.WithKind("Namespace"))
	if !ok {
		return nil, errors.New("the API server does not serve namespaces")
	}
	_, err = s.client.ListMetadata(ctx, namespaces, func(n *metav1.PartialObjectMetadata) error {
		s.namespaces[n.Name] = n.DeletionTimestamp == nil
		return nil
	})
	return nil, err
}

// sameRelease reports whether two versions have the same validation rules. An empty wanted
// version matches all.
func sameRelease(runs, wanted string) bool {
	a, err := version.ParseGeneric(runs)
	b, bad := version.ParseGeneric(wanted)
	return wanted == "" || err == nil && bad == nil && a.Major() == b.Major() && a.Minor() == b.Minor()
}

// rehearse sends the creation of one object as a dry run. The object keeps its name, because
// the API server validates an object before it checks whether the name exists.
func (s *stage) rehearse(ctx context.Context, o manifests.Object) verdict {
	gvk := o.GroupVersionKind()
	resource, ok := s.kinds.Lookup(gvk)
	if !ok {
		return verdict{gap: "its kind is defined neither in the manifests nor in the current cluster"}
	}
	sent := cluster.Desired(o.Unstructured, resource)
	namespace := o.GetNamespace()
	if resource.Namespaced && !s.namespaces[namespace] {
		namespace = metav1.NamespaceDefault // always exists
		if metadata, ok := sent["metadata"].(map[string]any); ok {
			metadata["namespace"] = namespace // sent is a copy
		}
	}
	err := s.create(ctx, o, resource, namespace, sent)
	if given(err, gvk.GroupKind()) {
		err = s.create(ctx, o, resource, namespace, withoutGiven(sent))
	}
	v := judge(err, gvk.GroupKind(), s.Confidential)
	if v.refusal != "" && builtin.Lookup(gvk.GroupKind()) == nil {
		// The new cluster can have another definition of this kind.
		return verdict{gap: "its kind is not defined in the manifests, and the current cluster refuses it: " + v.refusal}
	}
	return v
}

// create sends the object as a dry run. It retries when the server is busy.
func (s *stage) create(ctx context.Context, o manifests.Object, r cluster.Resource, namespace string, sent map[string]any) error {
	body, err := json.Marshal(sent)
	if err != nil {
		return fmt.Errorf("encode the object: %w", err)
	}
	name := cmp.Or(o.GetName(), o.GetGenerateName()+"x")
	w := cluster.Write{Resource: r, Namespace: namespace, Name: name, Body: body, Manager: o.Manager(), DryRun: true}
	for attempt := range attempts {
		if s.silent.Load() {
			return errSilent
		}
		if _, err = s.client.Create(ctx, w); !temporary(err) {
			return err
		}
		select {
		case <-s.Clock.After(pause << (2 * attempt)):
		case <-ctx.Done():
			return errSilent
		}
	}
	if !answered(err) {
		s.silent.Store(true)
	}
	return err
}

// withoutGiven returns a Service without the fields that a cluster assigns uniquely.
func withoutGiven(service map[string]any) map[string]any {
	u := &unstructured.Unstructured{Object: service}
	u = u.DeepCopy()
	for _, field := range []string{"clusterIP", "clusterIPs", "ipFamilies", "ipFamilyPolicy", "healthCheckNodePort"} {
		unstructured.RemoveNestedField(u.Object, "spec", field)
	}
	for _, port := range nested.Maps(u.Object, "spec", "ports") {
		delete(port, "nodePort")
	}
	return u.Object
}

// answered reports whether an error is a response of the API server.
func answered(err error) bool {
	var status apierrors.APIStatus
	return errors.As(err, &status)
}
