package main

import (
	"cmp"
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/internal/text"
)

func policyRow(p *v1alpha1.FailoverPolicy) (columns, wide []string) {
	run := ""
	if o := p.Status.Outage; o != nil && !o.Untouched { // the run was withdrawn before it changed anything
		run = o.Run
	}
	return []string{
		p.Name, p.Spec.PlanRef.Name, string(p.Spec.Mode), reasonOf(p, v1alpha1.ConditionClusterHealthy), signalsOf(p), armedOf(p), cmp.Or(run, none),
	}, nil
}

// signalsOf returns the number of signals in each state.
func signalsOf(p *v1alpha1.FailoverPolicy) string {
	counts := map[v1alpha1.SignalState]int{}
	for _, s := range p.Status.Signals {
		counts[s.State]++
	}
	var parts []string
	for _, state := range []v1alpha1.SignalState{v1alpha1.SignalFailing, v1alpha1.SignalSilent, v1alpha1.SignalUnknown, v1alpha1.SignalHealthy} {
		if n := counts[state]; n > 0 {
			parts = append(parts, fmt.Sprintf("%d %s", n, state))
		}
	}
	return cmp.Or(strings.Join(parts, ", "), "<none>")
}

// reasonOf returns the reason of a condition.
func reasonOf(p *v1alpha1.FailoverPolicy, kind string) string {
	c := meta.FindStatusCondition(p.Status.Conditions, kind)
	if c == nil {
		return "<unknown>"
	}
	return c.Reason
}

// whyNotArmed explains the reasons that occur in normal operation.
var whyNotArmed = map[string]string{
	"NoCluster": "cluster is down", "NotActive": "cluster is not active", "CoolingDown": "started a run recently",
	"AwaitingApproval": "run is waiting for approval", "RunInProgress": "run is in progress",
}

func armedOf(p *v1alpha1.FailoverPolicy) string {
	c := meta.FindStatusCondition(p.Status.Conditions, v1alpha1.ConditionArmed)
	switch ready := meta.FindStatusCondition(p.Status.Conditions, v1alpha1.ConditionReady); {
	case c == nil:
		return "<unknown>"
	case ready != nil && ready.Status == metav1.ConditionFalse && (c.Status == metav1.ConditionTrue || c.Reason == ready.Reason):
		return map[bool]string{true: "yes, but ", false: "no: "}[c.Status == metav1.ConditionTrue] + text.Line(ready.Message, 300)
	case c.Status == metav1.ConditionTrue:
		return "yes"
	}
	return "no (" + cmp.Or(whyNotArmed[c.Reason], c.Reason) + ")"
}
