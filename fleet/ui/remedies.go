package ui

import (
	"regexp"
	"strings"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/fleet/request"
	"github.com/refloat-dev/refloat/fleet/status"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery/consent"
	"github.com/refloat-dev/refloat/recovery/queue"
	"github.com/refloat-dev/refloat/recovery/states"
)

// remedies are the buttons for the advice about a failed run.
type remedies struct {
	Row          row
	Retry, Point bool
	// Expect is the cluster that a rebuild from a recovery point deletes; without a UID if there is none.
	Expect       v1beta1.Expectation
	Consequences []string
}

// addRemedies completes the advice about a failed run. A user who cannot read the plan gets no recovery point and no buttons.
func (v *visit) addRemedies(d *runDetails, o *status.Overview) (err error) {
	plan := &v1beta1.RecoveryPlan{}
	key := client.ObjectKey{Namespace: d.Run.Namespace, Name: d.Run.Spec.PlanRef.Name}
	if err := v.viewer.client.Get(v.ctx, key, plan); err != nil {
		return withoutHidden(err)
	}
	d.Answer.OfferPoint(d.Run, plan, "")
	c := o.Find(plan.Namespace, plan.Name)
	if c == nil {
		return nil
	}
	r := &remedies{Row: row{c, v.now}}
	d.Remedies = r
	broken := c.Gone || c.State.Level() == states.Bad
	if !broken || c.Run != nil { // the advice may be old, and must not invite the deletion of a working cluster
		return nil
	}
	r.Retry = d.Answer.Retry && !c.Gone && queue.WhyNoRetry(d.Run, plan.UID) == ""
	r.Point = d.Answer.Point
	r.Consequences = consent.OfPlans(plan, plan, v1beta1.OperationRebuild, true).Lines()
	r.Expect, err = request.Expect(v.ctx, v.viewer.client, plan)
	return withoutHidden(err)
}

// retry deletes nothing. The controller checks that the cluster is still the one of the failed run.
func retry(v *visit) error {
	failed, plan := &v1beta1.RecoveryRun{}, &v1beta1.RecoveryPlan{}
	if err := v.get(failed); err != nil {
		return err
	}
	if err := v.viewer.client.Get(v.ctx, client.ObjectKey{Namespace: failed.Namespace, Name: failed.Spec.PlanRef.Name}, plan); err != nil {
		return err
	}
	if why := queue.WhyNoRetry(failed, plan.UID); why != "" {
		return request.RefusedError("the run cannot be retried: " + why)
	}
	return v.start(plan, "retry", v1beta1.RecoveryRunSpec{
		Operation: v1beta1.OperationRebuild,
		Rebuild:   v1beta1.RebuildRequest{RetryOf: failed.Name},
	})
}

// restore rebuilds a cluster from its last verified recovery point. The consent is only for the cluster that the viewer saw.
func restore(v *visit) error {
	plan := &v1beta1.RecoveryPlan{}
	if err := v.get(plan); err != nil {
		return err
	}
	expect, err := request.Expect(v.ctx, v.viewer.client, plan)
	switch {
	case err != nil:
		return err
	case expect.ClusterUID != types.UID(v.r.PostFormValue("uid")):
		return request.RefusedError("the cluster has changed since you opened the page. Review it again")
	case expect.ClusterUID != "" && v.r.PostFormValue("cluster") != expect.Cluster:
		return request.RefusedError("nothing was started. Type the name of the cluster that the rebuild deletes: " + expect.Cluster)
	}
	return v.start(plan, "rebuild", v1beta1.RecoveryRunSpec{
		Operation: v1beta1.OperationRebuild,
		Expect:    expect,
		Point:     &v1beta1.PointSelector{},
	})
}

// command matches a command after a colon, and the words that may follow it in a sentence.
var command = regexp.MustCompile(`: ((?:refloat|kubectl|clusterctl) .*?)(?:[;,] |( \(| and )|$)`)

// word matches a flag with its value, or another word of a command.
var word = regexp.MustCompile(`-\S+ [^-\s]\S*|\S+`)

// step is a part of an advice: some words, and the command that they introduce, if any.
type step struct{ Text, Command string }

// stepsOf splits an advice at its commands. Do not pass it a message of a cluster, which could offer its own command to copy.
func stepsOf(advice string) (steps []step) {
	marked := command.ReplaceAllString(text.Line(advice, maxMessage), ":\t$1\n$2")
	for line := range strings.Lines(marked) {
		words, code, _ := strings.Cut(strings.TrimSpace(line), "\t")
		steps = append(steps, step{words, code})
	}
	return steps
}
