//go:build real

package stories

import (
	"context"
	"path/filepath"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/testenv/fluxpeer"
)

const fluxAPI, argoAPI = "kustomize.toolkit.fluxcd.io/v1", "argoproj.io/v1alpha1"

// TestFluxManagedClustersSleep has two clusters in one Kustomization. Flux's kustomize-controller
// runs all the time, and applies them every few seconds.
func TestFluxManagedClustersSleep(t *testing.T) {
	flux, err := fluxpeer.Build(t.Context(), "../support/testenv/fluxpeer/controller") // before other tests need the processors
	if err != nil {
		t.Fatal(err)
	}
	onUpstream(t)
	if err := flux.Install(t.Context(), managementClient(t)); err != nil {
		t.Fatal(err)
	}
	err = flux.Run(t.Context(), filepath.Join(box.dir, "kubeconfig"), func(context.Context) error {
		nightWithFlux(t, []string{"fluxed-a", "fluxed-b"})
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}

func nightWithFlux(t *testing.T, names []string) {
	applyWithFlux(t, names)
	for _, name := range names {
		awaitAvailable(t, name)
		imported := box.must(t, "cluster", "import", name, "--path", "state", "--adopt")
		imported.says(t, 0, "✔ "+name, "path: clusters/"+name, "Refloat suspends Kustomization default/fleet")
		applyByHand(t, "kubectl", strings.TrimPrefix(imported.stdout, "---\n"), name)
		patchByHand(t, managed(t, "refloat.dev/v1beta1", "RecoveryPlan", name), `{"metadata":{"labels":{"tier":"fluxed"}}}`)
		box.must(t, "drill", name)
	}
	c := managementClient(t)
	schedule := createSchedule(t, c, "fluxed", func(schedule *v1beta1.RecoverySchedule, next time.Time) {
		schedule.Spec = timetable("", next, next.Add(10*time.Hour))
		schedule.Spec.PlanRef, schedule.Spec.PlanSelector = nil, &metav1.LabelSelector{MatchLabels: map[string]string{"tier": "fluxed"}}
	})
	var runs []*v1beta1.RecoveryRun
	for range names {
		runs = append(runs, nextOf(t, c, schedule, runs))
		box.run(t, "run", "watch", runs[len(runs)-1].Name).says(t, 0, "Kustomization default/fleet stays suspended")
	}

	// The first cluster that wakes up must not bring the other one back.
	box.run(t, "wake", names[0]).says(t, 0, "stays suspended until Refloat rebuilds default/"+names[1])
	reconcileFlux(t, "night")
	assertGone(t, names[1])
	box.run(t, "wake", names[1]).says(t, 0, "Kustomization default/fleet is active")

	// Flux has the objects again, and can remove a field that Refloat created.
	rebuilt := clusterUID(t, names[0])
	patchByHand(t, managed(t, fluxAPI, "Kustomization", "fleet"), `{"spec":{"patches":[{"target":{"kind":"ConfigMap"},"patch":"- {op: remove, path: /data/old}"}]}}`)
	eventually(t, "Flux to remove the field", func(context.Context) (bool, error) {
		return fieldOf(managed(t, "v1", "ConfigMap", names[0]), "data") == "map[kept:a]", nil
	})
	reconcileFlux(t, "day")
	if now := managed(t, clusterAPI, "Cluster", names[0]); string(now.GetUID()) != rebuilt || now.GetAnnotations()[keys.AnnotationRun] == "" {
		t.Errorf("Flux replaced the Cluster or removed its stamp: %v", now.GetAnnotations())
	}
	box.run(t, "rebuild", names[0], "--confirm", names[0], "--again").says(t, 0, "Kustomization default/fleet is active")
	for _, name := range names {
		box.must(t, "teardown", name, "--confirm", name)
		assertGone(t, name)
	}
}

func applyWithFlux(t *testing.T, names []string) {
	files := map[string]string{"state/a.yaml": oneConfigMap}
	for _, name := range names {
		files["clusters/"+name+"/cluster.yaml"] = strings.ReplaceAll(example(t, "kubeadm")+"---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${CLUSTER_NAME}}\ndata: {kept: a, old: b}\n", "${CLUSTER_NAME}", name)
	}
	repo := newRepository(t, files)
	artifact, stop, err := fluxpeer.ServeArtifact(t.Context(), files)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(stop)
	source := sourcesOf(t, `{apiVersion: source.toolkit.fluxcd.io/v1, kind: GitRepository, metadata: {name: fleet, namespace: default}, spec: {url: "file://`+repo.dir+`", ref: {branch: main}}}`, "")
	if err := fluxpeer.CreateSource(t.Context(), managementClient(t), source[0].Object, artifact); err != nil {
		t.Fatal(err)
	}
	applyByHand(t, "kubectl", `{apiVersion: `+fluxAPI+`, kind: Kustomization, metadata: {name: fleet},
  spec: {interval: 5s, prune: true, path: ./clusters, targetNamespace: default, sourceRef: {kind: GitRepository, name: fleet}}}`, "")
}

// reconcileFlux does the same as flux reconcile.
func reconcileFlux(t *testing.T, request string) {
	t.Helper()
	patchByHand(t, managed(t, fluxAPI, "Kustomization", "fleet"), `{"metadata":{"annotations":{"reconcile.fluxcd.io/requestedAt":"`+request+`"}}}`)
	eventually(t, "Flux to reconcile", func(context.Context) (bool, error) {
		return fieldOf(managed(t, fluxAPI, "Kustomization", "fleet"), "status.lastHandledReconcileAt") == request, nil
	})
}

// TestArgoManagedCluster uses the objects of Argo CD, without its controllers.
func TestArgoManagedCluster(t *testing.T) {
	parallel(t)
	const name, skip = "argoed", "argocd.argoproj.io/skip-reconcile"
	repo := newRepository(t, map[string]string{"state/a.yaml": oneConfigMap})
	box.must(t, "rebuild", "-f", repo.plan(t, name, "", "state"), "--confirm", name)
	applyByHand(t, "argocd-controller", `{apiVersion: `+clusterAPI+`, kind: Cluster, metadata: {name: argoed, labels: {app.kubernetes.io/instance: clusters}}}`, "")
	box.run(t, "teardown", name, "--confirm", name).says(t, 1, "Application clusters would recreate Cluster default/argoed", "kubectl label cluster")

	applyByHand(t, "test", openKind("argoproj.io", "v1alpha1", "Application", "{}")+"\n---\n"+openKind("argoproj.io", "v1alpha1", "ApplicationSet", "{}")+
		"\n---\n{apiVersion: "+argoAPI+", kind: ApplicationSet, metadata: {name: all}, spec: {}}", "")
	set := managed(t, argoAPI, "ApplicationSet", "all")
	applyByHand(t, "test", `{apiVersion: `+argoAPI+`, kind: Application,
  metadata: {name: clusters, ownerReferences: [{apiVersion: `+argoAPI+`, kind: ApplicationSet, name: all, controller: true, uid: "`+string(set.GetUID())+`"}]},
  spec: {source: {repoURL: "file://`+repo.dir+`", path: cluster, targetRevision: main}, syncPolicy: {automated: {selfHeal: true}}},
  status: {resources: [{group: cluster.x-k8s.io, kind: Cluster, namespace: default, name: argoed}]}}`, "")
	box.run(t, "check", name, "--now").says(t, 1, "spec.preservedFields.annotations")
	patchByHand(t, set, `{"spec":{"preservedFields":{"annotations":["`+skip+`","refloat.dev/suspended-for"]}}}`)
	box.run(t, "cluster", "import", name, "--path", "state").says(t, 0, "✔ "+name, "branch: main")

	box.run(t, "teardown", name, "--confirm", name).says(t, 0, "Application default/clusters stays suspended")
	if got := managed(t, argoAPI, "Application", "clusters").GetAnnotations(); got[skip] != "true" {
		t.Errorf("the Application is not suspended: %v", got)
	}
	box.must(t, "wake", name)
	if got := managed(t, argoAPI, "Application", "clusters").GetAnnotations(); len(got) > 0 {
		t.Errorf("the Application is not resumed: %v", got)
	}
	box.run(t, "teardown", name, "--confirm", name).says(t, 0, "stays suspended") // although Argo CD has not labeled the new Cluster
}
