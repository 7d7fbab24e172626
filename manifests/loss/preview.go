package loss

import (
	"cmp"
	"time"

	"github.com/refloat-dev/refloat/manifests"
)

// Class describes what happens to an object or volume when the cluster is deleted.
type Class string

const (
	// InGit objects are in the repository, or were removed from it.
	InGit Class = "InGit"
	// Kubernetes recreates the object.
	Kubernetes Class = "Kubernetes"
	// Derived objects are recreated for another object.
	Derived Class = "Derived"
	// Covered claims are in the last backup, which the next cluster restores.
	Covered Class = "Covered"
	// Retained volumes are outside of the cluster and are kept.
	Retained Class = "Retained"
	// Disposable objects are marked as not needed.
	Disposable Class = "Disposable"
	// Lost objects cannot be restored, as far as known.
	Lost Class = "Lost"
)

// What is the part of an object that would be lost.
type What string

const (
	// Object is the whole object.
	Object What = "Object"
	// Fields are fields of an object that is recreated without them.
	Fields What = "Fields"
	// Data is the data of a volume or of an external resource.
	Data What = "Data"
)

// Writer is the last writer of an object or field according to managedFields.
type Writer struct {
	Manager   string     `json:"manager,omitempty"`
	Operation string     `json:"operation,omitempty"`
	Time      *time.Time `json:"time,omitempty"`
	// Person is true for manual tools, such as kubectl. It is false for controllers and
	// installers.
	Person bool `json:"person,omitempty"`
}

// Field is a field that would be lost. Values are JSON. Long values are shortened, and values
// of Secrets are omitted.
type Field struct {
	Path  string `json:"path"`
	InGit string `json:"inGit,omitempty"`
	Live  string `json:"live,omitempty"`
	By    Writer `json:"by,omitzero"`
}

// Volume is a volume with data.
type Volume struct {
	// Name is the name of the PersistentVolume.
	Name    string `json:"name,omitempty"`
	Class   string `json:"class,omitempty"`
	Size    string `json:"size,omitempty"`
	Reclaim string `json:"reclaim,omitempty"`
	// Driver and Handle identify the volume in the storage.
	Driver string `json:"driver,omitempty"`
	Handle string `json:"handle,omitempty"`
}

// Item is an object, some of its fields, or the data of a volume.
type Item struct {
	What  What         `json:"what"`
	ID    manifests.ID `json:"id"`
	Class Class        `json:"class"`
	// Reason explains the class in one sentence.
	Reason string `json:"reason"`
	// NoBackup is the part of the reason that says why no backup has the data of a claim.
	NoBackup string `json:"-"`
	// Origin is the place in the repository. Only set for fields.
	Origin string  `json:"origin,omitempty"`
	By     Writer  `json:"by,omitzero"`
	Fields []Field `json:"fields,omitempty"`
	Volume *Volume `json:"volume,omitempty"`
	// Outside is the type of the external resource with the data: CloudResource or Cluster.
	Outside string `json:"outside,omitempty"`
	// Excuse is the waiver because of which the loss does not count.
	Excuse string `json:"excuse,omitempty"`
}

// Counts reports whether the item is a loss that is not waived.
func (i Item) Counts() bool { return i.Class == Lost && i.Excuse == "" }

func compare(a, b Item) int {
	return cmp.Or(a.ID.Compare(b.ID), cmp.Compare(a.What, b.What))
}

// Group counts the objects with the same class and reason.
type Group struct {
	Class   Class        `json:"class"`
	Reason  string       `json:"reason"`
	Count   int          `json:"count"`
	Example manifests.ID `json:"example"`
}

// Preview contains what would be lost with a cluster.
type Preview struct {
	// ClusterID is the UID of the namespace kube-system.
	ClusterID string `json:"clusterID"`
	// At is when the cluster was read.
	At time.Time `json:"at"`
	// Live is the number of objects that were checked.
	Live int `json:"live"`
	// Lost contains all lost items, including excused ones, sorted by ID.
	Lost []Item `json:"lost,omitempty"`
	// Volumes contains the volumes that are not lost, so that users can find them.
	Volumes []Item `json:"volumes,omitempty"`
	// Groups counts all objects by class and reason.
	Groups []Group `json:"groups,omitempty"`
	// Notes are about waivers and backups that do not count.
	Notes []string `json:"notes,omitempty"`
	// LeftOut is the number of items that were omitted from Lost and Volumes because of the
	// size limit.
	LeftOut int `json:"leftOut,omitempty"`
	// Total is the number of lost items that count, including omitted ones.
	Total int `json:"total"`
	// Snapshot is the name of the snapshot that has the objects of the cluster; empty if none was stored.
	Snapshot string `json:"snapshot,omitempty"`
	// Objects are those for the snapshot, until it is stored. Only Options.Save sets them.
	Objects []Saved `json:"-"`
	// Census is what runs in the cluster.
	Census Census `json:"-"`
	// Partial is true if an aggregated API did not answer. Lost then has its APIService.
	Partial bool `json:"-"`
	// Risks describe what works now, or does not, and may be different in the next cluster.
	Risks []string `json:"risks,omitempty"`
	// Prunes describes the data that is at risk if the cluster stays, and Flux or Argo CD applies the manifests to it.
	Prunes []string `json:"-"`
	// Matches is true if the cluster has applied all manifests, and they are healthy. It may have more.
	Matches bool `json:"-"`
}

// Clean reports whether all losses are waived.
func (p *Preview) Clean() bool { return p.Total == 0 }

// Count returns the number of lost items, including excused and omitted ones.
func (p *Preview) Count() (n int) {
	for _, g := range p.Groups {
		if g.Class == Lost {
			n += g.Count
		}
	}
	return max(n, p.Total)
}

// lostObjects returns the objects that are lost, or that lose fields.
func (p *Preview) lostObjects() map[manifests.ID]bool {
	lost := map[manifests.ID]bool{}
	for _, item := range p.Lost {
		lost[item.ID] = lost[item.ID] || item.What != Data
	}
	return lost
}

// Counting returns the lost items that are not excused.
func (p *Preview) Counting() []Item {
	var out []Item
	for _, i := range p.Lost {
		if i.Counts() {
			out = append(out, i)
		}
	}
	return out
}
