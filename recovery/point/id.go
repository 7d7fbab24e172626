package point

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/internal/text"
)

// ID identifies a cluster in the store, as NAMESPACE/CLUSTER/SUFFIX. Its ClusterRecord keeps it. It does not depend on
// the name of the plan or on the repository, and a later record of the same name has another one.
type ID string

// NewID returns the ID of a cluster that has none yet. The suffix is a digest, because the restore of a
// management cluster replaces UIDs.
func NewID(namespace, cluster string, recordUID types.UID) ID {
	return ID(path.Join(namespace, cluster, digest(string(recordUID))))
}

// inNames returns the part of a file name that stands for the ID. It does not depend on the key, so that a wrong key
// gives an error instead of an empty list.
func (id ID) inNames() string { return id.namesakes() + digest(string(id))[:16] }

// namesakes returns the start of inNames. It is a folder, which all clusters with the same namespace and name share.
func (id ID) namesakes() string { return folderOf(path.Dir(string(id))) }

// folderOf returns the folder for the files of a cluster or a plan, so that a run does not list those of all others.
func folderOf(owner string) string { return digest(owner)[:16] + "/" }

func digest(s string) string {
	return text.Digest(s)[:32]
}

// OnlyOfNamesake reports whether a cluster has no points, but another one of its namespace has, with the same name or with
// a former name of the cluster. It reads no file.
func (l *Library) OnlyOfNamesake(ctx context.Context, id ID, namespace, formerName string) (bool, error) {
	names, err := l.files.List(ctx, pointPrefix+id.namesakes())
	if err == nil && len(names) == 0 {
		names, err = l.files.List(ctx, pointPrefix+folderOf(path.Join(namespace, formerName)))
	}
	own := slices.ContainsFunc(names, func(name string) bool { return strings.HasPrefix(name, pointPrefix+id.inNames()) })
	return len(names) > 0 && !own, err
}

// Clusters returns the newest point that a query allows of each cluster that its plan has had, the newest first. If the
// plan's cluster is given, points from before a rename of the plan count, too. It ignores the ID of the query, so it is only for
// holders of the key, who can read everything anyway. It fails if there is none.
func (l *Library) Clusters(ctx context.Context, q Query, cluster string) (found []Entry, err error) {
	entries, err := l.list(ctx, pointPrefix, "")
	slices.SortFunc(entries, func(a, b Entry) int { return b.Time.Compare(a.Time) })
	var unreadable error
	lastName := map[ID]string{} // a cluster that has taken another name leaves its old one to others
	for _, e := range entries {
		lastName[e.ID] = cmp.Or(lastName[e.ID], e.Cluster)
		unreadable = cmp.Or(unreadable, e.Err)
		known := slices.ContainsFunc(found, func(newer Entry) bool { return newer.ID == e.ID })
		ofCluster := e.plan.Namespace == q.Plan.Namespace && lastName[e.ID] == cluster
		if (e.plan == q.Plan || ofCluster) && q.Allows(e) && !known {
			found = append(found, e)
		}
	}
	if err != nil || len(found) > 0 {
		return found, err
	}
	return nil, errors.Join(unreadable, fmt.Errorf("the store has no recovery point%s of plan %s. To list its plans: refloat cluster restore",
		describe(q.PointSelector), q.Plan))
}
