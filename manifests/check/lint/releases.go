package lint

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests/check/images"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
	"github.com/refloat-dev/refloat/manifests/kinds/removals"
)

// removedIn completes the finding for something that a release removes. In what, {} stands for the
// objects. A removal after the release of the new cluster is a note.
func removedIn(release, in minor, f finding, what, how string) finding {
	if in > release {
		f.severity, f.why, f.caveat = Note, "The next release of Kubernetes makes this change.", ""
		f.message = fmt.Sprintf("%s will be %s in Kubernetes %s", what, how, in)
		return f
	}
	f.message = fmt.Sprintf("%s was %s in Kubernetes %s", what, how, in)
	if int(in) > removals.Newest() {
		f.caveat = "Refloat knows only a prerelease of it"
	}
	return f
}

// releaseAssumed reports whether the user can name the release, and has not. A plan without one gets the newest of its provider.
func releaseAssumed(c *checker) bool { return c.in.Release == "" && !c.in.Planned }

// releaseCaveat returns a caveat if the release of the new cluster is unknown, and a supported one precedes a removal.
func releaseCaveat(c *checker, removal minor) string {
	if !releaseAssumed(c) || removal <= builtin.Oldest || removal > c.release {
		return ""
	}
	return fmt.Sprintf("Refloat assumes Kubernetes %s, because --kubernetes-version is not set", c.release)
}

// nextAPIs finds the API versions that the next release removes. unknownKinds reports those that the table
// of built-in kinds lacks.
func nextAPIs(c *checker) {
	for _, r := range removals.All(removals.API) {
		gvk := schema.FromAPIVersionAndKind(r.Scope, r.Name)
		if minor(r.In) != c.release+1 || !hasVersion(gvk) {
			continue
		}
		users := where(c.OfKind(gvk.GroupKind()), func(it *item) bool { return it.GVK == gvk })
		f := finding{rule: "deprecated-api", subject: r.Scope + " " + r.Name}
		if r.Detail != "" {
			f.fix = fmt.Sprintf("Write it as %s when you upgrade.", r.Detail)
		}
		c.reportAll(users, removedIn(c.release, minor(r.In), f, "apiVersion "+r.Scope+" of {}", "removed"))
	}
}

// removedFields finds fields that the API server still accepts, but that have no effect.
func removedFields(c *checker) {
	for _, w := range c.workloads {
		for _, volume := range nested.Maps(w.Pod, "volumes") {
			removedVolumes(c, w.Item, volume, func() string { return volumeCaveat(w) })
		}
		for name := range nested.Map(w.Template, "metadata", "annotations") {
			removedAnnotation(c, w, name)
		}
	}
	for _, it := range c.OfKind(index.Volume) {
		removedVolumes(c, it, it.Spec, func() string { return "pods that use this volume do not start" })
	}
	for _, it := range c.OfKind(index.StorageClass) {
		provisioner := strings.ReplaceAll(nested.String(it.Raw, "provisioner"), "-", "")
		for _, r := range removals.All(removals.Volume) {
			if strings.EqualFold(provisioner, "kubernetes.io/"+r.Name) {
				removedVolume(c, it, r.Name, func() string { return "claims of this class stay pending" })
			}
		}
	}
}

// removedVolumes checks the type of a volume. Helm values and patches leave a replaced type as null.
func removedVolumes(c *checker, it *item, volume map[string]any, caveat func() string) {
	for source, content := range volume {
		if content != nil {
			removedVolume(c, it, source, caveat)
		}
	}
}

// volumeCaveat returns why a cluster may come up although a volume of a workload cannot be mounted.
func volumeCaveat(w *workload) string {
	if !plainPods(w.Item) {
		return "its controller may replace the volume"
	}
	return images.Dispensable(w.Object)
}

// gitRepoGate enables gitRepo volumes again until it is locked.
const gitRepoGate = "GitRepoVolumeDriver"

func removedVolume(c *checker, it *item, source string, caveat func() string) {
	r, ok := removals.Find(removals.Volume, "", source)
	if !ok || minor(r.In) > c.release+1 {
		return
	}
	f := finding{rule: "removed-field", subject: source, fix: r.Detail, caveat: caveat()}
	in, how := minor(r.In), "removed"
	if lock, _ := removals.Find(removals.Locked, "", gitRepoGate); source == "gitRepo" {
		how = "disabled"
		if c.release < minor(lock.In) {
			f.caveat = "it works only with the feature gate " + gitRepoGate
		} else {
			in = minor(lock.In)
		}
	}
	f.caveat = cmp.Or(f.caveat, releaseCaveat(c, in))
	c.report(it, removedIn(c.release, in, f, "volume type "+source+" of {}", how))
}

func removedAnnotation(c *checker, w *workload, name string) {
	for _, r := range removals.All(removals.Annotation) {
		rest, ok := strings.CutPrefix(name, r.Name)
		if !ok || rest != "" && !strings.HasSuffix(r.Name, "/") || minor(r.In) > c.release+1 || sets(w, r.Detail) {
			continue
		}
		f := finding{rule: "removed-field", severity: Note, subject: r.Name, fix: "Set " + r.Detail + " instead."}
		c.report(w.Item, removedIn(c.release, minor(r.In), f, "annotation "+strings.TrimSuffix(r.Name, "/")+" of {}", "disabled"))
	}
}

// sets reports whether the pod or one of its security contexts has a field.
func sets(w *workload, field string) bool {
	return w.Pod[field] != nil || nested.Field(w.Pod, "securityContext", field) != nil ||
		slices.ContainsFunc(containers(w), func(x container) bool { return nested.Field(x.raw, "securityContext", field) != nil })
}
