package verify

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/klog/v2"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests/cluster"
)

// Fingerprint has the objects of a cluster by their IDs, each with digests of its parts, so that the cluster can be
// compared after its deletion. Treat it as a Secret: a digest reveals a value that can be guessed.
type Fingerprint map[string]map[string]string

// FingerprintOf reads a cluster that matches its manifests. It covers each manifest as it was rendered, the values
// in Secrets and ConfigMaps, and the names of other objects that are not generated for nodes and pods.
func FingerprintOf(ctx context.Context, side Side) (Fingerprint, error) {
	client, err := cluster.New(side.Config)
	if err != nil {
		return nil, err
	}
	defer client.Close()
	s := newSnapshot(side, client)
	ctx = klog.NewContext(ctx, s.Log)
	if err := s.open(ctx); err != nil {
		return nil, err
	}
	if err := s.list(ctx); err != nil {
		return nil, err
	}
	f := Fingerprint{}
	for _, l := range s.live {
		f.addLive(l)
	}
	for _, o := range side.Objects {
		if id := o.ID().String(); len(f[id]) == 0 { // a Job may be gone already
			f[id] = map[string]string{}
			f.add(id, "", o.Object)
		}
	}
	return f, nil
}

func (f Fingerprint) addLive(l *Live) {
	hasValues := l.ID.Group == "" && (l.ID.Kind == "Secret" || l.ID.Kind == "ConfigMap") && l.Object != nil
	counts := declared(l) || hasValues && l.Class == Derived
	if !counts || l.Object != nil && l.Object.GetGenerateName() != "" {
		return
	}
	id := l.ID.String()
	if f[id] = map[string]string{}; hasValues {
		f.add(id, "data.", nested.Map(l.Object.Object, "data"))
		f.add(id, "binaryData.", nested.Map(l.Object.Object, "binaryData"))
	}
}

func (f Fingerprint) add(id, prefix string, fields map[string]any) {
	for name, value := range fields {
		text, _ := json.Marshal(value) // it was decoded from JSON
		f[id][prefix+name] = fmt.Sprintf("%.6x", sha256.Sum256(text))
	}
}

// Since returns one sentence for each object that is not as in the first cluster, in order. It shows no values.
func (f Fingerprint) Since(first Fingerprint) (differences []string) {
	for _, id := range keysOfBoth(f, first) {
		now, before := f[id], first[id]
		changed := slices.DeleteFunc(keysOfBoth(now, before), func(field string) bool { return now[field] == before[field] })
		switch {
		case now == nil:
			differences = append(differences, id+" was only in the first copy")
		case before == nil:
			differences = append(differences, id+" is only in the second copy")
		case len(changed) > 0:
			differences = append(differences, id+" differs in "+strings.Join(changed, ", "))
		}
	}
	return differences
}

func keysOfBoth[V any](a, b map[string]V) []string {
	return slices.Compact(slices.Sorted(slices.Values(slices.AppendSeq(slices.Collect(maps.Keys(a)), maps.Keys(b)))))
}
