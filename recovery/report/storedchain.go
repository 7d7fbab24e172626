package report

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"io"

	corev1 "k8s.io/api/core/v1"
	apiequality "k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/recovery"
)

// maxChainTries limits how often the reports are read again because a new one was added.
const maxChainTries = 5

// CheckStoredChain checks the reports that the management cluster has of a plan, together with copies
// of earlier ones. It returns an error if they cannot be read.
func CheckStoredChain(ctx context.Context, c client.Reader, plan *v1alpha1.RecoveryPlan, copies []Held) (*Verdict, error) {
	before := plan
	for range maxChainTries {
		held, runs, err := heldReports(ctx, c, plan.Namespace, plan.Name)
		if err != nil {
			return nil, err
		}
		after := &v1alpha1.RecoveryPlan{}
		if err := c.Get(ctx, client.ObjectKeyFromObject(plan), after); err != nil {
			return nil, fmt.Errorf("read the plan: %w", err)
		}
		if apiequality.Semantic.DeepEqual(before.Status.Reports, after.Status.Reports) {
			return CheckChain(after, append(held, copies...), runs), nil
		}
		before = after // a run finished meanwhile
	}
	return nil, fmt.Errorf("runs of plan %s end faster than their reports can be read; try again", plan.Name)
}

// heldReports returns the stored reports of a plan and the UIDs of its runs. It finds reports by
// the names of the runs, because a status could have been changed.
func heldReports(ctx context.Context, c client.Reader, namespace, plan string) ([]Held, map[types.UID]bool, error) {
	list := &v1alpha1.RecoveryRunList{}
	if err := c.List(ctx, list, client.InNamespace(namespace)); err != nil {
		return nil, nil, fmt.Errorf("list runs: %w", err)
	}
	runs := map[types.UID]bool{}
	var held []Held
	for i := range list.Items {
		run := &list.Items[i]
		if run.Spec.PlanRef.Name != plan {
			continue
		}
		runs[run.UID] = true
		stored := &corev1.ConfigMap{}
		key := client.ObjectKey{Namespace: namespace, Name: recovery.ReportName(run)}
		err := c.Get(ctx, key, stored)
		if apierrors.IsNotFound(err) {
			continue // the chain shows whether it is missing
		}
		if err != nil {
			return nil, nil, fmt.Errorf("read the report in ConfigMap %s: %w", key, err)
		}
		raw, err := RawFromConfigMap(stored)
		held = append(held, Held{Name: run.Name, Raw: raw, Err: err})
	}
	return held, runs, nil
}

// WriteText writes the verdict with its problems and remarks.
func (v *Verdict) WriteText(out io.Writer) error {
	w := &bytes.Buffer{}
	text := map[State]string{
		Intact: "intact", Broken: "BROKEN", Unknown: "no reports found",
	}[v.State]
	if v.State == Unknown && v.Length > 0 {
		text = "nothing is proven, because no other report holds the digests of these"
	}
	if v.Length > 0 {
		text += fmt.Sprintf(": %d reports, %d found and verified", v.Length, v.Proven)
	}
	fmt.Fprintln(w, text)
	for _, p := range v.Problems {
		fmt.Fprintf(w, "  %s: %s\n", cmp.Or(p.Kind, "problem"), p.What)
	}
	for _, p := range v.Remarks {
		fmt.Fprintf(w, "  note: %s\n", p.What)
	}
	if v.Head != "" {
		fmt.Fprintf(w, "digest of the last: %s\n", v.Head)
	}
	_, err := out.Write(Printable(w.Bytes()))
	return err
}
