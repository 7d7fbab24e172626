package access

import (
	"context"
	"testing"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// paged returns lists page by page, as an API server does.
type paged struct {
	client.Reader
	t     *testing.T
	pages []string
}

func (p *paged) List(_ context.Context, list client.ObjectList, _ ...client.ListOption) error {
	p.t.Helper()
	scheme := runtime.NewScheme()
	if err := v1beta1.AddToScheme(scheme); err != nil {
		p.t.Fatal(err)
	}
	page := p.pages[0]
	p.pages = p.pages[1:]
	_, _, err := serializer.NewCodecFactory(scheme).UniversalDeserializer().Decode([]byte(page), nil, list)
	return err
}

// TestNoPageIsReadOverAnother reads pages whose objects set different fields at the same position.
func TestNoPageIsReadOverAnother(t *testing.T) {
	a := &Access{Reader: &paged{t: t, pages: []string{
		`{"apiVersion":"refloat.dev/v1beta1","kind":"HoldList","metadata":{"continue":"more"},"items":[
			{"metadata":{"name":"goes","deletionTimestamp":"2026-01-01T00:00:00Z"},"spec":{"planRef":{"name":"dev"},"reason":"an incident"}}]}`,
		`{"apiVersion":"refloat.dev/v1beta1","kind":"HoldList","metadata":{},"items":[
			{"metadata":{"name":"stays"},"spec":{"planRef":{"name":"prod"},"reason":"an audit"}}]}`,
	}}}
	var holds []v1beta1.Hold
	page := &v1beta1.HoldList{}
	err := a.Pages(t.Context(), "fleet", page, func() { holds = append(holds, page.Items...) })
	if err != nil || len(holds) != 2 {
		t.Fatalf("%d holds, %v", len(holds), err)
	}
	if holds[1].DeletionTimestamp != nil {
		t.Error("a hold counts as being deleted because the one of the page before is")
	}
	if plan := holds[0].Spec.PlanRef.Name; plan != "dev" {
		t.Errorf("the next page changed the plan of a hold to %s", plan)
	}
}
