package report

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1alpha1"
)

// Held is one stored report to check.
type Held struct {
	// Name is the name of the run or the file, for messages.
	Name string
	Raw  []byte
	// Err is why it could not be read.
	Err error
}

// State is the state of a chain.
type State string

// The states of a chain.
const (
	// Intact means that no report was changed, and none is missing in between.
	Intact State = "Intact"
	// Broken means that at least one report was edited, removed or inserted.
	Broken State = "Broken"
	// Unknown means that there are no reports, or nothing to check them against.
	Unknown State = "Unknown"
)

// Kinds of problems.
const (
	Edited     = "Edited"
	Removed    = "Removed"
	Gone       = "Gone" // deleted with its run; the chain is not broken
	Stray      = "Stray"
	Unreadable = "Unreadable"
	Unproven   = "Unproven" // no digest to check it against; the chain is not broken
	Unlinked   = "Unlinked" // written by an older version or without its plan; the chain is not broken
)

// Problem is a problem or a remark about one report.
type Problem struct {
	Kind     string `json:"kind"`
	Sequence int64  `json:"sequence,omitempty"`
	Run      string `json:"run,omitempty"`
	What     string `json:"what"`
}

// Verdict is the state of a chain with details.
type Verdict struct {
	State State `json:"state"`
	// Length is the number of reports in the chain. Proven is how many of them exist and are
	// unchanged.
	Length int64 `json:"length"`
	Proven int   `json:"proven"`
	// Head is the digest of the last report.
	Head string `json:"head,omitempty"`
	// Problems break the chain. Remarks do not.
	Problems []Problem `json:"problems,omitempty"`
	Remarks  []Problem `json:"remarks,omitempty"`
}

// CheckChain checks the reports of one plan against each other and, if plan is set, against the
// plan's status. runs are the UIDs of the existing runs; nil when they are unknown.
func CheckChain(plan *v1alpha1.RecoveryPlan, held []Held, runs map[types.UID]bool) *Verdict {
	c := &checking{verdict: &Verdict{}, runs: runs, want: map[int64]Link{}, at: map[int64][]checked{}, unconfirmed: map[int64]bool{}}
	c.read(plan, held)
	c.compare()
	v := c.verdict
	switch {
	case len(v.Problems) > 0:
		v.State = Broken
	case v.Length == 0, plan == nil && v.Proven == 0: // files alone only prove the report before each of them
		v.State = Unknown
	default:
		v.State = Intact
	}
	return v
}

type checked struct {
	name, run, digest string
	chain             *Chain
}

type checking struct {
	verdict *Verdict
	runs    map[types.UID]bool
	// recorded is true when the plan's status has a chain.
	recorded bool
	// expired is the last number that the plan's history limit removed.
	expired int64
	// want is the expected report at each position, and at the reports found there.
	want map[int64]Link
	at   map[int64][]checked
	// unconfirmed are positions that are only known from an edited report.
	unconfirmed map[int64]bool
}

func (c *checking) problem(kind string, sequence int64, run, what string, args ...any) {
	c.verdict.Problems = append(c.verdict.Problems, Problem{Kind: kind, Sequence: sequence, Run: run, What: fmt.Sprintf(what, args...)})
}

func (c *checking) remark(kind string, sequence int64, run, what string, args ...any) {
	c.verdict.Remarks = append(c.verdict.Remarks, Problem{Kind: kind, Sequence: sequence, Run: run, What: fmt.Sprintf(what, args...)})
}

func (c *checking) read(plan *v1alpha1.RecoveryPlan, held []Held) {
	var uid types.UID
	if plan != nil {
		uid = plan.UID
		if head := plan.Status.Reports; head != nil {
			c.recorded, c.verdict.Length, c.expired = true, head.Sequence, head.Expired
			for _, l := range head.Recent {
				c.want[l.Sequence] = Link{Run: l.Run, UID: l.UID, Digest: l.Digest}
			}
		}
	}
	for _, h := range held {
		one, unfinished, err := readHeld(h)
		switch {
		case err != nil:
			c.problem(Unreadable, 0, h.Name, "cannot read report %s: %v", h.Name, err)
		case unfinished:
		case one.chain == nil:
			c.remark(Unlinked, 0, one.run, "the report of run %s is not in a chain: its plan was deleted, or an older version of Refloat wrote it", one.run)
		case uid != "" && one.chain.PlanUID != uid && !one.chain.Of(plan):
			c.remark(Unlinked, one.chain.Sequence, one.run, "the report of run %s belongs to an earlier plan with the same name (UID %s)", one.run, one.chain.PlanUID)
		default:
			if uid == "" {
				uid = one.chain.PlanUID // without a plan, the first file determines the chain
			}
			c.place(one)
		}
	}
}

func readHeld(h Held) (one checked, unfinished bool, err error) {
	if h.Err != nil {
		return one, false, h.Err
	}
	r := &Report{}
	if one.digest, err = Digest(h.Raw); err != nil {
		return one, false, err
	}
	if err := json.Unmarshal(h.Raw, r); err != nil {
		return one, false, err
	}
	one.name, one.run, one.chain = h.Name, r.Run, r.Chain
	if r.Chain != nil && (r.Chain.Sequence < 1 || (r.Chain.Previous == nil) != (r.Chain.Sequence == 1)) {
		return one, false, fmt.Errorf("invalid position in the chain")
	}
	return one, r.FinishedAt == nil, nil
}

func (c *checking) place(one checked) {
	n := one.chain.Sequence
	if c.recorded && n > c.verdict.Length {
		if next, known := c.want[c.verdict.Length]; n == c.verdict.Length+1 && known && *one.chain.Previous == next {
			c.remark(Unlinked, n, one.run, "the report of run %s is not in the chain yet", one.run)
			return
		}
		c.problem(Stray, n, one.run, "the report of run %s claims number %d, but the chain of the plan ends at %d", one.run, n, c.verdict.Length)
		return
	}
	c.at[n] = append(c.at[n], one)
}

// compare goes from the last position to the first, because each verified report contains the
// digest of the one before it.
func (c *checking) compare() {
	last := c.verdict.Length
	for n := range c.at {
		last = max(last, n)
	}
	c.verdict.Length = last
	if last == 0 {
		return
	}
	c.verdict.Head = c.want[last].Digest
	if c.verdict.Head == "" && len(c.at[last]) == 1 {
		c.verdict.Head = c.at[last][0].digest
	}
	var missing []int64
	// Only known positions are checked, because an edited report could contain any number.
	for _, n := range slices.Backward(c.places()) {
		if !c.judge(n) {
			missing = append(missing, n)
		}
	}
	c.absent(missing)
}

// places returns the known positions, including those that reports link to.
func (c *checking) places() []int64 {
	known := map[int64]bool{}
	for n, all := range c.at {
		known[n] = true
		for _, one := range all {
			if one.chain.Previous != nil {
				known[n-1] = true
			}
		}
	}
	for n := range c.want {
		known[n] = true
	}
	return slices.Sorted(maps.Keys(known))
}

// judge checks the reports at one position. It returns false when there is none.
func (c *checking) judge(n int64) bool {
	want, known := c.want[n]
	all := c.at[n]
	if len(all) == 0 {
		return false
	}
	slices.SortFunc(all, func(a, b checked) int { return cmp.Compare(a.name, b.name) })
	var genuine *checked
	for i := range all {
		one := &all[i]
		switch {
		case !known && genuine == nil, known && one.digest == want.Digest:
			genuine = one
		case known && one.run == want.Run:
			c.problem(Edited, n, one.run, "the report of run %s was edited: its digest is %s, expected %s", one.run, one.digest, want.Digest)
		case genuine != nil && one.digest == genuine.digest:
			// a copy of the same report
		default:
			c.problem(Stray, n, one.run, "the report of run %s claims number %d, which belongs to another report", one.run, n)
		}
	}
	if genuine == nil {
		// The previous link of an edited report is still better than none.
		c.before(n, &all[0], true)
		return true
	}
	switch {
	case known && !c.unconfirmed[n]:
		c.verdict.Proven++
	case known:
		c.remark(Unproven, n, genuine.run, "the report of run %s is not proven: only an edited report contains its digest", genuine.run)
	default:
		c.remark(Unproven, n, genuine.run, "the report of run %s is not proven: no other report contains its digest. To check it later, keep %s", genuine.run, genuine.digest)
	}
	c.before(n, genuine, c.unconfirmed[n])
	return true
}

// before checks or learns the digest of the previous report.
func (c *checking) before(n int64, one *checked, unconfirmed bool) {
	previous := one.chain.Previous
	if previous == nil {
		return
	}
	recorded, known := c.want[n-1]
	switch {
	case !known:
		c.want[n-1], c.unconfirmed[n-1] = *previous, unconfirmed
	case unconfirmed:
		// trust the plan, not the edited report
	case recorded.Digest != previous.Digest:
		c.problem(Edited, n-1, recorded.Run, "the plan's status and the report of run %s contain different digests of number %d: one of them was edited", one.run, n-1)
	}
}

// absent distinguishes reports that were deleted with their runs, which are the oldest, from
// reports that were removed. missing is in descending order.
func (c *checking) absent(missing []int64) {
	first := c.verdict.Length + 1
	for n := range c.at {
		first = min(first, n)
	}
	gone := 0
	for _, n := range missing {
		run := c.want[n].Run
		switch {
		case run == "" && n < first:
			gone++
		case c.runs != nil && c.runs[c.want[n].UID]:
			c.problem(Removed, n, run, "the report of run %s (number %d) was deleted, but the run still exists", run, n)
		case c.runs == nil && n > first:
			c.problem(Removed, n, run, "the report of run %s (number %d) is missing from the files, but an earlier one is there", run, n)
		case n > c.expired && (n > first || first > c.verdict.Length):
			c.problem(Removed, n, run, "the report of run %s (number %d) was deleted with its run, but not by the history limit", run, n)
		default:
			if n < first {
				gone++
			}
			why := "was deleted with its run"
			if c.runs == nil {
				why = "is not in the files"
			}
			c.remark(Gone, n, run, "the report of run %s (number %d) %s. Digest to check a copy: %s", run, n, why, c.want[n].Digest)
		}
	}
	if oldest := first - 1 - int64(gone); first <= c.verdict.Length && oldest > 0 {
		c.remark(Gone, oldest, "", "the reports up to number %d are missing, and their digests are unknown", oldest)
	}
}
