package apply

import (
	"context"
	"fmt"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/cluster"
	"github.com/refloat-dev/refloat/manifests/kinds/openshift"
)

var installPlans = cluster.Resource{
	GroupVersionResource: openshift.InstallPlan.WithVersion("v1alpha1").GroupVersion().WithResource("installplans"),
	Kind:                 openshift.InstallPlan.Kind, Namespaced: true, StatusSubresource: true,
}

// approval is what the run did with the InstallPlan that a Subscription waits for.
type approval struct {
	item int
	plan string
	// given is true if the run approved it. Otherwise, refusal says why not, if that is known.
	given   bool
	refusal string
}

// approve starts the approval of the InstallPlan that a Subscription waits for. It retries until
// the run ends, because the run can still apply the roles that it needs.
func (e *engine) approve(ctx context.Context, i int) {
	it := &e.items[i]
	name := it.seen.InstallPlan
	if name == "" || name == it.approval.plan || it.phase != applied || e.stopping {
		return
	}
	it.approval = approval{item: i, plan: name}
	namespace, subscriptions := e.graph.Nodes[i].Object.GetNamespace(), it.resource
	e.watcher.spawn(ctx, func() {
		for failures := 1; ctx.Err() == nil; failures++ {
			a := approval{item: i, plan: name}
			pinned, err := e.pinned(ctx, subscriptions, namespace)
			if err == nil && len(pinned) > 0 {
				err = e.approvePinned(ctx, &a, namespace, pinned)
			}
			if err != nil {
				a.refusal = cluster.Explain(err, openshift.InstallPlan, e.Confidential)
			}
			e.watcher.send(ctx, event{approval: &a})
			if err == nil {
				return
			}
			e.watcher.pause(ctx, failures)
		}
	})
}

// pinned returns the startingCSV of the Subscriptions in a namespace. It omits those that have
// installed another version, because their startingCSV would be an upgrade.
func (e *engine) pinned(ctx context.Context, subscriptions cluster.Resource, namespace string) (versions []string, err error) {
	for i := range e.graph.Len() {
		o := e.graph.Nodes[i].Object
		version := openshift.StartingVersion(o.Unstructured)
		if version == "" || o.GetNamespace() != namespace {
			continue
		}
		live, err := e.client.Get(ctx, subscriptions, namespace, o.GetName())
		if apierrors.IsNotFound(err) {
			continue // OLM does not install it yet
		} else if err != nil {
			return nil, err
		}
		if installed := nested.String(live.Object, "status", "installedCSV"); installed == "" || installed == version {
			versions = append(versions, version)
		}
	}
	return versions, nil
}

// approvePinned approves an InstallPlan if it installs only pinned versions. The write fails if the
// InstallPlan has changed since it was read.
func (e *engine) approvePinned(ctx context.Context, a *approval, namespace string, pinned []string) error {
	plan, err := e.client.Get(ctx, installPlans, namespace, a.plan)
	if err != nil || nested.Bool(plan.Object, "spec", "approved") {
		return err
	}
	if !openshift.InstallsOnly(plan, pinned) {
		a.refusal = "the repository allows only " + strings.Join(pinned, ", ")
		return nil
	}
	patch := &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": plan.GetAPIVersion(), "kind": plan.GetKind(), "spec": map[string]any{"approved": true},
		"metadata": map[string]any{
			"namespace":       namespace,
			"name":            a.plan,
			"uid":             string(plan.GetUID()),
			"resourceVersion": plan.GetResourceVersion(),
		},
	}}
	body, err := patch.MarshalJSON()
	if err != nil {
		return fmt.Errorf("encode the approval: %w", err)
	}
	if _, err := e.client.Apply(ctx, cluster.Write{
		Resource: installPlans, Namespace: namespace, Name: a.plan, Body: body, Manager: manifests.FieldManager + "-approval",
	}); err != nil {
		return err
	}
	a.given = true
	e.Log.Info("approved an InstallPlan, because it installs only the startingCSV of Subscriptions", "installPlan", namespace+"/"+a.plan)
	return nil
}

// approved records the result of an attempt, for the progress and the report.
func (e *engine) approved(a *approval) {
	it := &e.items[a.item]
	if a.given {
		it.note = "Refloat approved InstallPlan " + a.plan
	}
	if a.plan == it.approval.plan {
		it.approval, e.tally.changed = *a, true
	}
}

// message describes the health of an accepted object.
func (it *item) message() string {
	switch a := it.approval; {
	case a.plan != it.seen.InstallPlan:
	case a.given:
		return "OLM has not started the approved InstallPlan " + a.plan
	case a.refusal != "":
		return it.seen.Message + " (Refloat did not approve it: " + a.refusal + ")"
	}
	return it.seen.Message
}
