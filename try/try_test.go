package try

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/apply"
	"github.com/refloat-dev/refloat/manifests/check/lint"
	"github.com/refloat-dev/refloat/manifests/drill"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/recovery/report"
)

// rejected changes the last object of a report to one that the API server did not accept.
func rejected(why apply.Rejection, r *report.Report) *report.Report {
	o := &r.Waves[0].Objects[len(r.Waves[0].Objects)-1]
	o.AppliedAt, o.Rejection = nil, string(why)
	return r
}

func TestVerdict(t *testing.T) {
	verified := &report.Report{Verification: &report.Verification{Rendered: 1, Matched: 1}, RecoveryTimeSeconds: new(1.0)}
	failed := func(applied *time.Time, message string) *report.Report {
		return &report.Report{
			Failure: &v1beta1.Failure{Phase: "Waves", Message: "Pod a/b: " + message},
			Waves:   []report.Wave{{Objects: []report.Object{{ID: "Pod a/b", Origin: "a.yaml:3", Failed: true, Attempts: 1, AppliedAt: applied, Message: message}}}},
		}
	}
	skipped := func(file string, line int) *report.Report {
		r := *verified
		r.Unread = []manifests.Problem{manifests.Problemf(manifests.NotChecked, manifests.Origin{File: file, Line: line}, "no chart")}
		return &r
	}
	anyNode := *verified
	anyNode.Drilled = []drill.Change{{Rule: "Allowed"}, {Rule: drill.NodesRule, Demand: "a"}}
	const unknown = "unknown, because the drill did not finish"
	for name, test := range map[string]struct {
		unread, omitted int
		drill           *report.Report
		want            string
	}{
		"verified":                  {0, 0, verified, "yes"},
		"a chart is missing":        {1, 0, verified, "yes, but 1 chart could not be checked"},
		"objects were left out":     {0, 2, verified, "yes"},
		"they may be from a chart":  {1, 2, verified, "yes, but 1 chart could not be checked"},
		"node labels were ignored":  {0, 0, &anyNode, "yes"},
		"only the drill skips":      {0, 0, skipped("b.yaml", 1), "yes, but the drill skipped 1 source"},
		"both skip":                 {1, 0, skipped("a.yaml", 3), "yes, but 1 chart could not be checked"},
		"refused":                   {0, 0, failed(nil, "forbidden"), "no"},
		"refused, without a chart":  {1, 0, failed(nil, "namespace a not found"), unknown},
		"invalid, without a chart":  {1, 0, rejected(apply.RejectionInvalid, failed(nil, `Pod "b" is invalid`)), "no; also, 1 chart could not be checked"},
		"invalid, values hidden":    {1, 0, rejected(apply.RejectionInvalid, failed(nil, "the API server refused the Pod (Invalid): spec")), "no; also, 1 chart could not be checked"},
		"invalid, named webhook":    {0, 0, rejected(apply.RejectionInvalid, failed(nil, `Pod "webhook" is invalid`)), "no"},
		"a webhook does not answer": {0, 0, rejected(apply.RejectionWebhookFailed, failed(nil, "conversion webhook failed")), unknown},
		"not healthy in time":       {0, 0, failed(&time.Time{}, "no node has a GPU"), unknown},
		"no result":                 {0, 0, &report.Report{}, unknown},
	} {
		found := &lint.Report{}
		for range test.unread {
			found.Add(manifests.NotChecked, lint.Warning, manifests.Origin{File: "a.yaml", Line: 3}, "a chart is skipped")
			found.Findings[0].Object.Kind = "HelmRelease"
		}
		c := Linted([]string{"."}, found, nil)
		c.Drilled(test.drill, "v1.36.3", test.omitted)
		if c.Answer() != "Would come up: "+test.want || c.Failed() != strings.HasPrefix(test.want, "no") || !c.Failed() && c.Incomplete() == (test.want == "yes") {
			t.Errorf("%s: %s; failed %t, incomplete %t", name, c.Answer(), c.Failed(), c.Incomplete())
		}
	}
}

func TestMissingCRDKeepsTheDrillFromAPlainYes(t *testing.T) {
	found := &lint.Report{}
	found.Add(manifests.MissingDefinition, lint.Warning, manifests.Origin{File: "a.yaml"}, "something may create it")
	c := Linted([]string{"."}, found, nil)
	c.Drilled(&report.Report{Verification: &report.Verification{Rendered: 1, Matched: 1}, RecoveryTimeSeconds: new(1.0)}, "v1.36.3", 2)
	if c.Answer() != "Would come up: yes, but the drill left out 2 objects with CRDs from elsewhere" {
		t.Error(c.Answer())
	}
}

func TestOutlookAfterADrill(t *testing.T) {
	const stuck = "Would come up: not by itself, because Flux is stuck"
	for want, drill := range map[string]*report.Report{
		stuck: {Verification: &report.Verification{Rendered: 1, Matched: 1}, RecoveryTimeSeconds: new(1.0)},
		stuck + "; also, the drill did not finish": {},
	} {
		c := Linted([]string{"."}, &lint.Report{Findings: []lint.Finding{{Outlook: lint.Stuck, Gap: "Flux is stuck"}}}, nil)
		if c.Drilled(drill, "v1.36.3", 0); c.Answer() != want || !c.Incomplete() {
			t.Errorf("got %q, want %q", c.Answer(), want)
		}
	}
}

func TestVerdictWithContainers(t *testing.T) {
	const crash = "pod b: container c ended with exit code 1; its log ends with: "
	failed := func(cause, message string, others ...report.Object) *report.Report {
		o := report.Object{ID: "Job a/b", Failed: true, Attempts: 1, AppliedAt: &time.Time{}, Cause: cause, Message: message, OutputShown: strings.HasPrefix(message, crash)}
		return &report.Report{Failure: &v1beta1.Failure{Message: "Job a/b: " + message}, Waves: []report.Wave{{Objects: append(others, o)}}}
	}
	hook := report.Object{ID: "Job a/hook", Status: report.StatusNotProvable, Unpulled: []string{"x:1", "y:1"}}
	verified := &report.Report{RecoveryTimeSeconds: new(1.0), Waves: []report.Wave{{Objects: []report.Object{hook}}}, Verification: &report.Verification{
		Rendered: 1, Matched: 1, Details: report.Details{NotProvable: []report.Finding{{Unpulled: []string{"y:1", "z:1"}}}},
	}}
	for name, test := range map[string]struct {
		in            Sandbox
		drill         *report.Report
		want, finding string
	}{
		"images are not pulled":    {Sandbox{}, verified, "yes, but 3 images could not be pulled", ""},
		"crash":                    {Sandbox{}, failed("Crash", crash+"bad flag"), "no", "bad flag. If it needs other machines, add --egress"},
		"network error":            {Sandbox{}, failed("Crash", crash+"lookup db: no such host"), "unknown", "without --egress"},
		"network error, egress":    {Sandbox{Egress: true}, failed("Crash", crash+"lookup db: no such host"), "no", "no such host"},
		"log not shown":            {Sandbox{}, failed("Crash", "its output is not shown"), "unknown", "without --egress"},
		"crash, placeholder":       {Sandbox{Placeholders: true}, failed("Crash", crash), "unknown", "--bootstrap-file"},
		"crash, image not pulled":  {Sandbox{}, failed("Crash", crash, hook), "unknown", "that the drill does not have"},
		"crash of a node agent":    {Sandbox{}, failed("NodeAgentCrash", crash), "unknown", "uses its node"},
		"Job without pods":         {Sandbox{Egress: true}, failed("Crash", "the Job failed: BackoffLimitExceeded"), "no", "Job a/b does not come up"},
		"no such image":            {Sandbox{}, failed("ImageNotFound", "not found", hook), "no; also, 2 images could not be pulled", "not found"},
		"no image, placeholder":    {Sandbox{Placeholders: true}, failed("ImageNotFound", "not found"), "unknown", "--bootstrap-file"},
		"bad name, placeholder":    {Sandbox{Placeholders: true}, failed("ImageInvalid", "InvalidImageName"), "unknown", "--bootstrap-file"},
		"image must be on nodes":   {Sandbox{}, failed("ImageNotOnNode", "ErrImageNeverPull"), "unknown", "the drill stopped"},
		"probe":                    {Sandbox{}, failed("Probe", "readiness probe failed"), "unknown", "readiness probe failed"},
		"a webhook denies":         {Sandbox{}, rejected(apply.RejectionDenied, failed("", `admission webhook "w" denied the request`)), "no", "refuses Job a/b"},
		"a webhook has no network": {Sandbox{}, rejected(apply.RejectionDenied, failed("", `admission webhook "w" denied the request: dial tcp`)), "unknown", "the drill stopped"},
		"a webhook is down":        {Sandbox{}, rejected(apply.RejectionWebhookFailed, failed("", "failed calling webhook")), "unknown", "the drill stopped"},
	} {
		c := Linted([]string{"."}, &lint.Report{}, nil)
		c.Sandbox = test.in
		c.Sandbox.Containers = true
		c.Drilled(test.drill, "v1.36.3", 0)
		answer := strings.TrimSuffix(c.Answer(), ", because the drill did not finish")
		if answer != "Would come up: "+test.want || c.Failed() != (c.Verdict == No) || test.finding != "" && !strings.Contains(c.Findings[0].Message, test.finding) {
			t.Errorf("%s: %s; %+v", name, answer, c.Findings)
		}
	}
}

func TestBaseHidesOnlyOldFindings(t *testing.T) {
	base := &lint.Report{Findings: []lint.Finding{
		{Fingerprint: "same", Severity: lint.Error}, {Fingerprint: "worse", Severity: lint.Warning},
		{Fingerprint: "more", Severity: lint.Error}, {Fingerprint: "unread", Rule: "not-checked"},
	}}
	now := &lint.Report{Findings: []lint.Finding{
		base.Findings[0], {Fingerprint: "worse", Severity: lint.Error}, {Fingerprint: "more", Also: []manifests.ID{{}}, Severity: lint.Error}, base.Findings[3],
	}}
	if c := Linted(nil, now, base); c.Old != 1 || c.Findings[0].Fingerprint != "worse" {
		t.Errorf("%d old, new: %+v", c.Old, c.Findings)
	}
}

func TestPlanOmitsKindsWithoutCRD(t *testing.T) {
	var objects []manifests.Object
	for _, k := range [][2]string{
		{"apiextensions.k8s.io/v1", "CustomResourceDefinition"}, {"example.com/v1", "Known"}, {"example.com/v1", "Unknown"}, {"example.com/v1", "Unknown"},
		{"apps/v1", "Deployment"}, {"admissionregistration.k8s.io/v1", "ValidatingWebhookConfiguration"}, {"argoproj.io/v1alpha1", "Application"},
	} {
		objects = append(objects, manifests.Object{Unstructured: &unstructured.Unstructured{Object: map[string]any{
			"apiVersion": k[0], "kind": k[1], "spec": map[string]any{"group": "example.com", "names": map[string]any{"kind": "Known"}},
		}}})
	}
	plan, omitted := Plan(Request{Objects: objects})
	if drain := plan.Spec.Teardown.Drain.Policy; drain != "Skip" {
		t.Errorf("drain policy %q: the cleanup would wait for finalizers", drain)
	}
	got := fmt.Sprint(omitted)
	for _, o := range plan.Spec.Drill.Overrides {
		got += fmt.Sprintf(", %s %s", o.Action, o.Kind)
	}
	if want := "2, Omit Unknown, Keep Deployment, Omit Application"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	// With a route out, the Deployment could be external-dns with the credentials of production.
	if plan, _ = Plan(Request{Objects: objects, Egress: true}); len(plan.Spec.Drill.Overrides) != 2 || plan.Spec.Teardown.Drain.Policy != "" {
		t.Errorf("with egress: %+v, %+v", plan.Spec.Drill.Overrides, plan.Spec.Teardown.Drain)
	}
}

func TestSecretsWithOneName(t *testing.T) {
	secret := func(namespace, value string) gitops.BootstrapSecret {
		return gitops.BootstrapSecret{Kind: "Secret", Namespace: namespace, Name: "db", Data: map[string][]byte{"key": []byte(value)}}
	}
	named := gitops.BootstrapSecret{Kind: "Secret", Namespace: "c", Name: "db"}
	got, err := Secrets([]gitops.BootstrapSecret{named, secret("a", "x"), secret("b", "x"), named, {Kind: "ConfigMap", Name: "vars"}})
	if err != nil || len(got) != 1 || string(got[0].Data["key"]) != "x" {
		t.Errorf("the same content: %v, %v", got, err)
	}
	if _, err := Secrets([]gitops.BootstrapSecret{secret("a", "x"), secret("b", "y")}); err == nil || !strings.Contains(err.Error(), "a/db and b/db differ") {
		t.Errorf("different content: %v", err)
	}
}

func TestAnswerCountsTheGapsThatDoNotDecideIt(t *testing.T) {
	c := Linted([]string{"."}, &lint.Report{Findings: []lint.Finding{{Severity: lint.Error}}}, nil, "a", "b", "c", "d")
	if got, want := c.Answer(), "Would come up: no; also, a, and b, and -o json lists 2 more gaps"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestDemandsForNodesAreNeeds(t *testing.T) {
	gpu := drill.Change{Rule: drill.NodesRule, Demand: "example.com/gpu"}
	c := Linted([]string{"."}, &lint.Report{}, nil)
	c.Drilled(&report.Report{
		Verification: &report.Verification{Rendered: 1, Matched: 1}, RecoveryTimeSeconds: new(1.0), Drilled: []drill.Change{gpu, gpu},
	}, "v1.36.0", 0)
	if len(c.Needs) != 1 || c.Needs[0].What != "a machine with example.com/gpu" {
		t.Errorf("needs: %v", c.Needs)
	}
}
