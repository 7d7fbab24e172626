package decide

import (
	"crypto/ed25519"
	"crypto/rand"
	"crypto/x509"
	"encoding/pem"
	"math/big"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/steps"
)

// TestIdentityIsKeptFirst checks that the CA keys are stored in the last step before the cluster is
// touched.
func TestIdentityIsKeptFirst(t *testing.T) {
	keep := func(o *recovery.Observation) { o.Run.Status.Pinned.Plan.Cluster.CA = v1beta1.CAKeep }
	inSecret := func(secret string) change {
		return func(o *recovery.Observation) { steps.RecordCAKeys(o.Run, v1beta1.KeptCA{SecretName: secret}) }
	}
	kept, elsewhere := func(o *recovery.Observation) { inSecret(recovery.CAKeysName(o.Run))(o) }, inSecret("earlier-ca-keys")
	unmade := func(o *recovery.Observation) { o.Run.Status.Target.UID = "" }
	for name, test := range map[string]struct {
		o    recovery.Observation
		want recovery.Action
	}{
		"rotated":                {in(rebuild, v1beta1.PhaseTeardown), recovery.RecordDelete},
		"to be kept":             {in(rebuild, v1beta1.PhaseTeardown, keep), recovery.KeepCA},
		"before the drain":       {in(rebuild, v1beta1.PhaseTeardown, keep, pinnedSystem), recovery.KeepCA},
		"after the turn":         {in(rebuild, v1beta1.PhaseTeardown, keep, under(named("free", time.Hour, recovery.Budget{}))), recovery.TakeSlot},
		"kept":                   {in(rebuild, v1beta1.PhaseTeardown, keep, kept), recovery.RecordDelete},
		"elsewhere":              {in(rebuild, v1beta1.PhaseTeardown, keep, elsewhere), recovery.KeepCA},
		"a teardown":             {in(teardown, v1beta1.PhaseTeardown, keep), recovery.KeepCA},
		"a drill":                {in(drilling, v1beta1.PhaseCleanup, keep), recovery.RecordDelete},
		"deletion recorded":      {in(rebuild, v1beta1.PhaseTeardown, keep, kept, requested), recovery.Delete},
		"nothing to take":        {in(rebuild, v1beta1.PhaseProvision, keep, unmade, requested), recovery.Create},
		"vanished with its keys": {in(rebuild, v1beta1.PhaseProvision, keep, unmade), recovery.KeepCA},
		"taken":                  {in(rebuild, v1beta1.PhaseProvision, keep, unmade, kept), recovery.Create},
		"taken from an import":   {in(rebuild, v1beta1.PhaseProvision, keep, unmade, elsewhere), recovery.KeepCA},
	} {
		if d := Next(test.o); step(d) != test.want {
			t.Errorf("%s: decided %+v, want %s", name, d, test.want)
		}
	}
}

// TestNewestCAKeys checks which stored CA keys a new cluster gets.
func TestNewestCAKeys(t *testing.T) {
	at := func(hour int) time.Time { return t0.Add(time.Duration(hour) * time.Hour) }
	kept := func(hour int) *v1beta1.KeptCA {
		return &v1beta1.KeptCA{SecretName: "s", KeptAt: metav1.NewMicroTime(at(hour))}
	}
	// run returns a run of the plan that stored CA keys and created a cluster at these hours; 0
	// for neither.
	run := func(name string, keptAt, madeAt int, changes ...func(*v1beta1.RecoveryRun)) v1beta1.RecoveryRun {
		r := v1beta1.RecoveryRun{}
		r.Name, r.UID, r.Spec.Operation = name, types.UID(name), v1beta1.OperationRebuild
		end := metav1.NewMicroTime(at(max(keptAt, madeAt) + 1))
		r.Status.FinishedAt, r.Status.Pinned = &end, &v1beta1.PinnedInputs{PlanUID: "plan"}
		if keptAt > 0 {
			r.Status.CA = kept(keptAt)
		}
		if madeAt > 0 {
			created := metav1.NewTime(at(madeAt))
			r.Status.Target = &v1beta1.Incarnation{UID: "made", CreatedAt: &created}
		}
		for _, change := range changes {
			change(&r)
		}
		return r
	}
	me := run("me", 0, 0)
	for name, test := range map[string]struct {
		live, imported int
		others         []v1beta1.RecoveryRun
		want           string
	}{
		"nothing":                      {},
		"a live cluster":               {live: 2, others: []v1beta1.RecoveryRun{run("a", 1, 2)}},
		"kept, not given back":         {others: []v1beta1.RecoveryRun{run("a", 1, 0)}, want: "run a"},
		"kept and given back":          {others: []v1beta1.RecoveryRun{run("a", 1, 2)}, want: "run a"},
		"made with new keys since":     {others: []v1beta1.RecoveryRun{run("b", 0, 3), run("a", 1, 0)}},
		"made with new keys before":    {others: []v1beta1.RecoveryRun{run("b", 0, 3), run("a", 4, 0)}, want: "run a"},
		"of another plan":              {others: []v1beta1.RecoveryRun{run("a", 1, 0, func(r *v1beta1.RecoveryRun) { r.Status.Pinned.PlanUID = "x" })}},
		"not finished":                 {others: []v1beta1.RecoveryRun{run("a", 1, 0, func(r *v1beta1.RecoveryRun) { r.Status.FinishedAt = nil })}},
		"a drill made one since":       {others: []v1beta1.RecoveryRun{run("a", 1, 0), run("b", 0, 3, func(r *v1beta1.RecoveryRun) { r.Spec.Operation = v1beta1.OperationDrill })}, want: "run a"},
		"retried since":                {others: []v1beta1.RecoveryRun{run("a", 1, 2), run("b", 0, 3, func(r *v1beta1.RecoveryRun) { r.Status.Retried = &v1beta1.RetriedRun{} })}, want: "run a"},
		"imported":                     {imported: 1, want: "imported"},
		"imported after the cluster":   {live: 1, imported: 2, want: "imported"},
		"imported before the cluster":  {live: 2, imported: 1},
		"imported, then kept":          {imported: 1, others: []v1beta1.RecoveryRun{run("a", 2, 0)}, want: "run a"},
		"kept, then imported":          {imported: 3, others: []v1beta1.RecoveryRun{run("a", 2, 0)}, want: "imported"},
		"imported, then made with new": {imported: 1, others: []v1beta1.RecoveryRun{run("a", 0, 2)}},
	} {
		t.Run(name, func(t *testing.T) {
			var live time.Time
			if test.live > 0 {
				live = at(test.live)
			}
			var imported *steps.HeldCA
			if test.imported > 0 {
				imported = &steps.HeldCA{KeptCA: *kept(test.imported)}
			}
			got := steps.NewestCAKeys(&me, live, imported, test.others)
			if (got == nil) != (test.want == "") || got != nil && !strings.Contains(got.String(), test.want) {
				t.Errorf("got %v, want %q", got, test.want)
			}
		})
	}
}

// TestOtherAuthority checks that a different CA is reported if it is known.
func TestOtherAuthority(t *testing.T) {
	one, two := aCertificate(t), aCertificate(t)
	for name, test := range map[string]struct {
		kept  *v1beta1.KeptCA
		has   []byte
		other bool
	}{
		"nothing kept": {nil, one, false},
		"the kept one": {&v1beta1.KeptCA{Fingerprint: steps.Fingerprint(one)}, one, false},
		"another one":  {&v1beta1.KeptCA{Fingerprint: steps.Fingerprint(one)}, two, true},
		"not known":    {&v1beta1.KeptCA{Fingerprint: steps.Fingerprint(one)}, nil, false},
		"made by hand": {&v1beta1.KeptCA{}, two, false},
	} {
		run := &v1beta1.RecoveryRun{Status: v1beta1.RecoveryRunStatus{CA: test.kept, Target: &v1beta1.Incarnation{Name: "dev"}}}
		if got := steps.OtherAuthority(run, test.has); (got != "") != test.other {
			t.Errorf("%s: %q", name, got)
		}
	}
}

func aCertificate(t *testing.T) []byte {
	t.Helper()
	public, private, err := ed25519.GenerateKey(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	template := &x509.Certificate{SerialNumber: big.NewInt(1)}
	raw, err := x509.CreateCertificate(rand.Reader, template, template, public, private)
	if err != nil {
		t.Fatal(err)
	}
	return pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: raw})
}

func TestFingerprint(t *testing.T) {
	for _, text := range []string{"", "no PEM", "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n"} {
		if got := steps.Fingerprint([]byte(text)); got != "" {
			t.Errorf("%q: %s", text, got)
		}
	}
}

// TestIdentityIsHandedOn checks that a deleted run leaves the keys to its plan if no cluster has
// them, before it releases the lock, and that it does not try forever.
func TestIdentityIsHandedOn(t *testing.T) {
	gone := func(o *recovery.Observation) {
		steps.RecordCAKeys(o.Run, v1beta1.KeptCA{SecretName: recovery.CAKeysName(o.Run)})
		o.Run.Status.Target = &v1beta1.Incarnation{Name: "dev"}
		o.Run.Status.Previous.DeleteRequestedAt = recovery.Micro(t0)
		o.PlanInformed, o.Plan = true, &v1beta1.RecoveryPlan{}
		finished(o)
		deleted(o)
	}
	for name, test := range map[string]struct {
		change change
		want   recovery.Action
	}{
		"between the clusters": {func(*recovery.Observation) {}, recovery.HandCAOn},
		"not deleted":          {func(o *recovery.Observation) { o.Run.DeletionTimestamp = nil }, recovery.ReleaseLock},
		"handed on":            {func(o *recovery.Observation) { o.Run.Status.CA = nil }, recovery.ReleaseLock},
		"not its copy":         {func(o *recovery.Observation) { o.Run.Status.CA.SecretName = "plan.ca-keys" }, recovery.ReleaseLock},
		"the old one stands":   {func(o *recovery.Observation) { o.Run.Status.Previous.DeleteRequestedAt = nil }, recovery.ReleaseLock},
		"the new one is made":  {func(o *recovery.Observation) { o.Run.Status.Target.UID = "new" }, recovery.ReleaseLock},
		"no plan":              {func(o *recovery.Observation) { o.Plan = nil }, recovery.ReleaseLock},
		"another plan":         {func(o *recovery.Observation) { o.Plan.UID = "another" }, recovery.ReleaseLock},
		"tried long enough":    {func(o *recovery.Observation) { o.Now = t0.Add(recovery.ReportTimeout) }, recovery.ReleaseLock},
	} {
		if d := Next(in(rebuild, v1beta1.PhaseTeardown, gone, test.change)); step(d) != test.want {
			t.Errorf("%s: decided %+v, want %s", name, d, test.want)
		}
	}
}
