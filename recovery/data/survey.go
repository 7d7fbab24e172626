package data

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/loss"
)

// Successor is the cluster that is to get the data.
type Successor struct {
	// Plan is that of its repository; nil if its runs restore nothing.
	Plan *Plan
	// Promotes is true in a failover. Exists is true if that has a standby, in which only standby databases get data.
	Promotes, Exists bool
	// Unfilled is that of the Memory. The successor then gets the same backups as this cluster should have.
	Unfilled bool
}

// restores reports whether the successor gets the backups of a source.
func (n Successor) restores(s *source) bool {
	return n.Plan != nil && slices.ContainsFunc(n.Plan.sources, func(other *source) bool {
		if other.standby { // it gets its data from the database that it follows
			sameDatabase := other.GetNamespace() == s.GetNamespace() && (s.alone || other.GetName() == s.GetName())
			return s.tool.Database && (n.Promotes || s.standby) && sameDatabase
		}
		return !n.Exists && other.ID() == s.ID() && other.store == s.store
	})
}

// expects reports whether the successor has a live volume, or its database, among those that it restores.
func (n Successor) expects(v *volume) bool {
	if n.Plan == nil || n.Exists {
		return false
	}
	database := n.Plan.source(v.source.String())
	return n.Plan.volume(key(v.claim)) != nil || v.source.tool.Database && database != nil && !database.standby
}

// live is the data of a running cluster.
type live struct {
	// sources are the live ones that have something to back up, and volumes their claims.
	sources []*source
	volumes []*volume
	// claims has an entry for each bound claim that a source protects.
	claims map[manifests.ID]loss.Backup
	// generations are those of the writers after they have stopped.
	generations map[manifests.ID]int64
	// unready is why a source can take no backup now.
	unready error
}

// Survey returns for each claim that a source protects whether a last backup would have it. It changes nothing.
func (c *Cluster) Survey(ctx context.Context, p *Plan, next Successor) (map[manifests.ID]loss.Backup, error) {
	v := c.view(ctx)
	l, err := v.survey(p, next)
	if err := cmp.Or(v.err, err); err != nil {
		return nil, err
	}
	return l.claims, nil
}

// Backups is like Survey, but reads only the manifests.
func (p *Plan) Backups() map[manifests.ID]loss.Backup {
	claims := map[manifests.ID]loss.Backup{}
	for _, v := range p.volumes {
		claims[manifests.IDOf(v.claim)] = loss.Backup{By: v.source.String()}
	}
	return claims
}

func (v *view) survey(p *Plan, next Successor) (*live, error) {
	bound := slices.DeleteFunc(v.list(query{kind: claimKind}), func(u *unstructured.Unstructured) bool {
		owner := metav1.GetControllerOf(u)
		ephemeral := owner != nil && owner.Kind == podKind.Kind
		return nested.String(u.Object, "status", "phase") != "Bound" || u.GetDeletionTimestamp() != nil || ephemeral
	})
	volumes := volumesOf(slices.Concat(bound, v.workloads(), v.list(query{kind: namespaceKind})))
	var sources []*source
	for _, s := range p.sources {
		for _, u := range v.list(named(s.Unstructured)) {
			found := *s
			found.Unstructured = u
			sources = append(sources, &found)
		}
	}
	if err := assign(volumes, sources, func(s *source) map[string]any { return newTask(s, "", nil, nil).variables(v) }); err != nil {
		return nil, err
	}
	l := &live{claims: map[manifests.ID]loss.Backup{}}
	for _, s := range sources {
		if err := l.add(v, s, volumes, next); err != nil {
			return nil, s.unreadable(err)
		}
	}
	return l, nil
}

// add judges the volumes of a source.
func (l *live) add(v *view, s *source, volumes []*volume, next Successor) error {
	var address, unready string
	variables := newTask(s, "", nil, nil).variables(v)
	if err := cmp.Or(s.tool.Store.Into(&s.store, variables), s.tool.Standby.Into(&s.standby, variables),
		s.tool.Address.Into(&address, variables), s.tool.Unready.Into(&unready, variables)); err != nil {
		return err
	}
	for _, volume := range volumes {
		if volume.source != s {
			continue
		}
		verdict := loss.Backup{By: s.String(), Address: address, WhyNot: whyNot(volume, next)}
		if verdict.WhyNot == "" && !next.Unfilled && !s.standby {
			l.volumes = append(l.volumes, volume)
			if !slices.Contains(l.sources, s) {
				l.sources = append(l.sources, s)
			}
			if unready != "" {
				verdict.WhyNot, l.unready = "it cannot take a backup now: "+unready, s.failf("%s", unready)
			}
		}
		// Whatever the plan allows to lose, a volume must not start empty in a cluster that is said to have its data.
		if verdict.WhyNot != "" && next.expects(volume) {
			l.unready = cmp.Or(l.unready, s.failf("it cannot back up %s: %s", key(volume.claim), verdict.WhyNot))
		}
		l.claims[manifests.IDOf(volume.claim)] = verdict
	}
	return nil
}

// whyNot returns why the data of a live volume would not come back; empty if it would.
func whyNot(v *volume, next Successor) string {
	isRunningPod := func(u *unstructured.Unstructured) bool { return u.GroupVersionKind() == podKind && running(u) }
	switch s := v.source; {
	case !next.restores(s):
		return "the next cluster would not restore from it"
	case s.tool.Database:
		return ""
	case next.Unfilled && slices.ContainsFunc(v.users, isRunningPod):
		return "the restore of this cluster did not end, so it gets no backup, but a pod uses the volume"
	case next.Plan.volume(key(v.claim)) == nil:
		return "only claims that the repository has are restored"
	}
	if owner := metav1.GetControllerOf(v.claim); owner != nil && owner.Kind != statefulSetKind.Kind {
		return fmt.Sprintf("the claim belongs to %s %s, which Refloat cannot stop", owner.Kind, owner.Name)
	}
	return uncontrolled(v.users, next.Plan)
}

// uncontrolled names a user of a volume that a run cannot stop before the backup, or cannot hold back until the
// restore has ended. It is empty if there is none.
func uncontrolled(users []*unstructured.Unstructured, next *Plan) string {
	for _, u := range users {
		switch owner := metav1.GetControllerOf(u); {
		case u.GroupVersionKind() == podKind:
			if running(u) && (owner == nil || !slices.Contains([]string{"ReplicaSet", "StatefulSet", "Job"}, owner.Kind)) {
				return fmt.Sprintf("pod %s uses the volume, and Refloat cannot stop it", u.GetName())
			}
		case owner != nil:
			return fmt.Sprintf("%s %s uses the volume, and Refloat cannot stop it", owner.Kind, owner.Name)
		case !next.Held()[manifests.IDOf(u)] && !isProof(u):
			return fmt.Sprintf("%s %s uses the volume, but not in the rendered manifests, so it could start before the restore",
				u.GetKind(), u.GetName())
		}
	}
	return ""
}

// writes reports whether a workload can write to the data.
func (l *live) writes(u *unstructured.Unstructured) bool {
	return l.mounted(u) || l.besideDatabase(u) && isClient(u)
}

func (l *live) mounted(u *unstructured.Unstructured) bool {
	return slices.ContainsFunc(l.volumes, func(v *volume) bool {
		return !v.source.tool.Database && v.claim.GetNamespace() == u.GetNamespace() && mounts(u, v.claim.GetName())
	})
}

func (l *live) besideDatabase(u *unstructured.Unstructured) bool {
	return slices.ContainsFunc(l.sources, func(s *source) bool { return s.tool.Database && s.GetNamespace() == u.GetNamespace() })
}

// ofClient reports whether a pod belongs to a Job or a stopped workload in the namespace of a database.
func (l *live) ofClient(pod *unstructured.Unstructured, workloads []*unstructured.Unstructured) bool {
	if owner := metav1.GetControllerOf(pod); !l.besideDatabase(pod) || owner == nil || owner.Kind == jobKind.Kind {
		return l.besideDatabase(pod) && owner != nil
	}
	return slices.ContainsFunc(workloads, func(u *unstructured.Unstructured) bool {
		selector := labels.Set(nested.StringMap(u.Object, "spec", "selector", "matchLabels"))
		return u.GetNamespace() == pod.GetNamespace() && stoppable(u) && isClient(u) &&
			len(selector) > 0 && selector.AsSelector().Matches(labels.Set(pod.GetLabels()))
	})
}

// AtRisk returns the longest time whose writes a failure of the cluster would lose now, and names the volume. It
// returns an Error if a volume has no backup.
func (c *Cluster) AtRisk(ctx context.Context, p *Plan) (worst time.Duration, volume string, err error) {
	v := c.view(ctx)
	l, err := v.survey(p, Successor{Plan: p, Promotes: true})
	if err := cmp.Or(v.err, err); err != nil {
		return 0, "", err
	}
	for _, s := range l.sources {
		var points []point
		var newest *metav1.Duration
		keys := keysOf(s, l.volumes)
		variables := newTask(s, "", keys, l.volumes).variables(v)
		readErr := cmp.Or(s.tool.Points.Into(&points, variables), s.tool.Newest.Into(&newest, variables))
		if err := s.unreadable(readErr); err != nil || v.err != nil {
			return 0, "", cmp.Or(v.err, err)
		}
		for _, k := range keys {
			best := newestWith(points, []string{k})
			if best == nil {
				return 0, "", s.failf("no backup has %s", k)
			}
			if age := best.age(c.clock.Now(), newest); age >= worst {
				worst, volume = age, k
			}
		}
	}
	return worst, volume, l.unready
}
