//go:build real

package gitops

import (
	"path"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/e2e/support/testenv/hostpods"
)

// tool is what the bed knows about Argo CD or Flux. Either follows the directory root of the repository.
type tool struct {
	name string
	// installer is the name of the program that installs charts.
	installer string
	// installation is the kustomization that installs it, and entry the state path of the plan.
	installation, entry string
	// refresher is the field manager of its requests for a refresh.
	refresher string
	// files returns the files of the installation.
	files func(testing.TB) map[string]string
	// program returns the program for one of its containers, or nil.
	program func(c *cluster, container corev1.Container, dir string) *hostpods.Program
	// refresh makes it fetch the repository and the charts, as a webhook would.
	refresh func(*cluster)
	// verdict returns an error while it has work left for the last commit. Then it returns the units that
	// it has given up.
	verdict func(*cluster) (failed []string, err error)
}

// settle makes the tool fetch the last commit, waits until it is done, and returns the units that it has given up.
func (c *cluster) settle() []string {
	c.t.Helper()
	c.tool.refresh(c)
	return c.awaitVerdict()
}

// awaitVerdict is settle without the refresh.
func (c *cluster) awaitVerdict() (failed []string) {
	c.t.Helper()
	await(c.t, c.tool.name+" in "+c.name, func() (err error) {
		failed, err = c.tool.verdict(c)
		return err
	})
	return failed
}

// agree is settle, but fails the test if the tool gives up a unit.
func (c *cluster) agree() {
	c.t.Helper()
	if failed := c.settle(); len(failed) > 0 {
		c.t.Fatalf("%s in %s has given up %q", c.tool.name, c.name, failed)
	}
}

// imageName returns "redis" for "example.com/library/redis:8".
func imageName(container corev1.Container) string {
	name, _, _ := strings.Cut(path.Base(container.Image), ":")
	return name
}

func nameOf(u *unstructured.Unstructured) string {
	return u.GetKind() + " " + path.Join(u.GetNamespace(), u.GetName())
}
