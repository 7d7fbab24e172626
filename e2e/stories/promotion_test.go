//go:build real

package stories

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

const qaPlan, prodPlan = "stage-qa", "stage-prod"

// TestFromQAToProduction promotes a commit with the approval of a second user, and then compares both
// clusters with their baseline.
func TestFromQAToProduction(t *testing.T) {
	parallel(t)
	s := newStages(t)
	s.startByHand()
	s.verifyInQA()
	s.promote()
	s.compare()
	s.drift()

	box.must(t, "teardown", qaPlan, "-n", "default", "--confirm", qaPlan)
	s.approve(s.awaitsApproval("teardown"))
	assertGone(t, prodPlan)
}

// stages are two plans of one repository. The commits differ in the version of the shop.
type stages struct {
	t                *testing.T
	repo             *repository
	first, candidate string
}

func newStages(t *testing.T) *stages {
	s := &stages{t: t, repo: newRepository(t, map[string]string{
		"base/namespace.yaml":     aNamespace,
		"base/policy.yaml":        stageSettings("policy", "audit: strict"),
		qaPlan + "/region.yaml":   stageSettings("region", "name: eu"),
		prodPlan + "/region.yaml": stageSettings("region", "name: us"),
	})}
	s.first, s.candidate = s.release("v1"), s.release("v2")
	return s
}

func stageSettings(name, data string) string {
	return fmt.Sprintf("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: %s, namespace: fine}\ndata: {%s}\n", name, data)
}

func (s *stages) release(version string) (commit string) {
	return s.repo.commit(s.t, map[string]string{"base/shop.yaml": stageSettings("shop", "version: "+version)})
}

// plan writes the file of a plan. follows says where it gets its commits.
func (s *stages) plan(name, follows, extra string) string {
	file := s.repo.plan(s.t, name, extra, "base", name)
	content, err := os.ReadFile(file)
	check(s.t, err)
	changes := strings.NewReplacer("ref: {branch: main}", follows, "namespace: default}", "namespace: default, labels: {fleet: stages}}")
	check(s.t, os.WriteFile(file, []byte(changes.Replace(string(content))), 0o600))
	return file
}

func (s *stages) patchProd(user, patch string) error {
	plan := &v1beta1.RecoveryPlan{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: prodPlan}}
	return as(s.t, user).Patch(s.t.Context(), plan, client.RawPatch(types.MergePatchType, []byte(patch)))
}

// says runs a command and checks its exit code and output. Spaces in a text match any number of them.
func (s *stages) says(command string, code int, texts ...string) result {
	s.t.Helper()
	r := box.run(s.t, append(strings.Fields(command), "-n", "default")...)
	message := r.stdout + r.stderr
	if r.code != code {
		s.t.Fatalf("refloat %s: exit code %d, want %d\n%s", command, r.code, code, message)
	}
	for _, text := range texts {
		if !regexp.MustCompile(strings.ReplaceAll(regexp.QuoteMeta(text), " ", `\s+`)).MatchString(message) {
			s.t.Errorf("refloat %s does not say %q:\n%s", command, text, message)
		}
	}
	if strings.Contains(message, "Canary") {
		s.t.Errorf("refloat %s shows a credential:\n%s", command, message)
	}
	return r
}

// startByHand creates the cluster of prod at a commit that qa never had.
func (s *stages) startByHand() {
	follows := fmt.Sprintf("promotedFrom: {plan: %s, verifiedFor: 240h}", qaPlan)
	file := s.plan(prodPlan, follows, "  teardown: {policy: NeedsApproval, disposable: ObjectsAndVolumes}\n")
	run := await(s.t, start(s.t, "rebuild", "-f", file, "--confirm", prodPlan), "the end", finished)
	if f := run.Status.Failure; f == nil || f.Reason != "NotPromoted" {
		s.t.Fatalf("a run before the first promotion: %+v", run.Status)
	}

	byHand := fmt.Sprintf(`"spec":{"source":{"ref":{"commit":%q}}}}`, s.first)
	if err := s.patchProd("eve", "{"+byHand); err == nil || !strings.Contains(err.Error(), "must be the user who makes this change") {
		s.t.Fatalf("a commit that is set without a name: %v", err)
	}
	check(s.t, s.patchProd("eve", `{"metadata":{"annotations":{"refloat.dev/promoted-by":"eve"}},`+byHand))
	warning := "commit " + s.first[:12] + " was set by hand"
	s.says("rebuild "+prodPlan+" --confirm "+prodPlan, 0, warning)
	eventually(s.t, "the warning of check", func(context.Context) (bool, error) {
		return strings.Contains(box.run(s.t, "check", "--now", prodPlan, "-n", "default").stdout, warning), nil
	})
}

// verifyInQA brings the candidate up in qa. Then the branch moves on.
func (s *stages) verifyInQA() {
	box.must(s.t, "rebuild", "-f", s.plan(qaPlan, "ref: {branch: main}", ""), "--confirm", qaPlan)
	s.release("v3")
	eventually(s.t, "the recovery point of qa", func(context.Context) (bool, error) {
		return strings.Contains(box.run(s.t, "cluster", "promote", prodPlan, "-n", "default").stdout, "its cluster was simulated"), nil
	})
}

func (s *stages) promote() {
	newMember(s.t, "ada", "refloat-administrator", "release") // so the controller makes her preview
	approve := "cluster promote " + prodPlan + " --approve --as ada --commit " + s.candidate
	s.says(approve, 1, "its cluster was simulated")
	check(s.t, s.patchProd("eve", `{"spec":{"source":{"promotedFrom":{"allowSimulated":true}}}}`))
	s.says(approve, 1, "cannot be promoted: it was verified for")
	check(s.t, s.patchProd("eve", `{"spec":{"source":{"promotedFrom":{"verifiedFor":null}}}}`))
	s.says("cluster promote "+prodPlan, 0, s.first[:12]+" -> "+s.candidate[:12], "~ ConfigMap fine/shop", `data.version: "v1" -> "v2"`, "Nothing was changed")
	s.says(approve, 0, "Promoted plan "+prodPlan)

	check(s.t, s.patchProd("eve", `{"metadata":{"annotations":{"refloat.dev/changed-by":"eve"}},"spec":{"teardown":{"serviceAccounts":["ci/bot"]}}}`))
	name := s.awaitsApproval("rebuild")
	s.says("run approve "+name+" --as eve --as-group system:masters", 2, "eve last changed spec.teardown")
	s.says("run approve "+name+" --as ada --as-group system:masters", 2, "ada last changed the promoted commit")
	if pinned := s.approve(name).Status.Pinned; pinned.Commit != s.candidate || pinned.Unpromoted != "" {
		s.t.Errorf("rebuilt at commit %s (%s), want the promoted %s", pinned.Commit, pinned.Unpromoted, s.candidate)
	}
	s.says("cluster promote "+prodPlan, 0, "already has commit")
}

// awaitsApproval starts a run of prod and returns its name.
func (s *stages) awaitsApproval(operation string) string {
	return await(s.t, start(s.t, operation, prodPlan, "-n", "default", "--confirm", prodPlan), "the approval", inPhase(v1beta1.PhaseApproval)).Name
}

// approve lets a user who neither promoted nor started the run approve it.
func (s *stages) approve(name string) *v1beta1.RecoveryRun {
	s.says("run approve "+name+" --confirm "+prodPlan+" --as bob --as-group system:masters", 0)
	run := await(s.t, name, "the end", finished)
	if !succeeded(run) {
		s.t.Fatalf("run %s: %+v", name, run.Status)
	}
	return run
}

func (s *stages) compare() {
	s.says("verify --baseline -l fleet=stages", 0, "3 objects in base", qaPlan+" Matches 0 0 1 0", prodPlan+" Matches 0 0 1 0")
}

// drift deletes, changes and adds objects in prod. No command may show the credentials among them.
func (s *stages) drift() {
	ctx, core := s.t.Context(), kubernetes.NewForConfigOrDie(workload(s.t, prodPlan)).CoreV1()
	check(s.t, core.ConfigMaps("fine").Delete(ctx, "policy", metav1.DeleteOptions{}))
	secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Name: "payment"}, StringData: map[string]string{"key": "Canary-1"}}
	_, err := core.Secrets("fine").Create(ctx, secret, metav1.CreateOptions{FieldManager: "kubectl-create"})
	check(s.t, err)
	_, err = core.ConfigMaps("fine").Patch(ctx, "shop", types.MergePatchType,
		[]byte(`{"data":{"copy":"is Canary-1","db":"postgres://shop:Canary-2@db","level":"debug"}}`), metav1.PatchOptions{FieldManager: "kubectl-edit"})
	check(s.t, err)

	s.says("verify --baseline -l fleet=stages", 1, qaPlan+" Matches 0 0 1 0", prodPlan+" Differs 1 1 1 1",
		"lacks ConfigMap fine/policy", "changes ConfigMap fine/shop", "not in Git Secret fine/payment", `"debug" (set by kubectl-edit)`)
	s.says("verify --baseline -l fleet=stages -o html", 1, "<html", "fine/policy", "fine/shop", "fine/region", "fine/payment", "debug")
	allowed := filepath.Join(s.t.TempDir(), "allowed.yaml")
	check(s.t, os.WriteFile(allowed, []byte("[{reason: prod is being debugged, namespace: fine}]"), 0o600))
	s.says("verify --baseline -l fleet=stages --allowed "+allowed, 0, "prod is being debugged")
	for _, command := range []string{"verify ", "verify --latest "} {
		s.says(command+prodPlan, 1, "data.copy", "data.db", "debug")
	}
}
