package main

import (
	"context"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/fleet/baseline"
	"github.com/refloat-dev/refloat/manifests/verify"
)

// compareBaseline compares the clusters of the namespace with the manifests that they share.
func (o *verifyOptions) compareBaseline(ctx context.Context, env terminal, names []string) error {
	allowed, err := o.allowed()
	if err != nil {
		return err
	}
	c, e, namespace, err := connectWithEngine(env)
	if err != nil {
		return err
	}
	selector, err := labels.Parse(o.selector)
	if err != nil {
		return usageError("--selector: %w", err)
	}
	plans, err := selectPlans(ctx, c, namespace, selector)
	if err != nil {
		return err
	}
	from, err := baseline.Choose(plans, o.target.paths, append(names, "")[0])
	if err != nil {
		return usageError("%w", err)
	}
	r, err := (&baseline.Survey{Client: c, Engine: e, Allowed: allowed, AllowExtra: o.allowExtra}).Report(ctx, plans, from)
	if err != nil {
		return err
	}
	switch o.output {
	case "":
		err = baseline.WriteText(env.Out, r)
	case "html":
		err = baseline.WriteHTML(env.Out, r, time.Now())
	default:
		err = o.output.write(env.Out, r)
	}
	switch {
	case err != nil || r.Result == baseline.Matches:
		return err
	case r.Result == baseline.Differs:
		return errFailed
	}
	return errUnknown
}

// allowed returns the allowed differences.
func (o *verifyOptions) allowed() (verify.Allowances, error) {
	if o.allowedFile == "" {
		return nil, nil
	}
	return parseFile("--allowed", o.allowedFile, maxSmallFile, verify.ParseAllowances)
}

// selectPlans returns the selected plans, sorted by name. It fails if there are none.
func selectPlans(ctx context.Context, c client.Client, namespace string, selector labels.Selector) ([]v1beta1.RecoveryPlan, error) {
	ctx, cancel := context.WithTimeout(ctx, baseline.Timeout)
	defer cancel()
	list := &v1beta1.RecoveryPlanList{}
	if err := c.List(ctx, list, client.InNamespace(namespace), client.MatchingLabelsSelector{Selector: selector}); err != nil {
		return nil, explain(err, "list plans")
	}
	if len(list.Items) == 0 && !selector.Empty() {
		return nil, usageError("no plans in namespace %q match %s. List their labels: kubectl get recoveryplans -n %[1]s --show-labels",
			namespace, selector)
	}
	if len(list.Items) == 0 {
		return nil, usageError("no plans found in namespace %q. List plans: refloat get plans", namespace)
	}
	slices.SortFunc(list.Items, func(a, b v1beta1.RecoveryPlan) int { return strings.Compare(a.Name, b.Name) })
	return list.Items, nil
}
