package controller

import (
	"bytes"
	"encoding/json"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests/source"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/report"
)

func aChart(version string) source.Pin {
	return source.Pin{URL: "https://charts.example.com", Chart: "web", Requested: "1.x", Version: version, Digest: "sha256:" + strings.Repeat("a", 64)}
}

// TestChartsArePinned takes a run over after its preflight, when the chart repository has a newer
// version. The rendering uses the pinned charts.
func TestChartsArePinned(t *testing.T) {
	w := newWorld(t)
	w.engine.origin.SignedBy = []string{"signed by ada"}
	other := source.Pin{URL: "https://git.example.com/lib.git", Requested: "branch main", Revision: strings.Repeat("b", 40)}
	w.engine.pinned = []source.Pin{aChart("1.0.0"), other, {URL: "oci://quay.io/app", Requested: "tag latest", Revision: aChart("1").Digest, Digest: aChart("1").Digest}}
	w.must(w.store.Store.Create(t.Context(), &corev1.Secret{Namespace: namespace, Name: "mirror", Data: map[string][]byte{"password": []byte("canary-mirror")}}))
	w.plan(func(p *v1beta1.RecoveryPlan) {
		p.Spec.DependencyMirrors = []v1beta1.Mirror{{From: "oci://quay.io", To: "oci://mirror.example.com/quay", SecretRef: &v1beta1.LocalSecretReference{Name: "mirror"}}}
	})
	w.requestRun("run", v1beta1.OperationRebuild)
	w.store.HoldProvisioning("dev", "wait")
	w.until("run", "the cluster", func(run *v1beta1.RecoveryRun) bool { return run.Status.Target != nil && run.Status.Target.UID != "" })
	if asked := w.engine.asked; len(asked.Pins) != 0 || len(asked.BootstrapSecrets) != 1 || string(asked.BootstrapSecrets[0].Data["age.key"]) != "canary" || asked.BootstrapSecrets[0].Namespace != "flux-system" {
		t.Errorf("the preflight asks with the pins %v and %d bootstrap Secrets", asked.Pins, len(asked.BootstrapSecrets))
	}
	w.replace()
	w.engine.origin.SignedBy = nil
	w.store.HoldProvisioning("dev", "")
	run := w.finish("run")
	if run.Status.Failure != nil {
		t.Fatalf("failure %+v", run.Status.Failure)
	}
	asked := w.engine.asked
	if !slices.Equal(asked.Pins, w.engine.pinned) {
		t.Errorf("the rendering after a restart asks for %+v", asked.Pins)
	}
	if m := asked.Mirrors; len(m) != 1 || string(m[0].Credentials["password"]) != "canary-mirror" || m[0].From != "oci://quay.io" {
		t.Errorf("%d mirrors", len(m))
	}
	held := &corev1.ConfigMap{}
	w.must(w.store.Store.Get(t.Context(), client.ObjectKey{Namespace: namespace, Name: recovery.ReportName(run)}, held))
	written, err := report.FromConfigMap(held)
	w.must(err)
	if len(written.Sources) != 3 || !slices.Equal(written.Sources, run.Status.Pinned.Sources) {
		t.Errorf("the report lists %+v", written.Sources)
	}
	if len(written.Origin.SignedBy) != 1 || !strings.Contains(written.Phases[0].Message, "; signed by ada") {
		t.Errorf("the report lost the origin of the preflight: %+v, %+v", written.Origin, written.Phases[0])
	}
	status, err := json.Marshal(run)
	w.must(err)
	text, err := json.Marshal(written)
	w.must(err)
	if all := append(status, text...); bytes.Contains(all, []byte("canary")) || bytes.Contains(all, []byte("Y2FuYXJ5")) {
		t.Error("the run or its report holds a bootstrap Secret or the credentials of a mirror")
	}
}

func TestMissingMirrorCredentialsAreFoundInPreflight(t *testing.T) {
	w := newWorld(t)
	w.plan(func(p *v1beta1.RecoveryPlan) {
		p.Spec.DependencyMirrors = []v1beta1.Mirror{{From: "oci://quay.io", To: "oci://mirror.example.com", SecretRef: &v1beta1.LocalSecretReference{Name: "lost"}}}
	})
	w.requestRun("run", v1beta1.OperationRebuild)
	if f := w.finish("run").Status.Failure; f == nil || f.Phase != v1beta1.PhasePreflight || !strings.Contains(f.Message, "spec.dependencyMirrors[0].secretRef") {
		t.Errorf("failure %+v", f)
	}
}
