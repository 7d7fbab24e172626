package status

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

// SavingsDays is the longest period of Savings.
const SavingsDays = 30

// Savings is how long a cluster did not exist because a schedule had deleted it.
type Savings struct {
	Down time.Duration
	// Since is the start of the period. Short is true if that is less than SavingsDays ago, because older runs are missing.
	Since time.Time
	Short bool
}

// change is a time at which a run deleted or created a cluster.
type change struct {
	at time.Time
	// before and after are the UIDs of the cluster; empty for none.
	before, after types.UID
	scheduled     bool
}

// SavingsOf returns the savings that the runs of one plan prove; nil if none of them has deleted or created the
// cluster. down is true if the cluster does not exist now.
func SavingsOf(runs []v1beta1.RecoveryRun, down bool, now time.Time) *Savings {
	changes := unbroken(runs)
	if len(changes) == 0 {
		return nil
	}
	s := &Savings{Since: now.Add(-SavingsDays * 24 * time.Hour)}
	if changes[0].at.After(s.Since) {
		s.Since, s.Short = changes[0].at, true
	}
	if down { // otherwise it is not known when the cluster came back
		changes = append(changes, change{at: now})
	}
	for i, end := range changes[1:] {
		if start := changes[i]; start.scheduled {
			s.Down += max(min(end.at.Sub(start.at), end.at.Sub(s.Since)), 0)
		}
	}
	return s
}

// unbroken returns the last changes, the oldest first, as far back as each one found what the one before had left.
func unbroken(runs []v1beta1.RecoveryRun) []change {
	var changes []change
	for i := range runs {
		if c := changeOf(&runs[i]); !c.at.IsZero() {
			changes = append(changes, c)
		}
	}
	slices.SortFunc(changes, func(a, b change) int { return a.at.Compare(b.at) })
	for i := len(changes) - 1; i > 0; i-- {
		if changes[i-1].after != changes[i].before {
			return changes[i:]
		}
	}
	return changes
}

// changeOf returns what a run did to the cluster of its plan; zero if it neither deleted nor created one.
func changeOf(run *v1beta1.RecoveryRun) (c change) {
	s := &run.Status
	if s.Previous != nil {
		c.before = s.Previous.UID
	}
	switch began := recovery.Entered(run, v1beta1.PhaseProvision); {
	case run.IsTeardown() && c.before != "" && s.FinishedAt != nil && s.Failure == nil:
		c.at, c.scheduled = s.FinishedAt.Time, run.Spec.Schedule != nil
	case began != nil && s.Target != nil && changesCluster(run):
		c.at, c.after = began.StartedAt.Time, s.Target.UID
	}
	return c
}

// Money returns the savings at an hourly price such as "1.20 EUR"; empty if there is no price.
func (s *Savings) Money(hourlyPrice string) string {
	amount, currency, _ := strings.Cut(hourlyPrice, " ")
	price, err := strconv.ParseFloat(amount, 64)
	if err != nil {
		return ""
	}
	return fmt.Sprintf("%.2f %s", price*s.Down.Hours(), currency)
}
