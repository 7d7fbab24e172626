package loss

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/verify"
)

// changed returns the item for a rendered object with different live fields. It returns false
// if nothing is lost.
func (j *judge) changed(f verify.Finding) (Item, bool) {
	item := Item{What: Fields, ID: f.ID, Class: Lost, Origin: f.Origin.String(), Reason: "its live fields are not in the repository"}
	l := j.byID[f.ID]
	if l != nil && l.Deleting {
		return item, false
	}
	if f.Incomparable {
		item.Reason = "it could not be compared with the repository"
		item.Fields = j.foreign(f.Changes)
		return item, true
	}
	changes := slices.DeleteFunc(slices.Clone(f.Changes), func(c verify.Change) bool { return ofSuspension(l, c) })
	item.Fields = j.foreign(changes)
	if len(item.Fields) == 0 {
		return item, false
	}
	item.By = lastOf(item.Fields)
	if l != nil {
		item.Class, item.Reason = j.orDisposable(l, item.Reason)
	}
	return item, true
}

// ofSuspension reports whether a field of the spec differs because a run has suspended the object. Its controller may
// own the field by now, because it has added defaults.
func ofSuspension(l *verify.Live, c verify.Change) bool {
	if l == nil || l.Annotations[keys.AnnotationResume] == "" || verify.ByHand(c.Manager) {
		return false
	}
	for field := range nested.Map(kinds.Of(l.ID.GroupKind()).Suspend, "spec") {
		if strings.HasPrefix(c.Path, "spec."+field) {
			return true
		}
	}
	return false
}

// foreign returns the live values that were not set by the repository or by Kubernetes. It
// omits missing fields, because they come back, and values that a newer commit changes.
func (j *judge) foreign(changes []verify.Change) []Field {
	var out []Field
	for _, c := range changes {
		w := verify.Writer{Manager: c.Manager, Time: c.Time}
		if c.Manager == "" || j.ours(c.Manager) || w.Kubernetes() && !c.Addition || ofThisCluster(c.Path) || slices.Contains(passing, c.Path) {
			continue
		}
		if w.Program() && slices.Contains(scaling, c.Path) {
			continue
		}
		out = append(out, Field{Path: c.Path, InGit: c.Rendered, Live: c.Live, By: writer(w)})
	}
	return out
}

// ours reports whether Refloat or a GitOps tool writes repository objects with this manager.
// This includes managers with the prefix "refloat-", for example for marks that a canceled
// drain leaves.
func (c *Contents) ours(manager string) bool {
	return slices.Contains(c.Managers, manager) || strings.HasPrefix(manager, manifests.FieldManager+"-")
}

// lags reports whether an object differs from its manifest for another reason than a change by a user or an operator.
func (c *Contents) lags(f verify.Finding) bool {
	ofRepository := func(change verify.Change) bool { return change.Manager == "" || c.ours(change.Manager) }
	return f.Incomparable || slices.ContainsFunc(f.Changes, ofRepository)
}

// ofThisCluster reports whether the value of a path only applies to this cluster.
func ofThisCluster(path string) bool {
	return text.HasAnyPrefix(path, "metadata.ownerReferences", "metadata.finalizers")
}

// scaling has the fields with which downscalers and autoscalers stop or start workloads. They do that in the next cluster, too.
var scaling = []string{"spec.replicas", "spec.suspend"}

// passing contains fields that are only set temporarily, while a node is drained or a workload
// is restarted.
var passing = []string{
	"spec.unschedulable", "spec.taints",
	`spec.template.metadata.annotations["kubectl.kubernetes.io/restartedAt"]`,
}

// handMade returns the manual changes of an object that will be recreated. It skips nodes,
// which are replaced with the cluster, and short-lived objects.
func (c *Contents) handMade(l *verify.Live) []Field {
	owned := l.Class == verify.Derived && len(l.Owners) > 0
	if l.Class != verify.System && l.Class != verify.Expected && !owned && l.Reason != verify.Altered ||
		shortLived.Has(l.ID.GroupKind().String()) {
		return nil
	}
	out := unrecorded(l, c.Manifests)
	for _, f := range l.ManualFields() {
		if brought(l) && installs(f.By) || slices.Contains(passing, f.Path) || ofThisCluster(f.Path) {
			continue
		}
		out = append(out, Field{Path: f.Path, By: writer(f.By)})
	}
	return out
}

// unrecorded returns the changed fields of a namespace's default ServiceAccount. Kubernetes
// creates it with only a name, and the API server keeps no managedFields for such an object. So a field
// counts as that of a policy if one for ServiceAccounts sets it.
func unrecorded(l *verify.Live, inGit []manifests.Object) []Field {
	if l.Reason != verify.BornWithNamespace || l.ID.Kind != "ServiceAccount" || l.Object == nil || len(l.Writers) > 0 {
		return nil
	}
	var out []Field
	accountFields := [][]string{{"automountServiceAccountToken"}, {"imagePullSecrets"}, {"metadata", "annotations"}, {"metadata", "labels"}}
	for _, path := range accountFields {
		value, set, _ := unstructured.NestedFieldNoCopy(l.Object.Object, path...)
		names := path[len(path)-1:]
		if keys, isMap := value.(map[string]any); isMap {
			names = slices.Collect(maps.Keys(keys))
		}
		if set && !slices.ContainsFunc(inGit, func(o manifests.Object) bool { return admitsAccounts(o) && setsAll(o, names) }) {
			out = append(out, Field{Path: strings.Join(path, ".")})
		}
	}
	return out
}

// admitsAccounts reports whether an object is the policy of an engine such as Kyverno, and names ServiceAccounts.
func admitsAccounts(policy manifests.Object) bool {
	isAccount := func(name string) bool { return strings.HasSuffix(name, "ServiceAccount") || name == "serviceaccounts" }
	return slices.ContainsFunc(kinds.Of(policy.GroupKind()).Admits, func(at kinds.Path) bool {
		return slices.ContainsFunc(at.Strings(policy.Object), isAccount)
	})
}

// setsAll reports whether the mutations of a policy mention each name. A policy that only demands a field does not restore it.
func setsAll(policy manifests.Object, names []string) bool {
	var mutations []map[string]any
	for _, at := range kinds.Of(policy.GroupKind()).Mutations {
		mutations = append(mutations, at.Maps(policy.Object)...)
	}
	written := fmt.Sprint(mutations)
	return !slices.ContainsFunc(names, func(name string) bool { return !strings.Contains(written, name) })
}

// shortLived kinds are replaced all the time.
var shortLived = sets.New(
	"Node", "Pod", "Endpoints", "EndpointSlice.discovery.k8s.io",
	"ReplicaSet.apps", "ControllerRevision.apps", "Job.batch",
)

// brought reports whether an object was installed with the cluster. Installers also use tools
// for manual changes, so only later edits count as manual. kubeadm has its own field manager.
func brought(l *verify.Live) bool {
	byKubeadm := slices.ContainsFunc(l.Writers, func(w verify.Writer) bool { return w.Manager == "kubeadm" })
	return l.Class == verify.System && l.Reason != verify.BornWithNamespace && !byKubeadm
}

// installs reports whether a field manager is also used to install add-ons.
func installs(w verify.Writer) bool {
	switch w.Manager {
	case "kubectl", "kubectl-create", "kubectl-client-side-apply", "kubectl-replace", "oc", "curl":
		return true
	}
	return false
}

func writer(w verify.Writer) Writer {
	out := Writer{Manager: w.Manager, Operation: w.Operation, Person: w.ByHand()}
	if !w.Time.IsZero() {
		at := w.Time.UTC()
		out.Time = &at
	}
	return out
}

// last returns the last writer. It returns a Kubernetes component only if there is no other
// writer.
func last(writers []verify.Writer) Writer {
	others := slices.DeleteFunc(slices.Clone(writers), verify.Writer.Kubernetes)
	if len(others) > 0 {
		writers = others
	}
	if len(writers) == 0 {
		return Writer{}
	}
	return writer(slices.MaxFunc(writers, func(a, b verify.Writer) int { return a.Time.Compare(b.Time) }))
}

func lastOf(fields []Field) Writer {
	if len(fields) == 0 {
		return Writer{}
	}
	return slices.MaxFunc(fields, func(a, b Field) int { return timeOf(a.By).Compare(timeOf(b.By)) }).By
}

func timeOf(w Writer) time.Time { return ptr.Deref(w.Time, time.Time{}) }
