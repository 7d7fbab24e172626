//go:build real

package data

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/e2e/support/testenv/fluxpeer"
	"github.com/refloat-dev/refloat/e2e/support/testenv/user"
)

const unit = `---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: %s, namespace: flux-system}
spec: {path: ./%[1]s, prune: true, interval: 1h, retryInterval: 2s, sourceRef: {kind: GitRepository, name: flux-system}}
`

// TestNothingToUndo restores a repository for Flux. Then Argo CD's diff and Flux's kustomize-controller must find
// only the one change that the test makes by hand, which shows that they can find any.
func TestNothingToUndo(t *testing.T) {
	flux, err := fluxpeer.Build(t.Context(), "../../support/testenv/fluxpeer/controller")
	must(t, err)
	argo := filepath.Join(t.TempDir(), "argocd")
	goCommand(t, "argocd", "build", "-buildvcs=false", "-trimpath", "-gcflags=all=-dwarf=false", "-o", argo, ".")
	b := start(t, velero, postgres)
	b.commit(map[string]string{"flux/units.yaml": fmt.Sprintf(unit, velero) + fmt.Sprintf(unit, postgres)})
	b.changePlan("- path: velero\n    - path: postgres", "- path: flux")
	b.rebuild()
	acknowledged := b.cluster(plan).write(20).stop()
	b.rebuild()
	b.assertData("restored 2 volumes and 1 database, no writes lost, contents match")

	c := b.cluster(plan)
	_, err = c.kube.BatchV1().CronJobs("shop").Patch(t.Context(), "proof", types.MergePatchType, []byte(`{"spec": {"schedule": "0 0 1 2 *"}}`), metav1.PatchOptions{})
	must(t, err)
	want := []string{"CronJob/shop/proof"}
	if got := b.outOfSync(argo); !slices.Equal(got, want) {
		t.Errorf("for Argo CD, %q are out of sync; want %q", got, want)
	}
	if got := b.changedBy(flux); !slices.Equal(got, want) {
		t.Errorf("Flux changed %q; want %q", got, want)
	}
	c.assertHas(acknowledged)
}

// client returns a client for the cluster, and the file with its kubeconfig.
func (b *bed) client() (client.WithWatch, string) {
	text, err := b.KubeconfigOf(b.t.Context(), plan)
	must(b.t, err)
	file := filepath.Join(b.Dir, "peer.kubeconfig")
	must(b.t, os.WriteFile(file, text, 0o600))
	config, err := clientcmd.RESTConfigFromKubeConfig(text)
	must(b.t, err)
	config.QPS = -1
	c, err := client.NewWithWatch(config, client.Options{})
	must(b.t, err)
	return c, file
}

// outOfSync returns the objects in which Argo CD finds a difference.
func (b *bed) outOfSync(program string) []string {
	var rendered unstructured.UnstructuredList
	must(b.t, rendered.UnmarshalJSON([]byte(b.Must("render", plan, "--show-secrets", "-o", "json").Stdout)))
	c, _ := b.client()
	var pairs []map[string]any
	for _, u := range rendered.Items {
		live := &unstructured.Unstructured{}
		live.SetGroupVersionKind(u.GroupVersionKind())
		must(b.t, c.Get(b.t.Context(), client.ObjectKeyFromObject(&u), live))
		pairs = append(pairs, map[string]any{"Git": u.Object, "Live": live.Object})
	}
	input, err := json.Marshal(pairs)
	must(b.t, err)
	cmd := exec.CommandContext(b.t.Context(), program)
	cmd.Stdin, cmd.Stderr = bytes.NewReader(input), os.Stderr
	names, err := cmd.Output()
	must(b.t, err)
	b.t.Logf("Argo CD compared %d objects, and found out of sync: %s", len(pairs), names)
	return strings.Fields(string(names))
}

// fluxResult matches what kustomize-controller logs for each object that it applies.
var fluxResult = regexp.MustCompile(`"([\w/.:-]+)":"(unchanged|configured|created|deleted)"`)

// changedBy lets Flux apply both paths, and returns the objects that it changed.
func (b *bed) changedBy(flux *fluxpeer.Controller) (changed []string) {
	ctx, files := b.t.Context(), map[string]string{}
	for name := range b.files() {
		files[name] = read(b.t, filepath.Join(b.repoDir, name))
	}
	artifact, stop, err := fluxpeer.ServeArtifact(ctx, files)
	must(b.t, err)
	defer stop()
	c, kubeconfig := b.client()
	must(b.t, flux.Install(ctx, c))
	source := parse(b.t, "{apiVersion: source.toolkit.fluxcd.io/v1, kind: GitRepository, metadata: {name: flux-system, namespace: flux-system}}")
	must(b.t, fluxpeer.CreateSource(ctx, c, source, artifact))
	var log bytes.Buffer
	flux.Log = &log
	units := b.cluster(plan).objects.Resource(schema.GroupVersionResource{Group: "kustomize.toolkit.fluxcd.io", Version: "v1", Resource: "kustomizations"})
	must(b.t, flux.Run(ctx, kubeconfig, func(context.Context) error {
		for _, name := range b.states {
			must(b.t, client.IgnoreAlreadyExists(c.Create(ctx, parse(b.t, fmt.Sprintf(unit, name)))))
			user.Eventually(b.t, "Flux to apply "+name, func(ctx context.Context) error {
				u, err := units.Namespace(fluxpeer.Namespace).Get(ctx, name, metav1.GetOptions{})
				if err != nil {
					return err
				}
				if revision, _, _ := unstructured.NestedString(u.Object, "status", "lastAppliedRevision"); revision == "" {
					return fmt.Errorf("its status is %v", u.Object["status"])
				}
				return nil
			})
		}
		return nil
	}))
	results := fluxResult.FindAllStringSubmatch(log.String(), -1)
	for _, result := range results {
		if result[2] != "unchanged" {
			changed = append(changed, result[1])
		}
	}
	b.t.Logf("Flux applied %d objects, and changed %q", len(results), changed)
	return changed
}
