// Package attestation creates signed attestations from the results of verifications. An
// attestation contains the cluster, the commit, how they were compared, and what was exempt.
//
// An attestation is an in-toto statement (a subject with a digest, and a predicate with
// Refloat's own type) in a DSSE envelope. It is signed with Ed25519 or ECDSA over P-256 and can
// be verified with the public key, without access to the cluster. It never contains values of
// Secrets.
package attestation

import (
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests/verify"
)

const (
	// StatementType is the statement type of in-toto.
	StatementType = "https://in-toto.io/Statement/v1"
	// PredicateType is the type and version of the predicate.
	PredicateType = "https://refloat.dev/attestation/v1"
	// PayloadType is the payload type of the envelope.
	PayloadType = "application/vnd.in-toto+json"
)

// Statement is the signed content.
type Statement struct {
	Type          string    `json:"_type"`
	Subject       []Subject `json:"subject"`
	PredicateType string    `json:"predicateType"`
	Predicate     Predicate `json:"predicate"`
}

// Subject is the live state of a cluster, or the rendered manifests if the verdict is Differs.
type Subject struct {
	Name   string            `json:"name"`
	Digest map[string]string `json:"digest"`
}

// Verdict is the result of a verification.
type Verdict string

const (
	// Matches means that all rendered objects match the cluster or are exempt by a listed rule.
	Matches Verdict = "Matches"
	// Differs means that some objects do not match.
	Differs Verdict = "Differs"
)

// Mode is the mode of a verification.
type Mode string

const (
	// Fast compares values and managedFields locally. It sends dry runs only when needed.
	Fast Mode = "fast"
	// Thorough sends a dry run for every object.
	Thorough Mode = "thorough"
)

// Predicate contains the result, the compared cluster and repository, and the mode.
type Predicate struct {
	Verdict    Verdict    `json:"verdict"`
	Cluster    Cluster    `json:"cluster"`
	Repository Repository `json:"repository"`
	// Plan and Run are empty if the cluster was verified without them.
	Plan string `json:"plan,omitempty"`
	Run  string `json:"run,omitempty"`
	// LiveDigest is the SHA-256 hash of the rendered fields of the live objects. It is empty if
	// the cluster differs.
	LiveDigest string `json:"liveDigest,omitempty"`
	Mode       Mode   `json:"mode"`
	Counts     Counts `json:"counts"`
	// ByInventory is true if built-in objects were compared with those that the cluster had when it was
	// new. Otherwise they were recognized by name.
	ByInventory bool `json:"byInventory,omitempty"`
	// The lists contain only the first objects. Counts contains the total numbers.
	Exempt      []Item `json:"exempt,omitempty"`
	Weak        []Item `json:"weak,omitempty"`
	NotProvable []Item `json:"notProvable,omitempty"`
	NotReported []Item `json:"notReported,omitempty"`
	Extra       []Item `json:"extra,omitempty"`
	// Data is status.data of the run: what it restored, and the facts of the proofs before and after.
	Data any `json:"data,omitempty"`
	// StableSeconds is how long the objects stayed healthy.
	StableSeconds float64   `json:"stableSeconds"`
	StartedAt     time.Time `json:"startedAt"`
	FinishedAt    time.Time `json:"finishedAt"`
	// RefloatVersion is the version of Refloat that verified the cluster.
	RefloatVersion string `json:"refloatVersion"`
}

// Cluster is the verified cluster.
type Cluster struct {
	Name      string `json:"name,omitempty"`
	Namespace string `json:"namespace,omitempty"`
	// UID is the UID of the Cluster object on the management cluster. It is empty if there is
	// none.
	UID string `json:"uid,omitempty"`
	// KubeSystemUID is the UID of the namespace kube-system. It identifies the cluster.
	KubeSystemUID string `json:"kubeSystemUID"`
	// Simulated clusters run no containers.
	Simulated bool `json:"simulated,omitempty"`
}

// Repository is the repository that the cluster was compared with.
type Repository struct {
	URL          string     `json:"url,omitempty"`
	Commit       string     `json:"commit"`
	CommitTime   *time.Time `json:"commitTime,omitempty"`
	RenderDigest string     `json:"renderDigest"`
}

// Counts contains numbers of objects.
type Counts struct {
	Rendered    int `json:"rendered"`
	Matched     int `json:"matched"`
	Skipped     int `json:"skipped"`
	Missing     int `json:"missing"`
	Changed     int `json:"changed"`
	Extra       int `json:"extra"`
	Healthy     int `json:"healthy"`
	Unhealthy   int `json:"unhealthy"`
	Exempt      int `json:"exempt"`
	Weak        int `json:"weak"`
	NotProvable int `json:"notProvable"`
	// NotReported objects have a kind with a status, but no controller wrote one.
	NotReported int `json:"notReported"`
}

// Item is an object with details.
type Item struct {
	Object string `json:"object"`
	Rule   string `json:"rule,omitempty"`
	Detail string `json:"detail,omitempty"`
}

const (
	// maxItems limits each list. maxDetail limits each text in bytes.
	maxItems  = 100
	maxDetail = 300
)

// Facts contains the information that the report does not have.
type Facts struct {
	Cluster               Cluster
	Repository            Repository
	Plan, Run             string
	StartedAt, FinishedAt time.Time
	RefloatVersion        string
	// Data is as in Predicate.
	Data any
	// ExtraDiffers makes an extra object a difference. A run does not set it: it has just built the cluster.
	ExtraDiffers bool
}

// New returns the statement for a report.
func New(r *verify.Report, f Facts) *Statement {
	p := Predicate{
		Verdict: Differs, Cluster: f.Cluster, Repository: f.Repository, Plan: f.Plan, Run: f.Run, Mode: Fast, ByInventory: r.ByInventory,
		Counts: Counts{
			Rendered: r.Rendered, Matched: r.Matched, Skipped: r.Skipped, Missing: len(r.Missing), Changed: len(r.Changed),
			Extra: len(r.Extra), Healthy: r.Healthy, Unhealthy: len(r.Unhealthy), Exempt: len(r.Exempt), Weak: len(r.Weak),
			NotProvable: len(r.NotProvable), NotReported: len(r.NotReported),
		},
		Exempt: items(r.Exempt), Weak: items(r.Weak), NotProvable: items(r.NotProvable), NotReported: items(r.NotReported), Extra: items(r.Extra),
		StableSeconds: r.StableFor.Seconds(), StartedAt: f.StartedAt.UTC(), FinishedAt: f.FinishedAt.UTC(),
		RefloatVersion: f.RefloatVersion, Data: f.Data,
	}
	if r.Thorough {
		p.Mode = Thorough
	}
	if p.Cluster.KubeSystemUID == "" {
		p.Cluster.KubeSystemUID = r.ClusterID
	}
	digest := f.Repository.RenderDigest
	subject := "render"
	if r.Clean() && (!f.ExtraDiffers || len(r.Extra) == 0) {
		p.Verdict, p.LiveDigest = Matches, r.LiveDigest
		subject, digest = "live state", r.LiveDigest
	}
	return &Statement{
		Type: StatementType, PredicateType: PredicateType, Predicate: p,
		Subject: []Subject{{Name: subject, Digest: map[string]string{"sha256": digest}}},
	}
}

func items(findings []verify.Finding) []Item {
	var out []Item
	for _, f := range findings[:min(len(findings), maxItems)] {
		out = append(out, Item{Object: f.ID.String(), Rule: text.Shorten(f.Rule, maxDetail), Detail: text.Shorten(f.Detail, maxDetail)})
	}
	return out
}

// errNoStatement means that the signed content is not an attestation.
var errNoStatement = errors.New("it is signed, but it is not an attestation of Refloat")

func decode(payload []byte) (*Statement, error) {
	s := &Statement{}
	if err := json.Unmarshal(payload, s); err != nil {
		return nil, fmt.Errorf("%w: %w", errNoStatement, err)
	}
	if s.Type != StatementType || s.PredicateType != PredicateType {
		return nil, fmt.Errorf("%w of a known version: type %.100q, predicate %.100q", errNoStatement, s.Type, s.PredicateType)
	}
	if v := s.Predicate.Verdict; v != Matches && v != Differs {
		return nil, fmt.Errorf("%w: its verdict is %.100q", errNoStatement, v)
	}
	return s, nil
}
