package point

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/types"
)

// ID identifies a cluster in the store, as NAMESPACE/CLUSTER/SUFFIX. Its ClusterRecord keeps it. It does not depend on
// the name of the plan or on the repository, and a later namespace of the same name has another one.
type ID string

// NewID returns the ID of a cluster that has none yet. The suffix is a digest, because the restore of a
// management cluster replaces UIDs.
func NewID(namespace, cluster string, namespaceUID types.UID) ID {
	return ID(path.Join(namespace, cluster, digest(string(namespaceUID))))
}

// inNames returns the part of a file name that stands for the ID. It does not depend on the key, so that a wrong key
// gives an error instead of an empty list.
func (id ID) inNames() string { return id.namesakes() + digest(string(id))[:16] }

// namesakes returns the start of inNames, which all clusters with the same namespace and name share.
func (id ID) namesakes() string { return digest(path.Dir(string(id)))[:16] }

func digest(s string) string {
	sum := sha256.Sum256([]byte(s))
	return hex.EncodeToString(sum[:16])
}

// OnlyOfNamesake reports whether a cluster has no points, but another one with the same namespace and name has. It reads no file.
func (l *Library) OnlyOfNamesake(ctx context.Context, id ID) (bool, error) {
	names, err := l.files.List(ctx, pointPrefix+id.namesakes())
	own := slices.ContainsFunc(names, func(name string) bool { return strings.HasPrefix(name, pointPrefix+id.inNames()) })
	return len(names) > 0 && !own, err
}

// Find returns the ID of the newest point that a query allows among those that its plan has stored, whatever ID
// the query has. It is for holders of the key, who can read everything anyway.
func (l *Library) Find(ctx context.Context, q Query) (ID, error) {
	entries, err := l.list(ctx, pointPrefix)
	var newest Entry
	var unreadable error
	for _, e := range entries {
		unreadable = cmp.Or(unreadable, e.Err)
		if e.plan == q.Plan && q.Allows(e) && e.Time.After(newest.Time) {
			newest = e
		}
	}
	if err != nil || newest.id != "" {
		return newest.id, err
	}
	return "", errors.Join(unreadable, fmt.Errorf("the store has no recovery point%s of plan %s. To list its plans: refloat cluster restore",
		describe(q.PointSelector), q.Plan))
}
