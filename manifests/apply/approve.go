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
	it := &e.tracker.items[i]
	name := it.seen.InstallPlan
	if name == "" || name == it.approval.plan || it.phase != applied || e.tracker.stopping {
		return
	}
	it.approval = approval{item: i, plan: name}
	p := &approver{e.target, it.resource, e.objects[i].GetNamespace()}
	e.watcher.spawn(ctx, func() {
		for failures := 1; ctx.Err() == nil; failures++ {
			a := approval{item: i, plan: name}
			pinned, err := p.pinned(ctx)
			if err == nil && len(pinned) > 0 {
				err = p.approvePinned(ctx, &a, pinned)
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

// approver approves the InstallPlans of a namespace, as far as the repository names their versions.
type approver struct {
	*target
	subscriptions cluster.Resource
	namespace     string
}

// pinned returns the startingCSV of the Subscriptions in a namespace. It omits those that have
// installed another version, because their startingCSV would be an upgrade.
func (p *approver) pinned(ctx context.Context) (versions []string, err error) {
	for _, o := range p.objects {
		version := openshift.StartingVersion(o.Unstructured)
		if version == "" || o.GetNamespace() != p.namespace {
			continue
		}
		live, err := p.client.Get(ctx, p.subscriptions, p.namespace, o.GetName())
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
func (p *approver) approvePinned(ctx context.Context, a *approval, pinned []string) error {
	plan, err := p.client.Get(ctx, installPlans, p.namespace, a.plan)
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
			"namespace":       p.namespace,
			"name":            a.plan,
			"uid":             string(plan.GetUID()),
			"resourceVersion": plan.GetResourceVersion(),
		},
	}}
	body, err := patch.MarshalJSON()
	if err != nil {
		return fmt.Errorf("encode the approval: %w", err)
	}
	if _, err := p.client.Apply(ctx, cluster.Write{
		Resource: installPlans, Namespace: p.namespace, Name: a.plan, Body: body, Manager: manifests.FieldManager + "-approval",
	}); err != nil {
		return err
	}
	a.given = true
	p.Log.Info("approved an InstallPlan, because it installs only the startingCSV of Subscriptions", "installPlan", p.namespace+"/"+a.plan)
	return nil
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
