// Package point keeps recovery points in a store. A recovery point is everything that one cluster was
// made from, so that a run can make that cluster again without Git or any chart server (design rule 18).
//
// A point is one small file that names blobs. Points share blobs, also those of other plans. Each file
// is compressed, encrypted, and named after a signature of its content: see Key. Blobs are written
// before the point that names them, so a process that is killed leaves no incomplete point.
//
// The same store keeps the final reports of all runs, snapshots, the Secrets of spec.keptSecrets and kept CA keys: see Report,
// AddSnapshot and AddSecrets. Library reads and writes the files. Keeper is what runs and requests do with them.
package point

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests/source/inputs"
	"github.com/refloat-dev/refloat/recovery/data"
)

// format changes when an older Refloat would misread a point.
const format = 1

// Point describes what a cluster was made from.
type Point struct {
	// Name is the time and the start of the signature. The Library sets it.
	Name string `json:"-"`
	// ID is that of the cluster.
	ID ID `json:"id"`
	// Plan is the namespace and name of the plan, and Spec what that plan was then.
	Plan types.NamespacedName     `json:"plan"`
	Spec v1beta1.RecoveryPlanSpec `json:"spec"`
	// Run stored the point at Time. Its report has the attestation, and is a file of its own.
	Run  string    `json:"run"`
	Time time.Time `json:"time"`
	// Verified is true if a cluster matched the point. Otherwise the point has only passed a preflight.
	Verified bool `json:"verified,omitempty"`
	// Operation is that of the Run that verified the point; empty if the cluster had followed Git to it. Simulated is
	// true if the cluster ran no containers.
	Operation v1beta1.Operation `json:"operation,omitempty"`
	Simulated bool              `json:"simulated,omitempty"`
	// CompromisedSince is that of the plan's mark at Time; zero without one. All inputs of the point are older.
	CompromisedSince time.Time `json:"compromisedSince,omitzero"`
	// Promoted is the point of another plan that Run found to prove the commit; empty if there was none.
	Promoted string `json:"promoted,omitempty"`
	// Ref is the reference that led to the commit.
	Ref string `json:"ref,omitempty"`
	// These are as in v1beta1.PinnedInputs.
	Commit  string                 `json:"commit"`
	Sources []v1beta1.PinnedSource `json:"sources,omitempty"`
	// Digest and ClusterDigest are RebuildDigest and ClusterPathDigest of the rendering.
	Digest        string `json:"digest,omitempty"`
	ClusterDigest string `json:"clusterDigest,omitempty"`
	// Disproved are the errors of lint that the rebuild has shown to be false, as lint.Finding.Claim.
	Disproved []string `json:"disproved,omitempty"`
	// Restored is what the verified cluster got. Data is what was known of the data of the plan's cluster at Time;
	// a drill does not set it. A point that has Data and is not verified is a copy: see Library.AddData.
	Restored *v1beta1.DataRecord `json:"restored,omitempty"`
	Data     *data.Memory        `json:"data,omitempty"`

	// Index is set only in a snapshot: see AddSnapshot.
	Index string `json:"index,omitempty"`

	// Setting is what surrounds the manifests.
	Setting Setting `json:"-"`
	// Inputs are the commits, charts and artifacts.
	Inputs *inputs.Content `json:"-"`
}

// Rank returns the evidence that the point works. A failover may have found its standby running, so it proves no rebuild.
func (p *Point) Rank() v1beta1.PointRank {
	switch {
	case !p.Verified:
		return v1beta1.RankRendered
	case p.Operation == v1beta1.OperationRebuild:
		return v1beta1.RankRebuilt
	case p.Operation == v1beta1.OperationDrill:
		return v1beta1.RankDrilled
	}
	return v1beta1.RankRan
}

// manifest is the file of a point. It names blobs by their signatures.
type manifest struct {
	Format int `json:"format"`
	Point
	// Files has a blob for each of Inputs.Files. Packs contain Inputs.Objects, and may contain more.
	Files map[string]string `json:"files,omitempty"`
	Packs []string          `json:"packs,omitempty"`
	// SettingBlob is shared, because it rarely changes.
	SettingBlob string `json:"setting,omitempty"`
}

// blobs returns the signatures of all blobs of the point.
func (m *manifest) blobs() []string {
	return slices.Concat(m.Packs, slices.Collect(maps.Values(m.Files)), []string{m.SettingBlob})
}

// fileName is the name of a point or a report in the store. It shows neither the plan nor the commit. The owner
// is the cluster of a point, and the plan of a report.
type fileName struct{ prefix, owner, time, signature string }

const (
	pointPrefix    = "point-"
	snapshotPrefix = "snapshot-"
	reportPrefix   = "report-"
	secretsPrefix  = "secrets-"
	timeLayout     = "20060102T150405.000Z"
	// shortSignature is how much of the signature users see.
	shortSignature = 8
)

var filePattern = regexp.MustCompile(`^([a-z]+-)([0-9a-f]{16}/[0-9a-f]{16})-(\d{8}T\d{6}\.\d{3}Z)-([0-9a-f]{32})$`)

func parseFileName(prefix, s string) (fileName, bool) {
	match := filePattern.FindStringSubmatch(s)
	if match == nil || match[1] != prefix {
		return fileName{}, false
	}
	return fileName{prefix: prefix, owner: match[2], time: match[3], signature: match[4]}, true
}

func fileNameOf(p *Point, signature string) fileName {
	return fileName{prefix: p.prefix(), owner: p.ID.inNames(), time: stamp(p.Time), signature: signature}
}

func (p *Point) prefix() string {
	if p.Index != "" {
		return snapshotPrefix
	}
	return pointPrefix
}

// title names a point or a snapshot in a message.
func (n fileName) title() string {
	if n.prefix == snapshotPrefix {
		return "snapshot " + n.short()
	}
	return "recovery point " + n.short()
}

// stamp returns a time for a name. Stamps sort like their times.
func stamp(t time.Time) string { return t.UTC().Format(timeLayout) }

func (n fileName) String() string {
	return fmt.Sprintf("%s%s-%s-%s", n.prefix, n.owner, n.time, n.signature)
}

// short returns Point.Name.
func (n fileName) short() string {
	return n.time[:len("20060102T150405")] + "Z-" + n.signature[:shortSignature]
}
