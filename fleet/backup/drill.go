package backup

import (
	"cmp"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/sortedmap"
	"github.com/refloat-dev/refloat/internal/text"
)

// Drill is the result of a restore into a temporary cluster. It never has the data of a Secret.
type Drill struct {
	Passed    bool      `json:"passed"`
	StartedAt time.Time `json:"startedAt"`
	// Backup is nil if no backup could be opened.
	Backup *DrilledBackup `json:"backup,omitempty"`
	// RestoreTime is the time of the restore and the check. It is nil if they did not finish.
	RestoreTime *metav1.Duration `json:"restoreTime,omitempty"`
	Clusters    []DrilledCluster `json:"clusters,omitempty"`
	// Problems fail the drill, as those of Clusters do. Notes do not.
	Problems []string `json:"problems,omitempty"`
	Notes    []string `json:"notes,omitempty"`
}

// DrilledBackup describes the backup of a drill.
type DrilledBackup struct {
	TakenAt time.Time `json:"takenAt"`
	// Age is its age when the drill started.
	Age     metav1.Duration `json:"age"`
	Objects int             `json:"objects"`
}

// DrilledCluster is the result for one Cluster of the backup or of the live management cluster.
type DrilledCluster struct {
	// Name is NAMESPACE/NAME.
	Name string `json:"name"`
	// Problem says why a new management cluster would not adopt it. It is empty if there is none.
	Problem string `json:"problem,omitempty"`
}

// Compare records the results of the check, and how the backup differs from the live management
// cluster. An old backup is not a problem if nothing has changed since.
func (d *Drill) Compare(b *Backup, live *Live, checked []Checked, maxAge time.Duration) {
	age := max(d.StartedAt.Sub(b.TakenAt), 0).Round(time.Second)
	d.Backup = &DrilledBackup{TakenAt: b.TakenAt, Age: metav1.Duration{Duration: age}, Objects: len(b.Objects)}
	problems := map[string]string{}
	for _, c := range checked {
		problems[c.Name] = c.Problem
	}
	if b.Source.UID == live.uid {
		d.addChanges(changesOf(b.Objects, live.objects), problems, maxAge)
	} else {
		d.Problems = append(d.Problems, fmt.Sprintf("the backup is of another management cluster, at %s. "+
			"Check the kubeconfig, or back up this one", b.Source.Server))
	}
	for name, problem := range sortedmap.All(problems) {
		d.Clusters = append(d.Clusters, DrilledCluster{Name: name, Problem: problem})
	}
	d.Passed = d.RestoreTime != nil && len(d.Problems) == 0 && d.Adopted() == len(d.Clusters)
}

// Adopted returns the number of Clusters without a problem.
func (d *Drill) Adopted() (n int) {
	for _, c := range d.Clusters {
		if c.Problem == "" {
			n++
		}
	}
	return n
}

// addChanges records changes after the backup. A Cluster that was replaced or deleted gets this as
// its problem, because it is the cause of the one from the check.
func (d *Drill) addChanges(changes []change, ofClusters map[string]string, maxAge time.Duration) {
	for _, c := range changes {
		switch kind := kindOf(c.object); {
		case kind == clusterKind && c.how != howChanged:
			ofClusters[keyOf(c.object).String()] = "it was " + c.how + " after the backup"
		case kind == machineKind && c.how != howChanged: // the check misses it if it has no real node
			cluster := c.object.GetNamespace() + "/" + nested.String(c.object.Object, "spec", "clusterName")
			ofClusters[cluster] = cmp.Or(ofClusters[cluster], fmt.Sprintf("Machine %s was %s after the backup", c.object.GetName(), c.how))
		case kind == planKind && c.how == howCreated:
			d.Problems = append(d.Problems, nameOf(c.object)+" is not in the backup")
		}
	}
	if len(changes) == 0 {
		return
	}
	summary := fmt.Sprintf("the live management cluster differs in %s, such as %s (%s)",
		text.Count(len(changes), "object"), nameOf(changes[0].object), changes[0].how)
	if d.Backup.Age.Duration > maxAge {
		d.Problems = append(d.Problems, fmt.Sprintf("the backup is older than %s, and %s", text.Duration(maxAge), summary))
	} else {
		d.Notes = append(d.Notes, summary)
	}
}

// change is an object that differs from the backup.
type change struct {
	object *object
	how    string
}

const (
	howCreated   = "created"
	howRecreated = "recreated"
	howChanged   = "changed"
	howDeleted   = "deleted"
)

// changesOf returns the changes from saved to live, sorted by name.
func changesOf(saved, live []*object) []change {
	id := func(o *object) string { return nameOf(o) + " " + kindOf(o).Group }
	left := map[string]*object{}
	for _, o := range saved {
		left[id(o)] = o
	}
	var changes []change
	for _, o := range live {
		switch old := left[id(o)]; {
		case old == nil:
			changes = append(changes, change{o, howCreated})
		case old.GetUID() != o.GetUID():
			changes = append(changes, change{o, howRecreated})
		case !reflect.DeepEqual(contentOf(old), contentOf(o)):
			changes = append(changes, change{o, howChanged})
		}
		delete(left, id(o))
	}
	for _, o := range left {
		changes = append(changes, change{o, howDeleted})
	}
	slices.SortFunc(changes, func(a, b change) int { return cmp.Compare(id(a.object), id(b.object)) })
	return changes
}

// contentOf returns an object without metadata and status, which controllers change all the time.
func contentOf(o *object) map[string]any {
	content := maps.Clone(o.Object)
	delete(content, "metadata")
	delete(content, "status")
	return content
}
