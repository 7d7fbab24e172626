//go:build real

package gitops

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/e2e/support/testenv/user"
)

// The repository of the benchmark has five stages of four units. One unit of each stage is a chart.
const stages, unitsPerStage = 5, 4

// BenchmarkHandOver measures the time from an empty cluster until the tool agrees: for the tool alone, and then with Refloat.
// The tool has its default delays. Pods are ready at once, so the figures have no time for images and for starting.
func BenchmarkHandOver(b *testing.B) {
	for _, tool := range []*tool{argoCD, flux} {
		b.Run(tool.name, func(b *testing.B) {
			bed := start(b, tool)
			bed.stockTiming = true
			bed.commitStages()

			twin := bed.fillByTool("twin")
			alone := twin.timeToAgree()
			bed.deleteCluster(twin)

			result := make(chan user.Result, 1)
			go func() { result <- bed.tryRebuild() }()
			c := bed.cluster(plan)
			with := c.timeToAgree()
			if r := <-result; r.Code != 0 {
				b.Fatalf("the rebuild exits with %d:\n%s%s", r.Code, r.Stderr, r.Stdout)
			}
			fmt.Fprintf(os.Stdout, "\nhandover.%s.alone %.2f s\n", tool.name, alone.Seconds())
			fmt.Fprintf(os.Stdout, "handover.%s.refloat %.2f s\n", tool.name, with.Seconds())
			fmt.Fprintf(os.Stdout, "handover.%s.ratio %.2f x\n", tool.name, with.Seconds()/alone.Seconds())
		})
	}
}

// commitStages commits units that depend on the stage before them, by dependsOn or by sync waves.
func (b *bed) commitStages() {
	f := emptyFleet(b.t, b.tool, 1)
	f.without = []string{"password", "widget"}
	for stage := range stages {
		for _, source := range [unitsPerStage]string{"published", "kustomization", "directory", "directory"} {
			u := f.addUnit(source, 6)
			u.Option, u.Wave = "", stage
			if stage > 0 { // a HelmRelease can only depend on another, and so can a Kustomization
				u.DependsOn = f.units[len(f.units)-1-unitsPerStage].Name
			}
		}
	}
	files := f.files()
	if b.tool == argoCD {
		maps.Copy(files, filesOf(b.t, "testdata/waves", "argocd"))
	}
	b.commit(files)
}

// timeToAgree waits until the tool agrees on all units, and returns the time since the API server first answered.
func (c *cluster) timeToAgree() time.Duration {
	c.t.Helper()
	err := within(c.t, 4*waitLimit, func() error {
		if units := len(c.list(applications)) + len(c.list(kustomizations)) + len(c.list(helmReleases)); units <= stages*unitsPerStage {
			return fmt.Errorf("there are only %d units", units)
		}
		failed, err := c.tool.verdict(c)
		if len(failed) > 0 {
			c.t.Fatalf("the tool has given up %q", failed)
		}
		return err
	})
	must(c.t, err)
	return time.Since(c.answered)
}

// deleteCluster deletes a cluster of fillByTool, so that it takes no processor time from the next one.
func (b *bed) deleteCluster(c *cluster) {
	b.t.Helper()
	u := &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "cluster.x-k8s.io/v1beta2", "kind": "Cluster", "metadata": map[string]any{"namespace": "default", "name": c.name},
	}}
	must(b.t, b.management.Delete(b.t.Context(), u))
	await(b.t, "the deletion of "+c.name, func() error {
		if _, err := b.KubeconfigOf(b.t.Context(), c.name); err == nil {
			return errors.New("its kubeconfig exists")
		}
		return nil
	})
}
