package validate

import (
	"crypto/sha256"
	"fmt"
	"slices"

	"golang.org/x/sync/singleflight"
	"k8s.io/utils/lru"

	"github.com/refloat-dev/refloat/manifests"
)

const (
	// Memory stores at most this many rehearsals, and none with more refusals.
	remembered   = 4096
	mostRefusals = 100
	// mostAccepted limits the digests of single objects, to about 4 MiB.
	mostAccepted = 20_000
)

// noCluster is the gap of a rehearsal without a cluster, and takes the place of the cluster's version.
const noCluster = "there is no current cluster to test with"

// Memory caches results, so that a periodic check of a plan does not send the same requests
// each time. It is safe for concurrent use.
type Memory struct {
	cache *lru.Cache
	// accepted has the digests of the objects that refloat-helper accepted.
	accepted *lru.Cache
	asking   singleflight.Group
}

// NewMemory returns an empty Memory.
func NewMemory() *Memory { return &Memory{cache: lru.New(remembered), accepted: lru.New(mostAccepted)} }

// subject is the key of a rehearsal.
type subject struct {
	digest, release string
	exempt          [sha256.Size]byte
}

type outcome struct {
	runs   string
	result Result
}

func subjectOf(objects []manifests.Object, digest, release string) subject {
	s, sum := subject{digest: digest, release: release}, sha256.New()
	for _, o := range objects {
		if Exempt(o) {
			fmt.Fprintln(sum, o.ID())
		}
	}
	sum.Sum(s.exempt[:0])
	return s
}

// recall returns a cached result. If no cluster can be used, the result of any version is.
func (m *Memory) recall(of subject, runs string) *Result {
	if m == nil || of.digest == "" {
		return nil
	}
	held, _ := m.cache.Get(of)
	o, ok := held.(outcome)
	if anyVersion := runs == "" || runs == noCluster; !ok || runs != o.runs && (!anyVersion || o.runs == noCluster) {
		return nil
	}
	return &Result{Refusals: slices.Clone(o.result.Refusals), Gaps: slices.Clone(o.result.Gaps)}
}

func (m *Memory) keep(of subject, runs string, r *Result) {
	if m == nil || of.digest == "" || runs == "" || r.Passing || len(r.Refusals) > mostRefusals {
		return
	}
	if runs == noCluster && slices.ContainsFunc(r.Gaps, func(g Gap) bool { return g.Reason != noCluster }) {
		return // refloat-helper may answer the next time
	}
	m.cache.Add(of, outcome{runs: runs, result: Result{Refusals: slices.Clone(r.Refusals), Gaps: slices.Clone(r.Gaps)}})
}

// validate calls ask unless it has accepted the same request before. In the morning, many plans
// without a cluster validate the same objects at the same time.
func (m *Memory) validate(body []byte, ask func() (Answer, error)) (Answer, error) {
	if m == nil {
		return ask()
	}
	sum := sha256.Sum256(body)
	key, asked := string(sum[:]), false
	shared, err, _ := m.asking.Do(key, func() (any, error) {
		if _, known := m.accepted.Get(key); known {
			return Answer{Supported: true}, nil
		}
		asked = true
		a, err := ask()
		if err == nil && a.Supported && a.Status == nil {
			m.accepted.Add(key, nil)
		}
		return a, err
	})
	a, _ := shared.(Answer)
	if !asked && (err != nil || !a.Supported) {
		return ask() // the error may be specific to the other run, such as its time limit, and ask may have more to say
	}
	return a, err
}
