package verify

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"golang.org/x/sync/errgroup"
	"k8s.io/client-go/rest"
	"k8s.io/klog/v2"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/cluster"
	"github.com/refloat-dev/refloat/manifests/redact"
)

// Side is one cluster of a comparison.
type Side struct {
	Name   string
	Config *rest.Config
	// Objects are the rendered objects of the cluster, if they are known. They are always compared,
	// and their rules allow differences.
	Objects []manifests.Object
	// Simulated, Expected, Makers, Inventory and Confidential are as in Options.
	Simulated    bool
	Expected     []manifests.ID
	Makers       map[manifests.ID]manifests.Maker
	Inventory    *Inventory
	Confidential *redact.Texts
}

// Pair is the result of Compare. The lists are sorted by ID.
type Pair struct {
	// Identical is true if all differences are allowed.
	Identical bool   `json:"identical"`
	A         Member `json:"a"`
	B         Member `json:"b"`
	// Compared counts the objects of both clusters. An object that is in both counts once.
	Compared    int          `json:"compared"`
	Differences []Difference `json:"differences,omitempty"`
	// Allowed has one entry for each object and reason.
	Allowed []Difference `json:"allowed,omitempty"`
	// NotCompared counts the other live objects.
	NotCompared []Uncompared `json:"notCompared,omitempty"`
}

// Member describes one cluster of a Pair.
type Member struct {
	Name string `json:"name"`
	// ClusterID is the UID of the namespace kube-system.
	ClusterID string `json:"clusterID"`
	Version   string `json:"version"`
}

// Difference is an object that is not the same in both clusters.
type Difference struct {
	ID string `json:"id"`
	// OnlyIn is the name of the cluster that has the object, if the other one does not.
	OnlyIn string `json:"onlyIn,omitempty"`
	// Fields has at most 200 fields. More counts the rest.
	Fields []Field `json:"fields,omitempty"`
	More   int     `json:"more,omitempty"`
	// Reason is why the difference is allowed.
	Reason string `json:"reason,omitempty"`
}

// Field is a field with different values in the two clusters.
type Field struct {
	Path string `json:"path"`
	// A and B are the values as JSON, shortened if they are long. A value is empty if the field is
	// not set. Both are empty if they are confidential.
	A string `json:"a,omitempty"`
	B string `json:"b,omitempty"`
}

// Uncompared counts the objects of each cluster that were not compared for one reason.
type Uncompared struct {
	Reason string `json:"reason"`
	A      int    `json:"a"`
	B      int    `json:"b"`
}

// Compare compares the live objects of two clusters. It reads without a cache and writes nothing. If
// a part of a cluster cannot be read, it returns an error and no result.
func Compare(ctx context.Context, a, b Side, allowed Allowances) (*Pair, error) {
	var both [2]*snapshot
	for i, side := range []Side{a, b} {
		client, err := cluster.New(side.Config)
		if err != nil {
			return nil, fmt.Errorf("cluster %s: %w", side.Name, err)
		}
		defer client.Close()
		both[i] = newSnapshot(side, client)
	}
	ctx = klog.NewContext(ctx, both[0].Log)
	if err := inBoth(ctx, both, (*snapshot).open); err != nil {
		return nil, err
	}
	alignVersions(both[0], both[1])
	if err := inBoth(ctx, both, (*snapshot).list); err != nil {
		return nil, err
	}
	return compareSnapshots(ctx, both[0], both[1], allowed)
}

func inBoth(ctx context.Context, both [2]*snapshot, do func(*snapshot, context.Context) error) error {
	group, ctx := errgroup.WithContext(ctx)
	for _, s := range both {
		s.spawn(group, func() error {
			if err := do(s, ctx); err != nil {
				return fmt.Errorf("cluster %s: %w", s.name, err)
			}
			return nil
		})
	}
	return group.Wait()
}

func compareSnapshots(ctx context.Context, a, b *snapshot, allowed Allowances) (*Pair, error) {
	if a.report.ClusterID == b.report.ClusterID {
		return nil, fmt.Errorf("%s and %s are the same cluster (kube-system UID %s)", a.name, b.name, a.report.ClusterID)
	}
	ids, others := selected(a, b)
	if len(ids) == 0 {
		return nil, errors.New("nothing to compare: the clusters have only objects that Kubernetes creates")
	}
	p := newPairing(a, b, allowed.For(a.name, b.name))
	p.Compared, p.NotCompared = len(ids), others
	for _, id := range ids {
		if err := cmp.Or(a.load(ctx, id), b.load(ctx, id)); err != nil {
			return nil, err
		}
		if err := p.object(ctx, id); err != nil {
			return nil, fmt.Errorf("compare %s: %w", id, err)
		}
	}
	p.Identical = len(p.Differences) == 0
	return &p.Pair, nil
}

// selected returns the objects that are declared in at least one cluster, and counts the others.
func selected(a, b *snapshot) ([]manifests.ID, []Uncompared) {
	ids := map[manifests.ID]bool{}
	for s, other := range map[*snapshot]*snapshot{a: b, b: a} {
		for id, l := range s.live {
			if declared(l) || s.removedFrom(other, l) {
				ids[id] = true
			}
		}
	}
	counts := map[string][2]int{}
	for i, s := range []*snapshot{a, b} {
		for id, l := range s.live {
			if ids[id] {
				continue
			}
			reason := l.Reason
			if id == manifests.HookRecord() {
				reason = "the record of finished hooks"
			}
			count := counts[reason]
			count[i]++
			counts[reason] = count
		}
	}
	var others []Uncompared
	for _, reason := range slices.Sorted(maps.Keys(counts)) {
		others = append(others, Uncompared{Reason: reason, A: counts[reason][0], B: counts[reason][1]})
	}
	return slices.SortedFunc(maps.Keys(ids), manifests.ID.Compare), others
}
