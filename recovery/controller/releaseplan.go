package controller

import (
	"context"
	"errors"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/cluster"
	"github.com/refloat-dev/refloat/manifests/drill"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/queue"
)

// ReleasePlan trusts the repository of a compromised plan again, with the rights of a user. It calls resumed
// for each object of Flux or Argo CD, and reports whether the cluster runs. The plan changes last, so the call
// can be repeated after an error.
func ReleasePlan(ctx context.Context, c client.Client, plan *v1alpha1.RecoveryPlan, resumed func(manifests.ID)) (running bool, err error) {
	if running, err = resumePlan(ctx, access.ForUser(c, ""), plan, resumed); err != nil {
		return false, err
	}
	return running, TrustAgain(ctx, c, plan)
}

// TrustAgain is the last step of ReleasePlan, which changes the plan.
func TrustAgain(ctx context.Context, c client.Client, plan *v1alpha1.RecoveryPlan) error {
	released := plan.DeepCopy()
	released.Spec.CompromisedSince = nil
	if err := c.Patch(ctx, released, client.MergeFrom(plan)); err != nil {
		return fmt.Errorf("remove spec.compromisedSince from plan %s: %w", plan.Name, err)
	}
	return nil
}

func resumePlan(ctx context.Context, a *access.Access, plan *v1alpha1.RecoveryPlan, resumed func(manifests.ID)) (running bool, err error) {
	busy, err := a.RunsThat(ctx, plan.Namespace, func(run *v1alpha1.RecoveryRun) bool { return usesHubs(run, plan.Name) }, queue.Unfinished())
	if err != nil {
		return false, err
	}
	if len(busy) > 0 {
		return false, fmt.Errorf("run %s is working on the cluster. Wait for it: refloat run watch %[1]s", busy[0].Name)
	}
	if err := newestPointIsClean(plan); err != nil {
		return false, err
	}
	config, _, err := a.Live(ctx, plan)
	if err == nil && config != nil {
		err = resumeGitOps(ctx, config, resumed)
	}
	return config != nil, err
}

// newestPointIsClean is needed because only a later point that can be read tells the store about the attack.
func newestPointIsClean(plan *v1alpha1.RecoveryPlan) error {
	points := plan.Status.Points
	switch i := slices.IndexFunc(points, func(p v1alpha1.RecoveryPoint) bool { return p.Problem == "" }); {
	case i >= 0 && points[i].Suspect:
		return fmt.Errorf("the newest recovery point was stored during the attack, so a schedule could fall back to it. First: refloat rebuild %s", plan.Name)
	case i < 0 && len(points) > 0: // the status lists only the newest ones
		return fmt.Errorf("none of the newest recovery points can be read, so a schedule might fall back to one of the attack. First fix or delete them: %s", points[0].Problem)
	}
	return nil
}

func resumeGitOps(ctx context.Context, config *rest.Config, resumed func(manifests.ID)) error {
	reader, err := cluster.New(config)
	if err != nil {
		return err
	}
	defer reader.Close()
	writer, err := dynamic.NewForConfig(config)
	if err != nil {
		return err
	}
	served := &cluster.Kinds{}
	if err := reader.Discover(ctx, served); err != nil {
		if _, aggregated := errors.AsType[*cluster.PartialError](err); !aggregated { // the kinds in question are CRDs
			return err
		}
	}
	for _, r := range served.Preferred() {
		if kinds.Of(r.GroupVersionKind().GroupKind()).Suspend == nil {
			continue
		}
		_, err := reader.List(ctx, r, func(u *unstructured.Unstructured) error {
			patch, err := drill.ResumePatch(u)
			if patch == nil {
				return err
			}
			_, err = writer.Resource(r.GroupVersionResource).Namespace(u.GetNamespace()).Patch(ctx, u.GetName(), types.MergePatchType, patch, metav1.PatchOptions{})
			if err == nil {
				resumed(manifests.IDOf(u))
			}
			return client.IgnoreNotFound(err)
		})
		if err != nil {
			return fmt.Errorf("resume %s: %w", r, err)
		}
	}
	return nil
}
