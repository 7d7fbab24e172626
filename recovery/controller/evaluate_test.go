package controller

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/capi/fake"
	"github.com/refloat-dev/refloat/internal/helper"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/lint"
	"github.com/refloat-dev/refloat/manifests/check/validate"
	"github.com/refloat-dev/refloat/manifests/render/sops"
	"github.com/refloat-dev/refloat/manifests/source/chart"
	"github.com/refloat-dev/refloat/manifests/source/git"
	"github.com/refloat-dev/refloat/providers/capi/template"
	"github.com/refloat-dev/refloat/recovery/check/verdict"
	"github.com/refloat-dev/refloat/recovery/engine"
)

// evaluate runs one evaluation and returns when the next one is due.
func (w *world) evaluate() time.Duration {
	w.t.Helper()
	result, err := w.r.planChecks.Reconcile(w.t.Context(), requestFor("plan"))
	w.must(err)
	return result.RequeueAfter
}

func (w *world) planned() *v1beta1.RecoveryPlan {
	w.t.Helper()
	plan := &v1beta1.RecoveryPlan{}
	w.must(w.store.Store.Get(w.t.Context(), types.NamespacedName{Namespace: namespace, Name: "plan"}, plan))
	return plan
}

// ready creates a plan that is old enough to be evaluated.
func (w *world) ready(change func(*v1beta1.RecoveryPlan)) {
	w.t.Helper()
	w.plan(change)
	w.clock.Step(time.Minute)
}

func withoutSecret(name string) func(*world) {
	return func(w *world) {
		w.must(w.store.Store.Delete(w.t.Context(), &corev1.Secret{Namespace: namespace, Name: name}))
	}
}

func failing(err error) func(*world) { return func(w *world) { w.engine.renderErr = err } }

func probing(answers ...git.Probed) func(*world) {
	return func(w *world) { w.engine.probed = answers }
}

type breakage struct {
	plan   func(*v1beta1.RecoveryPlan)
	world  func(*world)
	status metav1.ConditionStatus
	found  []string // checks, warnings with a w in front
	says   string
}

// breakages returns one way after the other to break a plan, and what refloat check says then.
func breakages() map[string]breakage {
	const url = "https://git.example.com/fleet.git"
	dead := git.Probed{URL: url, Err: errors.New("no route to host")}
	return map[string]breakage{
		"all is well": {status: "True"},
		"the cluster is there": {world: func(w *world) {
			w.verified("dev")
			w.writes, w.creates = 0, map[string]int{}
		}, status: "True"},
		"another plan serves": {world: func(w *world) {
			w.setActive("other", "spare", 1)
			w.must(w.r.active.Inform(w.t.Context(), w.planned()))
			w.writes, w.creates = 0, map[string]int{}
		}, status: "True", found: []string{"wActive"}, says: "plan other has been active for plan plan"},
		"a bootstrap Secret is gone": {world: withoutSecret("age"), status: "False", found: []string{"BootstrapSecrets"}, says: "spec.bootstrapSecrets[0]"},
		"two bootstrap Secrets are gone": {plan: func(p *v1beta1.RecoveryPlan) {
			p.Spec.BootstrapSecrets = append(p.Spec.BootstrapSecrets, v1beta1.BootstrapSecret{SecretRef: v1beta1.LocalSecretReference{Name: "other"}, Namespace: "x"})
		}, world: withoutSecret("age"), status: "False", found: []string{"BootstrapSecrets", "BootstrapSecrets"}, says: "Secret fleet/other"},
		"a bootstrap Secret is empty": {world: func(w *world) {
			withoutSecret("age")(w)
			w.must(w.store.Store.Create(w.t.Context(), &corev1.Secret{Namespace: namespace, Name: "age"}))
		}, status: "False", found: []string{"BootstrapSecrets"}, says: "is empty"},
		"credentials are gone": {plan: func(p *v1beta1.RecoveryPlan) { p.Spec.Source.SecretRef = &v1beta1.LocalSecretReference{Name: "git"} },
			world: probing(dead), status: "False", found: []string{"Secrets"}, says: "spec.source.secretRef"},
		"the signing key is gone": {plan: func(p *v1beta1.RecoveryPlan) {
			p.Spec.Verify.AttestationSecretRef = &v1beta1.LocalSecretReference{Name: "key"}
		}, status: "False", found: []string{"Secrets"}, says: "spec.verify.attestationSecretRef"},
		"Git is dead": {world: func(w *world) {
			probing(dead)(w)
			failing(&manifests.UnreachableError{URL: url, Reason: "no route to host", Why: manifests.NoAnswer})(w)
		}, status: "False", found: []string{"Git"}, says: "no route to host"},
		"Git is dead, the cache has the named commit": {world: probing(dead), status: "True", found: []string{"wGit"}, says: "only in the cache"},
		"a mirror is dead": {world: probing(git.Probed{URL: url, Tip: "1"}, git.Probed{URL: "mirror", Err: errors.New("refused")}),
			status: "True", found: []string{"wGit"}, says: "refused"},
		"the branch is gone": {world: failing(engine.InputFault("RepositoryUnusable", errors.New("no branch"))), status: "False", found: []string{"Git"}, says: "no branch"},
		"another repository is dead": {world: failing(fmt.Errorf("commit x: %w", &manifests.UnreachableError{URL: "https://elsewhere", Why: manifests.NoAnswer})),
			status: "False", found: []string{"Sources"}, says: "elsewhere"},
		"it does not render": {world: failing(engine.InputFault("StateInvalid", errors.New("a.yaml is no YAML"))), status: "False", found: []string{"Rendering"}, says: "a.yaml"},
		"a key is missing":   {world: failing(engine.InputFault("StateInvalid", fmt.Errorf("a.yaml: %w", &sops.MissingKeyError{}))), status: "False", found: []string{"Decryption"}, says: "a.yaml"},
		"a chart repository is dead": {world: failing(engine.InputFault("StateInvalid", fmt.Errorf("a.yaml: %w", &manifests.UnreachableError{Server: "chart repository", URL: "https://charts", Why: manifests.NoAnswer}))),
			status: "False", found: []string{"Charts"}, says: "https://charts"},
		"a chart is gone": {world: failing(engine.InputFault("StateInvalid", fmt.Errorf("a.yaml: %w", &chart.NotFoundError{Name: "podinfo"}))),
			status: "False", found: []string{"Charts"}, says: "podinfo"},
		"refloat-helper is missing": {world: failing(engine.InputFault("StateInvalid", fmt.Errorf("a.yaml: %w", &helper.UnavailableError{}))),
			status: "Unknown", found: []string{"wRendering"}, says: "could not be checked"},
		"rendering takes too long": {world: failing(fmt.Errorf("render: %w", context.DeadlineExceeded)), status: "Unknown", found: []string{"wRendering"}, says: "could not be checked"},
		"it renders to something else": {world: func(w *world) {
			w.engine.onRender = func(n int) error {
				w.engine.digest = fmt.Sprint("digest ", n)
				return nil
			}
		}, status: "False", found: []string{"Rendering"}, says: "renders differently each time"},
		"the pinned commit does not render": {world: func(w *world) {
			w.engine.onRender = func(n int) error {
				if n == 2 {
					return engine.InputFault("StateInvalid", errors.New("chart is gone"))
				}
				return nil
			}
		}, status: "False", found: []string{"Rendering"}, says: "render the same commit again"},
		"nothing to apply": {world: func(w *world) { w.engine.objects = 0 }, status: "False", found: []string{"Rendering"}, says: "no object"},
		"lint": {world: func(w *world) {
			w.engine.findings = []lint.Finding{
				{Rule: "missing", Severity: lint.Error, Object: manifests.ID{Kind: "Pod", Name: "p"}, Message: "it is missing", Fix: "Add it."},
				{Rule: "key", Severity: lint.Error, Object: manifests.ID{Kind: "Secret", Name: "s"}, Message: "canary"},
				{Rule: "luck", Severity: lint.Warning}, {Rule: "note", Severity: lint.Note},
			}
		}, status: "False", found: []string{"Lint", "Lint", "wLint"}, says: "missing: it is missing. Add it."},
		"a new cluster refuses an object": {world: func(w *world) {
			w.engine.rehearsal.Refusals = []manifests.Problem{{Object: manifests.ID{Kind: "Pod", Name: "p"}, File: "a.yaml", Line: 3, Message: "spec.hostname: too long"}}
			w.engine.rehearsal.Gaps = []validate.Gap{{Reason: "no answer", Count: 2, First: manifests.ID{Kind: "Pod", Name: "q"}}}
		}, status: "False", found: []string{"Validation", "wValidation"}, says: "Pod p (a.yaml:3) cannot be created, because the API server rejects it: spec.hostname: too long\nnot tested: 2 objects, such as Pod q: no answer"},
		"lint has a bug": {world: func(w *world) { w.engine.panicsOnLint = true }, status: "Unknown", found: []string{"wInternal"}, says: "bug in Refloat"},
		"another name": {world: func(w *world) { w.engine.sources = func(string) []template.Source { return fake.Sources("other") } },
			status: "False", found: []string{"ClusterManifests"}, says: "other"},
		"a provider is not installed": {world: func(w *world) {
			w.engine.sources = func(name string) []template.Source {
				o := &unstructured.Unstructured{}
				o.SetAPIVersion("infrastructure.cluster.x-k8s.io/v1beta2")
				o.SetKind("NobodysCluster")
				o.SetName(name)
				return append(fake.Sources(name), template.Source{Object: o, From: "a.yaml:1"})
			}
		}, status: "False", found: []string{"ClusterAPI"}, says: "is not served by the management cluster"},
		"a foreign object has the same name": {world: func(w *world) {
			o := fake.Sources("dev")[0].Object.DeepCopy()
			if o.GetKind() == "Cluster" {
				o = fake.Sources("dev")[1].Object.DeepCopy()
			}
			o.SetNamespace(namespace)
			w.must(client.IgnoreAlreadyExists(w.store.Store.Create(w.t.Context(), o)))
		}, status: "False", found: []string{"ClusterAPI"}},
		"it waits for a plan that is gone": {plan: func(p *v1beta1.RecoveryPlan) { p.Spec.After = []v1beta1.PlanReference{{Name: "gone"}} },
			status: "False", found: []string{"After"}, says: "spec.after[0]"},
		"its record has lost a failback": {world: func(w *world) {
			plan := w.planned()
			plan.Status.Active = &v1beta1.ActiveStatus{Plan: "plan", Cluster: "dev", Epoch: 2}
			w.must(w.store.Store.Status().Update(w.t.Context(), plan))
		}, status: "False", found: []string{"Active"}, says: "kubectl patch"},
		"its hub has no Secret": {plan: func(p *v1beta1.RecoveryPlan) {
			p.Spec.Hubs = []v1beta1.Hub{{Name: "hub", Type: "Hook", URL: "https://hub.example.com", SecretRef: &v1beta1.LocalSecretReference{Name: "gone"}}}
		}, status: "True", found: []string{"wHubs"}},
		"never drilled": {plan: func(p *v1beta1.RecoveryPlan) { p.Spec.Check.MaxDrillAge = &v1beta1.Duration{Duration: time.Hour} },
			status: "True", found: []string{"wLastDrill"}},
	}
}

// TestEveryBlockerStopsADeletion breaks the plan of a running cluster in each way. If refloat check finds a
// blocker, neither a teardown nor a rebuild may delete the cluster (design rules 12 and 17).
func TestEveryBlockerStopsADeletion(t *testing.T) {
	for name, test := range breakages() {
		if test.status != metav1.ConditionFalse && test.plan == nil {
			continue
		}
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.ready(test.plan)
			w.existing(earlier)
			if test.world != nil {
				test.world(w)
			}
			w.evaluate()
			blocked := meta.IsStatusConditionFalse(w.planned().Status.Conditions, v1beta1.ConditionRecoverable)
			for _, operation := range []v1beta1.Operation{v1beta1.OperationRebuild, v1beta1.OperationTeardown} {
				w.requestRun(string(operation), operation)
				w.until(string(operation), "its end", func(run *v1beta1.RecoveryRun) bool {
					w.clock.Step(time.Minute)
					return run.Status.FinishedAt != nil
				})
			}
			if deleted := len(w.deletes) > 0; deleted == blocked {
				t.Errorf("deleted: %t; refloat check found %v", deleted, w.planned().Status.Check.Findings)
			}
		})
	}
}

func TestLaterRunDisprovesBlockers(t *testing.T) {
	w := newWorld(t)
	w.ready(func(p *v1beta1.RecoveryPlan) {
		for _, name := range []string{"one", "two"} {
			secret := v1beta1.BootstrapSecret{SecretRef: v1beta1.LocalSecretReference{Name: name}, Namespace: "x"}
			p.Spec.BootstrapSecrets = append(p.Spec.BootstrapSecrets, secret)
		}
	})
	w.requestRun("first", v1beta1.OperationRebuild)
	message := w.finish("first").Status.Failure.Message
	w.evaluate()
	for _, name := range []string{"one", "two"} {
		if !strings.Contains(message, "Secret fleet/"+name) {
			t.Errorf("the run does not name Secret %s: %s", name, message)
		}
		secret := &corev1.Secret{Namespace: namespace, Name: name, Data: map[string][]byte{"a": {1}}}
		w.must(w.store.Store.Create(t.Context(), secret))
	}
	w.requestRun("second", v1beta1.OperationRebuild)
	w.succeeds("second")
	if status, why := verdict.Standing(w.planned(), w.clock.Now()); status != metav1.ConditionUnknown {
		t.Errorf("recoverable: %s %s", status, why)
	}
}

// TestEvaluation breaks one thing at a time. Only the status of the plan is written, once.
func TestEvaluation(t *testing.T) {
	for name, test := range breakages() {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.ready(test.plan)
			if test.world != nil {
				test.world(w)
			}
			w.evaluate()
			plan := w.planned()
			c := meta.FindStatusCondition(plan.Status.Conditions, v1beta1.ConditionRecoverable)
			if c == nil || c.Status != test.status {
				t.Fatalf("condition %+v, want %s; %+v", c, test.status, plan.Status.Check)
			}
			var found []string
			text := c.Message
			for _, b := range plan.Status.Check.Findings {
				mark := map[v1beta1.FindingSeverity]string{v1beta1.SeverityWarning: "w"}[b.Severity]
				found, text = append(found, mark+b.Check), text+"\n"+b.Message
			}
			if !slices.Equal(found, test.found) || !strings.Contains(text, test.says) || strings.Contains(text, "canary") {
				t.Errorf("found %q, want %q that say %q:\n%s", found, test.found, test.says, text)
			}
			if w.writes != 1 || len(w.creates) > 0 || len(w.deletes) > 0 {
				t.Errorf("%d writes, creates %v, deletes %v", w.writes, w.creates, w.deletes)
			}
		})
	}
}

// TestEvaluationsByTheClock checks that evaluations run on time, not while a run is working, and
// continue after a restart.
func TestEvaluationsByTheClock(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	evaluations := func(n int, when string) {
		t.Helper()
		if w.engine.renderings != 3*n { // each renders twice, and once for a drill
			t.Fatalf("%s: %d renderings, want %d", when, w.engine.renderings, 3*n)
		}
	}
	if wait := w.evaluate(); wait <= 0 || wait > 10*time.Second {
		t.Errorf("a new plan is looked at in %s", wait)
	}
	evaluations(0, "just made")
	w.clock.Step(10 * time.Second)
	wait := w.evaluate()
	evaluations(1, "ten seconds later")
	if wait < 27*time.Minute-time.Second || wait > 30*time.Minute {
		t.Errorf("it is looked again in %s", wait)
	}
	w.clock.Step(wait - 2*time.Second)
	w.replace()
	if w.evaluate() > 3*time.Second {
		t.Error("after a restart the time has moved")
	}
	evaluations(1, "after a restart, too early")
	w.clock.Step(2 * time.Second)
	w.evaluate()
	evaluations(2, "in time")

	w.requestRun("run", v1beta1.OperationRebuild)
	w.clock.Step(time.Hour)
	if wait := w.evaluate(); wait != time.Minute {
		t.Errorf("while a run waits: again in %s", wait)
	}
	evaluations(2, "while a run waits")
	w.finish("run")
	before := w.engine.renderings
	w.evaluate()
	if w.engine.renderings != before+3 {
		t.Error("it is not looked again after a run")
	}
	if last := w.planned().Status.LastProof(); last == nil || last.Name != "run" {
		t.Errorf("last drill %+v", last)
	}
	w.clock.Step(time.Second)
	w.evaluate()
	if w.engine.renderings != before+3 {
		t.Error("it is looked again and again after a run")
	}
}

// TestEvaluationDuringApproval checks that a run that waits for approval does not delay
// evaluations.
func TestEvaluationDuringApproval(t *testing.T) {
	w := newWorld(t)
	w.ready(func(p *v1beta1.RecoveryPlan) { p.Spec.Teardown.Policy = v1beta1.TeardownNeedsApproval })
	w.verified("dev")
	w.requestRun("run", v1beta1.OperationRebuild)
	w.until("run", "its approval", func(run *v1beta1.RecoveryRun) bool { return run.Status.Approval != nil })
	before := w.engine.renderings
	w.evaluate()
	if w.engine.renderings != before+3 {
		t.Error("no evaluation while a run waits for approval")
	}
}

// TestEvaluationWhileOthersWrite checks that concurrent changes are kept, and that the status names
// the evaluated generation.
func TestEvaluationWhileOthersWrite(t *testing.T) {
	w := newWorld(t)
	w.ready(func(p *v1beta1.RecoveryPlan) { p.Generation = 1 })
	edited := false
	w.fail = func(_ string, o client.Object) error {
		if _, plan := o.(*v1beta1.RecoveryPlan); !plan || edited {
			return nil
		}
		edited = true
		plan := w.planned()
		plan.Generation++
		plan.Spec.State[0].Path = "elsewhere"
		w.must(w.store.Store.Update(t.Context(), plan))
		plan.Status.LastRuns = []v1beta1.LastRun{{Name: "other", FinishedAt: metav1.NewTime(w.clock.Now().Add(-time.Hour))}}
		w.must(w.store.Store.Status().Update(t.Context(), plan))
		return nil
	}
	if wait := w.evaluate(); wait != time.Second {
		t.Errorf("looked again in %s", wait)
	}
	plan := w.planned()
	c := meta.FindStatusCondition(plan.Status.Conditions, v1beta1.ConditionRecoverable)
	if c == nil || plan.Generation == c.ObservedGeneration || plan.Status.LastRun() == nil {
		t.Fatalf("generation %d, %+v, last run %+v", plan.Generation, c, plan.Status.LastRun())
	}
	w.evaluate()
	if c := meta.FindStatusCondition(w.planned().Status.Conditions, v1beta1.ConditionRecoverable); c.ObservedGeneration != plan.Generation || w.engine.asked.StatePaths[0] != "elsewhere" {
		t.Errorf("%+v, rendered %q", c, w.engine.asked.StatePaths)
	}
}

// TestEvaluationOnRequest checks that each request leads to one evaluation, even if the plan has no
// regular ones.
func TestEvaluationOnRequest(t *testing.T) {
	w := newWorld(t)
	w.ready(func(p *v1beta1.RecoveryPlan) { p.Spec.Check.Every = &v1beta1.Duration{} })
	for i, request := range []string{"", "a", "a", "b"} {
		plan := w.planned()
		plan.Annotations = map[string]string{keys.AnnotationCheck: request}
		w.must(w.store.Store.Update(t.Context(), plan))
		if wait := w.evaluate(); wait != 0 {
			t.Errorf("looked again in %s", wait)
		}
		if want := []int{0, 3, 3, 6}[i]; w.engine.renderings != want {
			t.Errorf("request %d: %d renderings, want %d", i, w.engine.renderings, want)
		}
	}
}
