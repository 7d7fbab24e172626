//go:build real

package gitops

import (
	"cmp"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
)

// twins are two clusters of one repository. The tool has filled the one by itself, and Refloat the other.
type twins struct {
	*bed
	byTool, byRefloat *cluster
	// reported has the differences so far, so that the test can continue and shows each of them once.
	reported map[difference]bool
}

// newTwins fills both clusters from the last commit, and checks the hand-over.
func (b *bed) newTwins() *twins {
	b.t.Helper()
	w := &twins{bed: b, byTool: b.fillByTool("twin"), reported: map[difference]bool{}}
	if r := b.tryRebuild(); r.Code != 0 {
		b.t.Errorf("the rebuild exits with %d:\n%s%s", r.Code, r.Stderr, r.Stdout)
	}
	w.byRefloat = b.cluster(plan)
	w.checkHandOver()
	return w
}

// checkHandOver lets the tool look at everything once more, so that it finds any drift, and compares the twins.
func (w *twins) checkHandOver() {
	w.t.Helper()
	for _, c := range []*cluster{w.byTool, w.byRefloat} {
		c.agree()
		c.reconcile(helmReleases)
	}
	if failed := w.follow("the hand-over"); len(failed) > 0 {
		w.t.Fatalf("the tool has given up %q", failed)
	}
	w.byRefloat.assertUndisturbed()
}

// assertUndisturbed fails the test if a pod was restarted, or a claim or the value of a Secret was replaced.
func (c *cluster) assertUndisturbed() {
	c.t.Helper()
	for event := range c.history.counts() {
		if disruption.MatchString(event) {
			c.t.Errorf("in the hand-over, %s", event)
		}
	}
}

// disruption matches the events of a history that no hand-over may cause.
var disruption = regexp.MustCompile(`^(Pod|PersistentVolumeClaim) .* is deleted$| changes | restarts `)

// follow lets the tool in both clusters follow the last commit, and fails the test unless they are then equal. It
// returns the units that the tool has given up.
func (w *twins) follow(what string) (failed []string) {
	w.t.Helper()
	w.tool.refresh(w.byTool)
	w.tool.refresh(w.byRefloat)
	failed = w.byTool.awaitVerdict()
	if others := w.byRefloat.awaitVerdict(); !slices.Equal(failed, others) {
		w.t.Errorf("after %s, the tool has given up %q in its own cluster, and %q in Refloat's", what, failed, others)
	}
	var found []difference
	// Kubernetes can still be deleting what the tool has pruned.
	err := within(w.t, 20*time.Second, func() error {
		found = differences(w.byTool.facts(), w.byRefloat.facts())
		found = slices.DeleteFunc(found, func(d difference) bool { return w.reported[d] })
		return describe(found)
	})
	if err != nil {
		w.t.Errorf("after %s, the twins differ (filled by the tool | by Refloat):%v", what, err)
	} else if len(w.reported) == 0 {
		w.t.Logf("after %s, the twins are equal", what)
	}
	for _, d := range found {
		w.reported[d] = true
	}
	return failed
}

// compared are the resources that the cases use.
var compared = []schema.GroupVersionResource{
	secrets, configMaps, claims, jobs, deployments, statefulSets,
	core.WithResource("namespaces"), core.WithResource("services"), core.WithResource("serviceaccounts"),
	{Group: "rbac.authorization.k8s.io", Version: "v1", Resource: "roles"},
	{Group: "example.com", Version: "v1", Resource: "widgets"},
	applications, applicationSets, gitRepositories, helmRepositories, helmCharts, kustomizations, helmReleases,
}

// facts has the value of each field, by object and path.
type facts map[string]map[string]string

// facts returns the objects of the team without what each cluster generates, and the history.
func (c *cluster) facts() facts {
	all := facts{}
	for _, resource := range compared {
		for _, u := range c.list(resource) {
			if !ofTheTeam(&u) {
				continue
			}
			name := stableName(&u)
			for all[name] != nil { // of generateName
				name += "+"
			}
			all[name] = map[string]string{}
			flatten(all[name], "", withoutGenerated(&u))
		}
	}
	all["history"] = map[string]string{}
	for event, count := range c.history.counts() {
		// How many pods a rolling update needs depends on timing. The history of the workload has its restarts.
		if !strings.HasPrefix(event, "Pod ") {
			all["history"][event] = fmt.Sprint(count, " times")
		}
	}
	return all
}

// generatedFields differ between any two clusters, or are the test's own.
var generatedFields = [][]string{
	{"status"},
	{"metadata", "uid"}, {"metadata", "resourceVersion"}, {"metadata", "generation"}, {"metadata", "creationTimestamp"},
	{"metadata", "managedFields"}, {"metadata", "name"}, {"metadata", "generateName"},
	{"metadata", "annotations", requestedAt},
	{"metadata", "annotations", "volume.kubernetes.io/selected-node"},
	{"spec", "clusterIP"}, {"spec", "clusterIPs"},
}

var (
	// generatedValue matches what "randAlphaNum 16" returns. The cases have no other secret of that length.
	generatedValue = regexp.MustCompile(`^[a-zA-Z0-9]{16}$`)
	uid            = regexp.MustCompile(`[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}`)
	// hookSuffix is appended to the generateName of a hook. Refloat leaves out the time, so that it can repeat the request.
	hookSuffix = regexp.MustCompile(`[0-9a-f]{7}-(pre|post)?sync(-[0-9]{10})?`)
)

// hookFinalizer is on a hook only during a sync.
const hookFinalizer = "argocd.argoproj.io/hook-finalizer"

func withoutGenerated(u *unstructured.Unstructured) map[string]any {
	if isReleaseRecord(u) { // rollbacks and upgrades show whether its content is right
		return map[string]any{"status": u.GetLabels()["status"]}
	}
	if text := u.GetAnnotations()[corev1.LastAppliedConfigAnnotation]; text != "" {
		var applied unstructured.Unstructured
		if json.Unmarshal([]byte(text), &applied) == nil {
			fields := withoutGenerated(&applied)
			// A record of nothing else, as for a namespace of CreateNamespace, removes no field.
			delete(fields, "apiVersion")
			delete(fields, "kind")
			if slices.Equal(applied.GetFinalizers(), []string{hookFinalizer}) {
				applied.SetFinalizers(nil)
			}
			u.Object["lastApplied"] = fields
			unstructured.RemoveNestedField(u.Object, "metadata", "annotations", corev1.LastAppliedConfigAnnotation)
		}
	}
	for _, field := range generatedFields {
		unstructured.RemoveNestedField(u.Object, field...)
	}
	if u.GetKind() != "Secret" {
		return u.Object
	}
	for _, values := range []map[string]any{nested.Map(u.Object, "data"), nested.Map(u.Object, "stringData")} {
		for key := range values {
			decoded, _ := base64.StdEncoding.DecodeString(nested.String(values, key))
			if generatedValue.Match(decoded) || generatedValue.MatchString(nested.String(values, key)) {
				values[key] = "generated"
			}
		}
	}
	return u.Object
}

func flatten(fields map[string]string, path string, value any) {
	switch value := value.(type) {
	case map[string]any:
		for key, inner := range value {
			flatten(fields, path+"."+key, inner)
		}
	case []any:
		for i, inner := range value {
			flatten(fields, fmt.Sprintf("%s[%d]", path, i), inner)
		}
	default:
		fields[path] = hookSuffix.ReplaceAllString(uid.ReplaceAllString(fmt.Sprintf("%#v", value), "UID"), "SUFFIX")
	}
}

// difference is a field of an object with its two values.
type difference struct{ object, field, left, right string }

func differences(left, right facts) (all []difference) {
	for _, name := range keysOf(left, right) {
		if left[name] == nil || right[name] == nil {
			all = append(all, difference{name, "exists", fmt.Sprint(left[name] != nil), fmt.Sprint(right[name] != nil)})
			continue
		}
		for _, path := range keysOf(left[name], right[name]) {
			if a, b := left[name][path], right[name][path]; a != b {
				all = append(all, difference{name, path, cmp.Or(a, "none"), cmp.Or(b, "none")})
			}
		}
	}
	return all
}

// describe returns an error with the first differences of each object, or nil if there are none.
func describe(all []difference) error {
	if len(all) == 0 {
		return nil
	}
	const most = 6
	var text strings.Builder
	shown := map[string]int{}
	for _, d := range all {
		if shown[d.object]++; shown[d.object] <= most || d.object == "history" {
			fmt.Fprintf(&text, "\n%s: %s: %s | %s", d.object, d.field, d.left, d.right)
		} else if shown[d.object] == most+1 {
			fmt.Fprintf(&text, "\n%s: and more", d.object)
		}
	}
	return errors.New(text.String())
}

// keysOf returns the keys of two maps in order.
func keysOf[V any](a, b map[string]V) []string {
	keys := slices.AppendSeq(slices.Collect(maps.Keys(a)), maps.Keys(b))
	slices.Sort(keys)
	return slices.Compact(keys)
}
