// Package exposure lists what an attacker of a cluster could read, and what was committed since. It uses only
// the manifests and the store, because the answers of a compromised cluster prove nothing.
package exposure

import (
	"fmt"
	"slices"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/source/git"
	"github.com/refloat-dev/refloat/providers/capi/template"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/report"
)

// The lists are limited, because a report has to fit into a ConfigMap.
const (
	mostSecrets = 2000
	mostCommits = 200
)

// Facts are what is known about a compromised plan.
type Facts struct {
	Since     time.Time
	Namespace string
	Plan      v1beta1.RecoveryPlanSpec
	// State and Cluster are the manifests of the recovery point that the run uses.
	State   []manifests.Object
	Cluster []template.Source
	// Later are the objects of later points that hold Secrets, as far as they could be read.
	Later    []manifests.ID
	LaterErr error
	// Commits, Continues and CommitsErr are the results of git.Log.
	Commits    []git.LogEntry
	Continues  bool
	CommitsErr error
}

// Inventory returns the objects, and the Secrets that controllers create for them.
func Inventory(objects []manifests.Object) (ids []manifests.ID) {
	for _, o := range objects {
		ids = append(append(ids, o.ID()), created(o)...)
	}
	return ids
}

// HoldsSecrets reports whether an object is a Secret, or a controller creates Secrets with unknown names for it.
func HoldsSecrets(id manifests.ID) bool {
	return isSecret(id) || kinds.Of(id.GroupKind()).DerivesSecrets
}

func created(o manifests.Object) (secrets []manifests.ID) {
	for _, c := range kinds.Of(o.ID().GroupKind()).Creates {
		secrets = append(secrets, c.IDs(o.Object, o.ID().Namespace)...)
	}
	return slices.DeleteFunc(secrets, func(id manifests.ID) bool { return !isSecret(id) || id.Name == "" })
}

func isSecret(id manifests.ID) bool { return id.Group == "" && id.Kind == "Secret" }

// Of returns the part of the report.
func Of(f Facts) *report.Exposure {
	e := &report.Exposure{Since: f.Since.UTC(), Secrets: secrets(f), Commits: f.Commits}
	lacks := func(format string, args ...any) { e.Incomplete = append(e.Incomplete, fmt.Sprintf(format, args...)) }
	lacks("Secrets that were created by hand or by commits without a recovery point, and the cloud roles of nodes and service accounts")
	if more := len(e.Secrets) - mostSecrets; more > 0 {
		e.Secrets = e.Secrets[:mostSecrets]
		lacks("%d more Secrets", more)
	}
	if f.LaterErr != nil {
		lacks("the Secrets of some later recovery points: %v", f.LaterErr)
	}
	if more := len(e.Commits) - mostCommits; more > 0 {
		e.Commits = e.Commits[:mostCommits]
		lacks("%d more commits", more)
	}
	if f.CommitsErr != nil {
		lacks("the later commits: %v", f.CommitsErr)
	} else if !f.Continues {
		lacks("commits that were removed: the commit of the recovery point is not in the history, which was rewritten or is too long")
	}
	return e
}

// secrets has those first that give access to others.
func secrets(f Facts) (all []report.ExposedSecret) {
	listed := map[manifests.ID]bool{}
	add := func(id manifests.ID, format string, args ...any) {
		if !listed[id] {
			listed[id] = true
			all = append(all, report.ExposedSecret{ID: id.String(), Rotate: fmt.Sprintf(format, args...)})
		}
	}
	for _, s := range f.Plan.BootstrapSecrets {
		add(manifests.ID{Kind: "Secret", Namespace: s.Namespace, Name: s.SecretRef.Name},
			"revoke it, and put a new value into Secret %s/%s of the management cluster. If it is a key, replace all that it decrypts",
			f.Namespace, s.SecretRef.Name)
	}
	for _, id := range recovery.KeptSecrets(f.Plan) {
		add(id, "the new cluster gets the copy from before the attack; revoke it, and let its controller create another")
	}
	for _, s := range f.Cluster {
		if id := manifests.IDOf(s.Object); isSecret(id) {
			add(id, "nodes or add-ons may have received it; revoke it, and commit a new value in %s", s.From)
		}
	}
	for _, o := range f.State {
		id, secrets := o.ID(), created(o)
		if HoldsSecrets(id) {
			secrets = append([]manifests.ID{id}, secrets...)
		}
		for _, secret := range secrets {
			if isSecret(id) || kinds.Of(id.GroupKind()).CopiesContent {
				add(secret, "revoke it, and commit a new value in %s, unless a chart generates it", o.Origin)
			} else {
				add(secret, "a controller creates it for %s; revoke the old value, and replace it at its source if it comes from outside", id)
			}
		}
	}
	for _, id := range f.Later {
		add(id, "it is only in later commits; revoke it")
	}
	return all
}
