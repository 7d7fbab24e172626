package loss

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/api/keys"
	words "github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/verify"
)

// AnnotationDisposable exempts an object from the check.
const AnnotationDisposable = keys.AnnotationDisposable

// Rules define what counts as a loss.
type Rules struct {
	Now time.Time
	// Backups has the claims that a backup tool protects. It is nil if the deletion takes no last backup.
	Backups map[manifests.ID]Backup
	// DisposableObjects excuses the loss of objects and fields, and DisposableVolumes that of the data in the cluster.
	DisposableObjects, DisposableVolumes bool
	// MayBePartial continues without an aggregated API that does not answer, as DisposableObjects does.
	MayBePartial bool
	// Kept are the Secrets that the next cluster gets.
	Kept []manifests.ID
	// MayBeNewer is true if the cluster may have later commits than the manifests. What Flux or Argo CD has
	// applied besides them was then not removed from the repository, and can be the only copy.
	MayBeNewer bool
	// Undrained is true if the cluster is deleted without a drain, so that external resources are kept.
	Undrained bool
	Waivers   []Waiver
}

// Contents is the content of a cluster.
type Contents struct {
	Live      []verify.Live
	Changed   []verify.Finding
	Unhealthy []verify.Finding
	ClusterID string
	// Unanswered are the aggregated APIs whose objects could not be read.
	Unanswered []schema.GroupVersion
	// Managers are the field managers that apply the objects of the repository.
	Managers []string
	// Manifests are these objects.
	Manifests []manifests.Object
	// Makers is as in verify.Options.
	Makers map[manifests.ID]manifests.Maker

	signs []sign
}

// judge is the state of one evaluation.
type judge struct {
	Rules
	Contents
	byID map[manifests.ID]*verify.Live
	// inCommit has the Manifests by ID.
	inCommit map[manifests.ID]manifests.Object
	hosts    index.Hosts
	groups   map[Group]Group
	preview  *Preview
	// mistakes are those of the manifests that are a loss.
	mistakes map[manifests.ID]kinds.Found
}

// Judge returns what would be lost. The result depends only on the arguments.
func Judge(c Contents, rules Rules) *Preview {
	j := &judge{
		Rules: rules, Contents: c, byID: make(map[manifests.ID]*verify.Live, len(c.Live)), groups: map[Group]Group{},
		inCommit: map[manifests.ID]manifests.Object{}, hosts: index.Hosts{}, mistakes: losingMistakes(c.Manifests, rules.Kept),
		preview: &Preview{ClusterID: c.ClusterID, At: rules.Now, Live: len(c.Live)},
	}
	if rules.MayBeNewer {
		j.Managers = nil
	}
	for _, o := range c.Manifests {
		j.inCommit[o.ID()] = o
	}
	for i := range c.Live {
		j.byID[c.Live[i].ID] = &c.Live[i]
		if u := c.Live[i].Object; u != nil {
			j.hosts.Add(u)
		}
		if id := c.Live[i].ID; id.GroupKind() == index.Service {
			j.hosts[id.Name] = id // the pods of its namespace need only the name
		}
	}
	for i := range c.Live {
		j.add(j.object(&c.Live[i]))
	}
	for _, f := range c.Changed {
		if item, changed := j.changed(f); changed {
			j.add(item)
		}
	}
	for _, item := range slices.Concat(j.volumes(), j.hostPaths(), j.externalResources(), j.unanswered(), j.nodeLabels()) {
		j.add(item)
	}
	return j.finish()
}

// add adds an item to its list and counts it.
func (j *judge) add(item Item) {
	if item.Class == Lost {
		item.Excuse = j.excuse(item)
		j.preview.Lost = append(j.preview.Lost, item)
	} else if item.What == Data {
		j.preview.Volumes = append(j.preview.Volumes, item)
	}
	key := Group{Class: item.Class, Reason: item.Reason}
	g := cmp.Or(j.groups[key], Group{Class: item.Class, Reason: item.Reason, Example: item.ID})
	g.Count++
	if item.ID.Compare(g.Example) < 0 {
		g.Example = item.ID
	}
	j.groups[key] = g
}

func (j *judge) finish() *Preview {
	p := j.preview
	p.Groups = slices.SortedFunc(maps.Values(j.groups), func(a, b Group) int {
		return cmp.Or(cmp.Compare(a.Class, b.Class), strings.Compare(a.Reason, b.Reason))
	})
	slices.SortStableFunc(p.Lost, compare)
	slices.SortStableFunc(p.Volumes, compare)
	p.Total, p.Prunes, p.Census = len(p.Counting()), j.prunes(), j.census()
	p.Notes = append(p.Notes, j.expired()...)
	p.Risks, p.Partial = append(p.Risks, j.unhealthy()...), len(j.Unanswered) > 0
	return p
}

// object returns the item for a live object. The data of volumes is checked separately.
func (j *judge) object(l *verify.Live) Item {
	item := Item{What: Object, ID: l.ID, By: last(l.Writers)}
	item.Class, item.Reason = j.class(l)
	if item.Class == Lost || l.Class == verify.Rendered || slices.Contains(j.Kept, l.ID) {
		return item
	}
	if fields := j.handMade(l); len(fields) > 0 && !l.Deleting {
		// The object is recreated without the manual changes.
		item.What, item.Fields, item.By = Fields, fields, lastOf(fields)
		item.Class, item.Reason = j.orDisposable(l, "changed by hand; "+comesBack(l.Class)+" without the changes")
	}
	return item
}

func comesBack(class verify.Class) string {
	switch class {
	case verify.Expected:
		return "the run recreates it"
	case verify.Derived:
		return "its owner recreates it"
	}
	return "Kubernetes recreates it"
}

// class returns the class and reason of a live object.
func (j *judge) class(l *verify.Live) (Class, string) {
	switch {
	case l.Class == verify.Rendered && j.filledIn(l):
		return j.orDisposable(l, "it "+withFix(j.mistakes[l.ID]))
	case l.Class == verify.Rendered:
		return InGit, "it is in the repository"
	case l.Deleting:
		return Derived, "it is already being deleted"
	case j.generator(l) != nil: // it would overwrite a kept Secret, too
		return j.generatedClass(l)
	case slices.Contains(j.Kept, l.ID):
		return Covered, "it is in spec.keptSecrets of the plan"
	case l.Class == verify.Expected:
		return j.expectedClass(l)
	case l.Class == verify.System:
		return Kubernetes, l.Reason
	case l.Class == verify.Derived && !(len(l.Owners) > 0 && attachedByHand(l)):
		return Derived, l.Reason
	}
	return j.extraClass(l)
}

// ofHub reports whether an object is the account of a hub, or its binding.
func ofHub(l *verify.Live) bool {
	return l.Labels[keys.LabelAccess] != "" &&
		strings.HasPrefix(l.ID.Name, manifests.HubAccountPrefix) &&
		(l.ID.Kind == "ServiceAccount" || l.ID.Kind == "ClusterRoleBinding")
}

// extraClass returns the class and reason of an object that a rebuild does not bring back as it is.
func (j *judge) extraClass(l *verify.Live) (Class, string) {
	if l.UpdatedAddOn() { // it must not stop a rebuild every night
		return Kubernetes, "an add-on that its provider may have updated"
	}
	if ofHub(l) {
		return InGit, "it is the account of a hub that was removed from the plan"
	}
	if l.ID.Name == manifests.DrainGuard && l.ID.Group == "admissionregistration.k8s.io" {
		j.preview.Risks = append(j.preview.Risks, l.ID.String()+" admits no new claim or load balancer; unless a teardown is running, delete it")
		return Derived, "a drain has added it"
	}
	heldBack := l.Reason == verify.LeftAlone || l.Maker == manifests.Suspended
	if !heldBack && j.takenOut(l) {
		return InGit, "it was removed from the repository"
	}
	if class, reason := j.orDisposable(l, ""); class == Disposable {
		return class, reason
	}
	reason := "it is not in the repository"
	if heldBack || l.Reason == verify.Altered {
		reason = l.Reason
	}
	if len(l.Owners) > 0 {
		reason = "created by hand; its owner does not recreate it"
	}
	if covered, why := j.backedUp(l.ID); covered {
		return Covered, why
	}
	return Lost, reason
}

// expectedClass accepts objects that the caller expects. A label alone is not enough, because
// any user can set it.
func (j *judge) expectedClass(l *verify.Live) (Class, string) {
	if l.ID == manifests.HookRecord() {
		return InGit, "it records which hooks are done"
	}
	if l.Labels[keys.LabelBootstrapSecret] != "" && l.Reason == verify.BootstrapSecretByLabel {
		return Lost, "it has the label of a bootstrap Secret, but is not in spec.bootstrapSecrets of the plan"
	}
	return InGit, l.Reason
}

// attachedByHand reports whether only users wrote an object, and none of its owners is its
// controller. No controller would recreate it.
func attachedByHand(l *verify.Live) bool {
	for _, o := range l.Owners {
		if o.Controller != nil && *o.Controller {
			return false
		}
	}
	for _, w := range l.Writers {
		if !w.ByHand() {
			return false
		}
	}
	return len(l.Writers) > 0
}

// takenOut reports whether the object was only applied from the repository and is not in the
// current commit. It was then removed on purpose. Argo CD and Helm 3 apply on the client, which is recorded as an update.
func (j *judge) takenOut(l *verify.Live) bool {
	applied := false
	for _, w := range l.Writers {
		if !j.ours(w.Manager) && !w.Kubernetes() {
			return false
		}
		applied = applied || slices.Contains(j.Managers, w.Manager) && (w.Operation == "Apply" || l.Maker == manifests.Expanded)
	}
	return applied
}

// orDisposable returns Disposable if the object or its namespace has the annotation. Otherwise,
// it returns Lost with the given reason.
func (j *judge) orDisposable(l *verify.Live, reason string) (Class, string) {
	if why := strings.TrimSpace(l.Annotations[AnnotationDisposable]); why != "" {
		return Disposable, "declared disposable: " + bounded(why)
	}
	if why := strings.TrimSpace(j.namespaceAnnotations(l)[AnnotationDisposable]); why != "" && l.ID.Namespace != "" {
		return Disposable, "its namespace is declared disposable: " + bounded(why)
	}
	return Lost, reason
}

// mostReason limits the length of a user's reason in bytes.
const mostReason = 200

func bounded(s string) string { return words.Shorten(s, mostReason) }
