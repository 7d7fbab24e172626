package promotion

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/store"
	"github.com/refloat-dev/refloat/manifests/source/inputs"
	"github.com/refloat-dev/refloat/recovery/point"
)

const repository = "https://git.example.com/fleet.git"

func hour(n int) time.Time { return time.Date(2026, 1, 5, n, 0, 0, 0, time.UTC) }

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func planFrom(name, from string) *v1beta1.RecoveryPlan {
	plan := &v1beta1.RecoveryPlan{Namespace: "fleet", Name: name, UID: types.UID(name)}
	plan.Spec.Source.URL, plan.Spec.Cluster.Name = repository, name
	if from != "" {
		plan.Spec.Source.PromotedFrom = &v1beta1.PromotedFrom{Plan: from}
	}
	return plan
}

// verified returns the point of a rebuild at an hour. Its cluster was deleted at the hour until, unless that is 0.
func verified(commit string, at, until int, changes ...func(*v1beta1.RecoveryPoint)) v1beta1.RecoveryPoint {
	p := v1beta1.RecoveryPoint{Name: fmt.Sprint("p", at), Run: "run", Commit: commit, Time: new(metav1.NewTime(hour(at))), Rank: v1beta1.RankRebuilt}
	if until > 0 {
		p.DeletedAt = new(metav1.NewTime(hour(until)))
	}
	for _, change := range changes {
		change(&p)
	}
	return p
}

// TestCandidates asks for 24 hours at the hour 100. The cluster "live" was verified at the hour 70.
func TestCandidates(t *testing.T) {
	type points = []v1beta1.RecoveryPoint
	drilled := func(p *v1beta1.RecoveryPoint) { p.Rank = v1beta1.RankDrilled }
	failed := func(p *v1beta1.RecoveryPoint) { p.FailedIn = "r9" }
	for name, test := range map[string]struct {
		points          points
		running         types.UID
		chosen, refused string
	}{
		"still running":         {points{verified("a", 70, 0)}, "live", "a", ""},
		"deleted by hand":       {points{verified("a", 70, 0)}, "", "", "0s of "},
		"an unknown end":        {points{verified("a", 10, 0)}, "live", "", "0s of "},
		"too short":             {points{verified("a", 0, 1)}, "live", "", "1h of "},
		"two days":              {points{verified("a", 24, 36), verified("a", 0, 12)}, "", "a", ""},
		"the newest":            {points{verified("b", 30, 60), verified("a", 0, 30)}, "", "b", ""},
		"the newest is too new": {points{verified("b", 30, 31), verified("a", 0, 30)}, "", "a", ""},
		"only drilled":          {points{verified("a", 0, 30, drilled)}, "", "", "not of a verified rebuild"},
		"an older one drilled":  {points{verified("a", 61, 0, drilled), verified("b", 30, 60), verified("a", 0, 30)}, "", "b", ""},
		"not verified":          {points{verified("a", 0, 30, func(p *v1beta1.RecoveryPoint) { p.Rank = v1beta1.RankRendered })}, "", "", ""},
		"simulated":             {points{verified("a", 0, 30, func(p *v1beta1.RecoveryPoint) { p.Simulated = true })}, "", "", "allowSimulated"},
		"failed since":          {points{verified("a", 0, 30, failed)}, "", "", "failed in run r9"},
		"time after a failure":  {points{verified("a", 40, 42), verified("a", 0, 30, failed)}, "", "", "2h of "},
		"the failed commit":     {points{verified("bad", 0, 30)}, "", "", ""},
	} {
		src, qa := planFrom("prod", "qa").Spec.Source, planFrom("qa", "")
		src.PromotedFrom.VerifiedFor = &v1beta1.Duration{Duration: 24 * time.Hour}
		qa.Status.Points = test.points
		record := v1beta1.ClusterRecordSpec{FailedCommit: &v1beta1.FailedCommit{Commit: "bad"}}
		record.Incarnation = v1beta1.KnownIncarnation{UID: "live", Rebuilt: &v1beta1.RebuiltCluster{At: metav1.NewTime(hour(70))}}
		all := Candidates(src, qa, record, test.running, hour(100))
		var chosen, refused string
		if c := Choose(all, ""); c != nil {
			chosen = c.Commit
		}
		if c := Choose(all, "a"); c != nil {
			refused = c.Refused
		}
		if chosen != test.chosen || (refused == "") != (test.refused == "") || !strings.Contains(refused, test.refused) {
			t.Errorf("%s: chose %q of %+v, want %q and the reason %q", name, chosen, all, test.chosen, test.refused)
		}
	}
}

func libraryIn(t *testing.T, dir string) *point.Library {
	file, err := point.NewKeyFile()
	must(t, err)
	key, err := point.ParseKey(file)
	must(t, err)
	files, err := store.Open(dir)
	must(t, err)
	return point.New(files, key)
}

func TestProve(t *testing.T) {
	for want, change := range map[string]func(*point.Point){
		"<nil>":                     func(*point.Point) {},
		"another key":               func(*point.Point) {},
		"qa has no recovery point":  func(p *point.Point) { p.ID = "other" },
		"another repository":        func(p *point.Point) { p.Spec.Source.URL += "/fork" },
		"is of commit b":            func(p *point.Point) { p.Commit = "b" },
		"not of a verified rebuild": func(p *point.Point) { p.Operation = v1beta1.OperationDrill },
		"simulated":                 func(p *point.Point) { p.Simulated = true },
	} {
		qa, prod, dir := planFrom("qa", ""), At(planFrom("prod", "qa"), "a"), t.TempDir()
		p := point.Point{ID: "qa", Plan: client.ObjectKeyFromObject(qa), Spec: qa.Spec, Commit: "a", Verified: true, Operation: v1beta1.OperationRebuild, Inputs: &inputs.Content{}}
		change(&p)
		library := libraryIn(t, dir)
		name, err := library.Add(t.Context(), p)
		must(t, err)
		if want == "another key" {
			library = libraryIn(t, dir)
		}
		prod.Spec.Source.PromotedFrom.Point = name
		if err := Prove(t.Context(), library, "qa", "prod", prod.Spec.Source); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("error %v, want %s", err, want)
		}
	}
}

func TestOrigin(t *testing.T) {
	for want, plans := range map[string][]v1beta1.RecoveryPlan{
		"<nil>":                   {*planFrom("prod", "qa"), *planFrom("qa", "gone")},
		`"qa"`:                    {*planFrom("prod", "qa")},
		"prod -> prod":            {*planFrom("prod", "prod")},
		"prod -> qa -> dev -> qa": {*planFrom("prod", "qa"), *planFrom("qa", "dev"), *planFrom("dev", "qa")},
	} {
		if _, err := origin(&plans[0], plans); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("error %v, want %s", err, want)
		}
	}
}

func TestApplyAndStandbys(t *testing.T) {
	scheme := runtime.NewScheme()
	must(t, v1beta1.AddToScheme(scheme))
	policy := &v1beta1.FailoverPolicy{Namespace: "fleet", Name: "prod"}
	policy.Spec.PlanRef.Name, policy.Spec.StandbyRef = "prod", &v1beta1.PlanReference{Name: "standby"}
	plan := planFrom("prod", "qa")
	plan.Annotations = map[string]string{keys.AnnotationChangedBy: "lin"}
	c := fake.NewClientBuilder().WithScheme(scheme).WithObjects(plan, planFrom("qa", ""), At(planFrom("standby", "qa"), "a"), policy).Build()
	must(t, c.Get(t.Context(), client.ObjectKeyFromObject(plan), plan))
	evaluated := plan.DeepCopy() // a new status must not stop a promotion
	evaluated.Status.Check = &v1beta1.CheckStatus{Commit: "a"}
	must(t, c.Update(t.Context(), evaluated))

	must(t, Apply(t.Context(), c, plan, Candidate{Commit: "b", Points: []string{"p2", "p1"}}, "ada"))
	if err := Apply(t.Context(), c, plan, Candidate{Commit: "a", Points: []string{"p0"}}, "bob"); err == nil {
		t.Error("a promotion that was judged by an outdated plan was written")
	}
	must(t, c.Get(t.Context(), client.ObjectKeyFromObject(plan), plan))
	if src := plan.Spec.Source; src.Ref.Commit != "b" || src.PromotedFrom.Point != "p2" {
		t.Errorf("ref %+v, promoted from %+v", src.Ref, src.PromotedFrom)
	}
	// A user who only confirms the commit does not replace the one who set it.
	must(t, Apply(t.Context(), c, plan, Candidate{Commit: "b", Points: []string{"p3"}}, "bob"))
	must(t, c.Get(t.Context(), client.ObjectKeyFromObject(plan), plan))
	if a := plan.Annotations; a[keys.AnnotationPromotedBy] != "ada" || a[keys.AnnotationChangedBy] != "lin" {
		t.Errorf("annotations %q, want promoted by ada and changed by lin", a)
	}
	for commit, want := range map[string][]string{"a": nil, "b": {"standby"}} {
		if got, err := Standbys(t.Context(), c, plan, commit); err != nil || !slices.Equal(got, want) {
			t.Errorf("standbys without commit %s: %v, %v", commit, got, err)
		}
	}
}
