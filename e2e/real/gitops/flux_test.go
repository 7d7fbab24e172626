//go:build real

package gitops

import (
	"crypto/rand"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/e2e/support/testenv/hostpods"
	"github.com/refloat-dev/refloat/internal/nested"
)

var flux = &tool{
	name: "flux", installer: "helm-controller", installation: "root/flux-system", entry: "root", refresher: "flux",
	files: fluxFiles, program: fluxProgram, refresh: fluxRefresh, verdict: fluxVerdict,
}

var (
	gitRepositories  = schema.GroupVersionResource{Group: "source.toolkit.fluxcd.io", Version: "v1", Resource: "gitrepositories"}
	helmRepositories = gitRepositories.GroupVersion().WithResource("helmrepositories")
	helmCharts       = gitRepositories.GroupVersion().WithResource("helmcharts")
	kustomizations   = schema.GroupVersionResource{Group: "kustomize.toolkit.fluxcd.io", Version: "v1", Resource: "kustomizations"}
	helmReleases     = schema.GroupVersionResource{Group: "helm.toolkit.fluxcd.io", Version: "v2", Resource: "helmreleases"}
)

var fluxControllers = []string{"source-controller", "kustomize-controller", "helm-controller"}

const requestedAt = "reconcile.fluxcd.io/requestedAt"

// fluxFiles has the manifests of the controllers' modules.
func fluxFiles(t testing.TB) map[string]string {
	files := filesOf(t, "testdata/flux", "")
	for _, name := range fluxControllers {
		for _, dir := range []string{"/crd", "/manager"} {
			maps.Copy(files, filesOf(t, installed(name+".config")+dir, "vendor/"+name+dir))
		}
	}
	return files
}

func fluxProgram(c *cluster, container corev1.Container, dir string) *hostpods.Program {
	name := imageName(container)
	if !slices.Contains(fluxControllers, name) {
		return nil
	}
	// With leader election, a controller that was killed would wait for its own lease.
	flags := []string{"--metrics-addr=0", "--health-addr=0", "--enable-leader-election=false"}
	if name == "source-controller" {
		storage := c.address + ":9090"
		flags = append(flags, "--storage-path="+dir, "--storage-addr="+storage, "--storage-adv-addr="+storage)
	}
	if !c.stockTiming {
		flags = append(flags, "--requeue-dependency=1s", "--max-retry-delay=3s")
	}
	return &hostpods.Program{Name: name, Command: slices.Concat([]string{installed(name)}, container.Args, flags)}
}

// fluxRefresh refreshes the charts before the commit that names them.
func fluxRefresh(c *cluster) {
	c.t.Helper()
	c.reconcile(helmRepositories)
	c.reconcile(gitRepositories)
}

// reconcile asks Flux to reconcile all objects of a resource that are not suspended, and waits until it has.
func (c *cluster) reconcile(resource schema.GroupVersionResource) {
	c.t.Helper()
	token := rand.Text()
	for _, u := range slices.DeleteFunc(c.list(resource), suspended) {
		c.annotate(resource, &u, requestedAt, token)
	}
	await(c.t, "Flux in "+c.name, func() error {
		for _, u := range c.list(resource) {
			if u.GetAnnotations()[requestedAt] == token && nested.String(u.Object, "status", "lastHandledReconcileAt") != token {
				return fmt.Errorf("%s is not reconciled: %v", nameOf(&u), condition(&u, "Ready"))
			}
		}
		return nil
	})
}

func suspended(u unstructured.Unstructured) bool { return nested.Bool(u.Object, "spec", "suspend") }

// fluxVerdict reads the kinds in the order in which a commit reaches them.
func fluxVerdict(c *cluster) (failed []string, err error) {
	// revisions has the revision of each source so far.
	revisions := map[string]string{}
	for _, resource := range []schema.GroupVersionResource{gitRepositories, kustomizations, helmRepositories, helmCharts, helmReleases} {
		for _, u := range slices.DeleteFunc(c.list(resource), suspended) {
			revisions[nameOf(&u)] = nested.String(u.Object, "status", "artifact", "revision")
			givenUp, err := fluxObjectVerdict(&u, c.head, revisions)
			if err != nil {
				return nil, fmt.Errorf("%s: %w; Ready: %v", nameOf(&u), err, condition(&u, "Ready"))
			}
			if givenUp {
				failed = append(failed, nameOf(&u))
			}
		}
	}
	if len(revisions) == 0 {
		return nil, errors.New("Flux has no objects")
	}
	return failed, nil
}

func fluxObjectVerdict(u *unstructured.Unstructured, commit string, revisions map[string]string) (givenUp bool, err error) {
	status := nested.Map(u.Object, "status")
	have, want := "", ""
	switch u.GetKind() {
	case "GitRepository":
		have, want = nested.String(status, "artifact", "revision"), commit
	case "Kustomization":
		have, want = nested.String(status, "lastAppliedRevision"), commit
	case "HelmChart":
		if nested.String(u.Object, "spec", "sourceRef", "kind") == "GitRepository" {
			have, want = nested.String(status, "observedSourceArtifactRevision"), commit
		}
	case "HelmRelease":
		have, want = nested.String(status, "lastAttemptedRevision"), revisions["HelmChart "+nested.String(status, "helmChart")]
	}
	switch {
	case u.GetDeletionTimestamp() != nil:
		return false, errors.New("it is being deleted")
	case nested.Int(status, 0, "observedGeneration") != u.GetGeneration():
		return false, errors.New("its generation is not observed")
	case !strings.HasSuffix(have, want):
		return false, fmt.Errorf("it is at %q, not at %s", have, want)
	case condition(u, "Stalled")["status"] == "True":
		return true, nil
	case condition(u, "Ready")["status"] != "True" || condition(u, "Reconciling") != nil:
		return false, errors.New("it is not ready")
	}
	return false, nil
}
