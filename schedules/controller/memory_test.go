package controller_test

import (
	"context"
	"fmt"
	"sync"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	"k8s.io/apimachinery/pkg/util/uuid"
	clienttesting "k8s.io/client-go/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/api/v1beta1/crds"
	"github.com/refloat-dev/refloat/internal/specrules"
	"github.com/refloat-dev/refloat/schedules/controller"
)

// inMemory returns a client with the indexes of the controller. Like an API server, it sets metadata, and refuses runs and
// statuses that break the rules of their definitions. All objects count as created at the given time.
func inMemory(t *testing.T, created time.Time) client.WithWatch {
	t.Helper()
	scheme := runtime.NewScheme()
	for _, add := range []func(*runtime.Scheme) error{corev1.AddToScheme, v1beta1.AddToScheme} {
		if err := add(scheme); err != nil {
			t.Fatal(err)
		}
	}
	builder := fake.NewClientBuilder().WithScheme(scheme).
		WithObjectTracker(clienttesting.NewObjectTracker(scheme, serializer.NewCodecFactory(scheme).UniversalDecoder())).
		WithStatusSubresource(&v1beta1.RecoveryPlan{}, &v1beta1.RecoveryRun{}, &v1beta1.RecoverySchedule{}, &v1beta1.ClusterRecord{})
	if err := controller.Indexes(indexer{builder}); err != nil {
		t.Fatal(err)
	}
	return builder.WithInterceptorFuncs(interceptor.Funcs{
		Create: func(ctx context.Context, c client.WithWatch, o client.Object, opts ...client.CreateOption) error {
			switch o := o.(type) {
			case *unstructured.Unstructured: // a SelfSubjectReview
				return unstructured.SetNestedField(o.Object, "controller", "status", "userInfo", "username")
			case *v1beta1.RecoveryRun:
				if err := validate(ctx, runSpec, &o.Spec); err != nil {
					return err
				}
			}
			o.SetUID(uuid.NewUUID())
			o.SetGeneration(1)
			if given := o.GetCreationTimestamp(); given.IsZero() {
				o.SetCreationTimestamp(metav1.NewTime(created))
			}
			return c.Create(ctx, o, opts...)
		},
		Update: func(ctx context.Context, c client.WithWatch, o client.Object, opts ...client.UpdateOption) error {
			if s, ok := o.(*v1beta1.RecoverySchedule); ok {
				old := &v1beta1.RecoverySchedule{}
				if err := c.Get(ctx, client.ObjectKeyFromObject(s), old); err != nil {
					return err
				}
				if !equality.Semantic.DeepEqual(old.Spec, s.Spec) {
					s.Generation++
				}
			}
			return c.Update(ctx, o, opts...)
		},
		SubResourceUpdate: func(ctx context.Context, c client.Client, _ string, o client.Object, opts ...client.SubResourceUpdateOption) error {
			if s, ok := o.(*v1beta1.RecoverySchedule); ok {
				if err := validate(ctx, scheduleStatus, &s.Status); err != nil {
					return err
				}
			}
			if record, ok := o.(*v1beta1.ClusterRecord); ok {
				if err := validate(ctx, recordStatus, &record.Status); err != nil {
					return err
				}
			}
			return c.Status().Update(ctx, o, opts...)
		},
	}).Build()
}

type indexer struct{ *fake.ClientBuilder }

func (i indexer) IndexField(_ context.Context, o client.Object, field string, values client.IndexerFunc) error {
	i.WithIndex(o, field, values)
	return nil
}

var runSpec, scheduleStatus, recordStatus = rulesOf("RecoveryRun", "spec"), rulesOf("RecoverySchedule", "status"), rulesOf("ClusterRecord", "status")

// rulesOf compiles the rules of a field once, because that is slow.
func rulesOf(kind, field string) func() (*specrules.Rules, error) {
	return sync.OnceValues(func() (*specrules.Rules, error) {
		definitions, err := crds.All()
		if err != nil {
			return nil, err
		}
		for _, d := range definitions {
			if d.Spec.Names.Kind == kind {
				return specrules.Of(new(d.Spec.Versions[0].Schema.OpenAPIV3Schema.Properties[field]))
			}
		}
		return nil, fmt.Errorf("no definition of %s", kind)
	})
}

func validate(ctx context.Context, compile func() (*specrules.Rules, error), value any) error {
	rules, err := compile()
	if err != nil {
		return err
	}
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(value)
	if err != nil {
		return err
	}
	return rules.Broken(ctx, content, nil).ToAggregate()
}
