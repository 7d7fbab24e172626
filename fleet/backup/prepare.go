package backup

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/sortedmap"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/record"
)

// prepare returns the objects to write, still with their old UIDs, and notes for the user who
// restores them. It does not change b.
func prepare(b *Backup, user string) (objects []*object, notes []string, err error) {
	generations := map[string]int64{}
	for _, plan := range b.ofKind(planKind) {
		generations[string(plan.GetUID())] = plan.GetGeneration()
	}
	runs := map[string]*object{}
	for _, run := range b.ofKind(runKind) {
		runs[string(run.GetUID())] = run
	}
	for _, saved := range b.Objects {
		o := saved.DeepCopy()
		switch {
		case ours(o) && o.GetDeletionTimestamp() != nil && kindOf(o) != runKind:
			continue
		case kindOf(o) == runKind:
			if nested.String(o.Object, "status", "finishedAt") == "" {
				notes = append(notes, nameOf(o)+" was not finished and does not continue. Check its cluster")
			}
			if err := endRun(o, b.TakenAt); err != nil {
				return nil, nil, fmt.Errorf("%s of the backup is invalid: %w", nameOf(o), err)
			}
			renumber(o, generations[nested.String(o.Object, "status", "pinned", "planUID")])
		case kindOf(o) == planKind:
			annotate(o, keys.AnnotationRestored, text.Timestamp(b.TakenAt))
		case kindOf(o) == recordKind: // no run continues
			if err := addResult(o, runs[nested.String(o.Object, "spec", "holder", "uid")]); err != nil {
				return nil, nil, fmt.Errorf("%s of the backup is invalid: %w", nameOf(o), err)
			}
			unstructured.RemoveNestedField(o.Object, "spec", "holder")
		case kindOf(o) == clusterKind:
			// It may have been started after the backup, and any run may delete an unstarted Cluster.
			unstructured.RemoveNestedField(o.Object, "metadata", "annotations", keys.AnnotationUnstarted)
		case kindOf(o) == policyKind: // an outage must be seen again before it starts a run
			for _, field := range []string{"outages", "signals", "conditions"} {
				unstructured.RemoveNestedField(o.Object, "status", field)
			}
		}
		forgetGenerations(o.Object["status"])
		pause(o)
		sign(o, user)
		objects = append(objects, o)
	}
	holds, held := withoutCluster(b, user)
	return append(objects, holds...), slices.Concat(notes, neverResumed(b), held), nil
}

// neverResumed returns notes about the objects that an earlier restore had paused when the backup was
// taken. Unpause leaves them alone, and the check reports only Clusters.
func neverResumed(b *Backup) (notes []string) {
	for _, o := range b.Objects {
		field := pauseFields[kindOf(o)]
		if field != nil && kindOf(o) != clusterKind && isPaused(o) && o.GetAnnotations()[keys.AnnotationPausedByRestore] != "" {
			notes = append(notes, fmt.Sprintf("%s was still paused by an earlier restore, and stays paused. To resume it, remove its %s",
				nameOf(o), strings.Join(field, ".")))
		}
	}
	return notes
}

// withoutCluster returns a Hold for each plan whose cluster was down, and a note. Nothing in the backup
// shows whether the cluster was created afterwards, so no schedule may create it until a user has looked.
func withoutCluster(b *Backup, user string) (holds []*object, notes []string) {
	exists := map[types.NamespacedName]bool{}
	for _, cluster := range b.ofKind(clusterKind) {
		exists[keyOf(cluster)] = true
	}
	var down []string
	for _, plan := range b.ofKind(planKind) {
		_, elsewhere, _ := unstructured.NestedFieldNoCopy(plan.Object, "spec", "cluster", "managementClusterSecretRef")
		clusterKey := types.NamespacedName{Namespace: plan.GetNamespace(), Name: nested.String(plan.Object, "spec", "cluster", "name")}
		if !elsewhere && !exists[clusterKey] {
			down, holds = append(down, keyOf(plan).String()), append(holds, holdOf(plan, b, user))
		}
	}
	if len(down) == 0 {
		return nil, nil
	}
	return holds, []string{
		fmt.Sprintf("the backup has no Cluster for %s (%s), so Holds stop their automatic runs. "+
			"Check at your provider that none was created after the backup, then: kubectl delete holds -A -l %s",
			text.Count(len(down), "plan"), recovery.Some(down), keys.LabelHeldByRestore),
	}
}

func holdOf(plan *object, b *Backup, user string) *object {
	hold := &object{Object: map[string]any{"spec": map[string]any{
		"planRef": map[string]any{"name": plan.GetName()}, "runs": string(v1beta1.HoldAutomatic),
		"reason": "its cluster may have been created after the backup of " + text.Timestamp(b.TakenAt) +
			"; check that at your provider, then delete this hold",
	}}}
	hold.SetGroupVersionKind(v1beta1.GroupVersion.WithKind("Hold"))
	hold.SetNamespace(plan.GetNamespace())
	hold.SetName("restored-" + string(plan.GetUID()))
	hold.SetUID(types.UID(hold.GetName())) // objects are ordered by UID
	hold.SetLabels(map[string]string{keys.LabelHeldByRestore: "true"})
	annotate(hold, keys.AnnotationChangedBy, user)
	return hold
}

// endRun makes a run a finished record that any administrator can create.
func endRun(o *object, at time.Time) error {
	run := &v1beta1.RecoveryRun{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, run); err != nil {
		return err
	}
	if !run.Finished() {
		failure := v1beta1.Failure{Phase: v1beta1.PhasePreflight, Reason: v1beta1.ReasonRestored,
			Message: "the run was not finished when the management cluster was backed up, and a restored run never continues"}
		if current := recovery.Current(run); current != nil {
			failure.Phase = current.Name
		}
		if run.Status.Failure == nil {
			recovery.RecordFailure(run, failure, at)
		}
		recovery.RecordFinish(run, at)
		status, err := runtime.DefaultUnstructuredConverter.ToUnstructured(&run.Status)
		if err != nil {
			return err
		}
		o.Object["status"] = status
	}
	o.SetFinalizers(nil)
	if run.Spec.RequestedBy == "" && len(run.Spec.Overrides) == 0 {
		return nil
	}
	request, err := json.Marshal(map[string]any{"requestedBy": run.Spec.RequestedBy, "overrides": run.Spec.Overrides})
	annotate(o, keys.AnnotationOriginalRequest, string(request))
	unstructured.RemoveNestedField(o.Object, "spec", "requestedBy")
	unstructured.RemoveNestedField(o.Object, "spec", "overrides")
	return err
}

// addResult adds to a ClusterRecord what the holder of its lock had done, which a run writes only at its end.
// holder can be nil.
func addResult(o, holder *object) error {
	if holder == nil {
		return nil
	}
	converter := runtime.DefaultUnstructuredConverter
	saved, run := &v1beta1.ClusterRecord{}, &v1beta1.RecoveryRun{}
	if err := cmp.Or(converter.FromUnstructured(o.Object, saved), converter.FromUnstructured(holder.Object, run)); err != nil {
		return err
	}
	deleted := saved.Spec.DeletedUID
	record.AddResult(&saved.Spec, saved.Name, run)
	saved.Spec.DeletedUID = deleted // a Cluster that was being deleted is restored, so its loss is an outage again
	spec, err := converter.ToUnstructured(&saved.Spec)
	o.Object["spec"] = spec
	return err
}

// renumber translates the generation of its plan that a run has pinned. A restored plan has generation 1, and no plan
// ever has generation 0.
func renumber(o *object, current int64) {
	path := []string{"status", "pinned", "planGeneration"}
	switch recorded, found, _ := unstructured.NestedInt64(o.Object, path...); {
	case found && recorded == current:
		set(o, int64(1), path...)
	case found:
		set(o, int64(0), path...)
	}
}

// forgetGenerations removes observedGeneration from a status and its conditions.
func forgetGenerations(status any) {
	fields, _ := status.(map[string]any)
	delete(fields, "observedGeneration")
	for _, condition := range nested.Maps(fields, "conditions") {
		forgetGenerations(condition)
	}
}

// sign names the user as the last one who changed a plan or schedule, and who set the promoted commit
// of a plan, where admission requires it.
func sign(o *object, user string) {
	_, limited, _ := unstructured.NestedFieldNoCopy(o.Object, "spec", "teardown", "serviceAccounts")
	guarded := kindOf(o) == planKind && (limited || nested.String(o.Object, "spec", "teardown", "policy") == "NeedsApproval")
	promoted := nested.String(o.Object, "spec", "source", "promotedFrom", "plan") != "" &&
		nested.String(o.Object, "spec", "source", "ref", "commit") != ""
	signIn(o, keys.AnnotationPromotedBy, user, guarded && promoted)
	signIn(o, keys.AnnotationChangedBy, user, guarded)
}

// signIn names the user in an annotation that is required or already set. It keeps the name that it
// replaces, because that user still must not approve.
func signIn(o *object, annotation, user string, required bool) {
	annotations := o.GetAnnotations()
	last, earlier := annotations[annotation], v1beta1.EarlierAuthors(annotations)
	if ours(o) && last != "" && last != user {
		// The newest comes first, because a run takes only the first names of a long list.
		earlier = text.Without(earlier, last)
		annotate(o, keys.AnnotationEarlierAuthors, strings.Join(slices.Insert(earlier, 0, last), "\n"))
	}
	if required || ours(o) && last != "" {
		annotate(o, annotation, user)
	}
}

// pauseFields has the field that pauses each kind.
var pauseFields = map[schema.GroupKind][]string{
	clusterKind:  {"spec", "paused"},
	classKind:    {"metadata", "annotations", clusterv1.PausedAnnotation},
	addonsKind:   {"metadata", "annotations", clusterv1.PausedAnnotation}, // its controller ignores the pause of a Cluster
	scheduleKind: {"spec", "suspend"},
	policyKind:   {"spec", "suspend"},
}

func isPaused(o *object) bool {
	value, found, _ := unstructured.NestedFieldNoCopy(o.Object, pauseFields[kindOf(o)]...)
	return found && value != false
}

func pause(o *object) {
	field := pauseFields[kindOf(o)]
	if field == nil {
		return
	}
	if isPaused(o) { // the annotation can be left from an earlier restore
		unstructured.RemoveNestedField(o.Object, "metadata", "annotations", keys.AnnotationPausedByRestore)
		return
	}
	annotate(o, keys.AnnotationPausedByRestore, "true")
	if field[0] == "metadata" {
		set(o, "true", field...)
		return
	}
	set(o, true, field...)
	if kindOf(o) == scheduleKind {
		unstructured.RemoveNestedField(o.Object, "status", "since") // so it skips all times before it is resumed
	}
}

// unpause reverses pause, and reports whether it changed the object.
func unpause(o *object) bool {
	if o.GetAnnotations()[keys.AnnotationPausedByRestore] == "" {
		return false
	}
	unstructured.RemoveNestedField(o.Object, "metadata", "annotations", keys.AnnotationPausedByRestore)
	unstructured.RemoveNestedField(o.Object, pauseFields[kindOf(o)]...)
	return true
}

func set(o *object, value any, path ...string) {
	_ = unstructured.SetNestedField(o.Object, value, path...) // fails only for objects that the API server refuses
}

func annotate(o *object, key, value string) { set(o, value, "metadata", "annotations", key) }

// shared reports whether an object can exist in an empty cluster, such as a namespace or the
// credentials of a provider. A restore creates it if it is missing, and never changes it.
func shared(o *object) bool {
	return o.GetNamespace() == "" || holdsData(o) && len(o.GetOwnerReferences()) == 0 && o.GetLabels()[clusterv1.ClusterNameLabel] == ""
}

// earliest returns the first step in which an object can be created. A Cluster comes after its
// class, and before the objects that its pause must stop. The spec of a run cannot be changed, and
// has the UID of its schedule, policy or Cluster.
func earliest(o *object) int {
	const apart = 100 // more than any chain of owners
	switch kind := kindOf(o); {
	case kind == namespaceKind:
		return 0
	case shared(o), kind == classKind:
		return 1
	case kind == clusterKind:
		return apart
	case kind == runKind:
		return 3 * apart
	case len(o.GetOwnerReferences()) > 0 && o.GetLabels()[clusterv1.ClusterNameLabel] == "":
		return 1 // right after its owners
	case kind == planKind: // late, or the controller would check it before it has its status
		return 2*apart + apart/2
	}
	return 2 * apart
}

// inOrder groups objects into steps. Each object comes after its owners.
func inOrder(objects []*object) [][]*object {
	byUID, known := map[types.UID]*object{}, map[types.UID]int{}
	for _, o := range objects {
		byUID[o.GetUID()] = o
	}
	var stepOf func(o *object) int
	stepOf = func(o *object) int {
		uid := o.GetUID()
		if _, seen := known[uid]; !seen {
			known[uid] = earliest(o) // before the owners, which ends a circle
			for _, ref := range o.GetOwnerReferences() {
				if owner := byUID[ref.UID]; owner != nil {
					known[uid] = max(known[uid], stepOf(owner)+1)
				}
			}
		}
		return known[uid]
	}
	byStep := map[int][]*object{}
	for _, o := range objects {
		step := stepOf(o)
		byStep[step] = append(byStep[step], o)
	}
	var ordered [][]*object
	for _, level := range sortedmap.All(byStep) {
		ordered = append(ordered, level)
	}
	return ordered
}

var anyUID = regexp.MustCompile(`[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}`)

// renamed has the new UID for each old one.
type renamed map[types.UID]types.UID

// in returns a copy of an object with the new UIDs in its owners and field managers. In Refloat's own
// objects, labels and annotations it replaces them everywhere. Providers may have named a cloud
// resource after a UID, so their fields stay as they are.
func (r renamed) in(saved *object) *object {
	o := saved.DeepCopy()
	if ours(o) {
		r.replace(o.Object["spec"])
		r.replace(o.Object["status"])
	}
	metadata := nested.Map(o.Object, "metadata")
	r.replace(metadata["ownerReferences"])
	r.replace(metadata["managedFields"])
	for _, field := range []string{"labels", "annotations"} {
		values := nested.Map(metadata, field)
		for key, value := range values {
			if strings.HasPrefix(key, keys.Prefix) {
				values[key] = r.replace(value)
			}
		}
	}
	return o
}

// replace replaces UIDs in a JSON value. It changes maps and lists in place.
func (r renamed) replace(value any) any {
	inText := func(s string) string {
		return anyUID.ReplaceAllStringFunc(s, func(old string) string { return cmp.Or(string(r[types.UID(old)]), old) })
	}
	switch v := value.(type) {
	case string:
		return inText(v)
	case []any:
		for i := range v {
			v[i] = r.replace(v[i])
		}
	case map[string]any:
		for key, field := range maps.Clone(v) {
			delete(v, key)
			v[inText(key)] = r.replace(field)
		}
	}
	return value
}

// fresh returns an object as it is created.
func (r renamed) fresh(saved *object) *object {
	o := saved.DeepCopy()
	// The garbage collector would delete an object whose owner does not exist.
	o.SetOwnerReferences(slices.DeleteFunc(o.GetOwnerReferences(), func(ref metav1.OwnerReference) bool { return r[ref.UID] == "" }))
	o = r.in(o)
	delete(o.Object, "status")
	serverFields := []string{"uid", "generation", "creationTimestamp", "deletionTimestamp", "deletionGracePeriodSeconds", "managedFields"}
	for _, field := range serverFields {
		unstructured.RemoveNestedField(o.Object, "metadata", field)
	}
	if kindOf(o) == runKind {
		// Until it has its status, it looks like a new run. The label hides it from the controller,
		// and the annotation marks it as a copy.
		set(o, nested.String(o.Object, "spec", "operation"), "metadata", "labels", keys.LabelPast)
		annotate(o, keys.AnnotationRequestUID, string(saved.GetUID()))
	}
	return o
}
