package baseline

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/internal/sortedmap"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/verify"
)

// Result is the verdict about a cluster or about all of them.
type Result string

// The results. Unknown means that a cluster or an object of the baseline could not be compared.
const (
	Matches Result = "Matches"
	Differs Result = "Differs"
	Unknown Result = "Unknown"
)

// Report tells how the clusters deviate from the baseline.
type Report struct {
	Result Result `json:"result"`
	// Paths were rendered at Commit with the source and the settings of the plan From.
	Paths    []string  `json:"paths"`
	From     string    `json:"from"`
	Commit   string    `json:"commit"`
	Objects  int       `json:"objects"`
	Clusters []Cluster `json:"clusters"`
}

// Cluster tells how the cluster of one plan deviates from the baseline.
type Cluster struct {
	Plan   string `json:"plan"`
	Result Result `json:"result"`
	// Error is why the result is unknown.
	Error string `json:"error,omitempty"`
	// Lacks and Changes are objects of the baseline.
	Lacks   []Deviation `json:"lacks,omitempty"`
	Changes []Deviation `json:"changes,omitempty"`
	// Adds are the other objects of the plan. Extra objects are in neither the baseline nor the plan.
	Adds    []Deviation `json:"adds,omitempty"`
	Extra   []Deviation `json:"extra,omitempty"`
	Allowed []Deviation `json:"allowed,omitempty"`
}

// Deviation is one object of a Cluster.
type Deviation struct {
	ID     string `json:"id"`
	Origin string `json:"origin,omitempty"`
	Detail string `json:"detail,omitempty"`
	// Fields are the changed fields. Their rendered value is that of the baseline.
	Fields []verify.Change `json:"fields,omitempty"`
	// Reason is why the deviation is allowed.
	Reason string `json:"reason,omitempty"`
}

// Overall returns the result of all clusters. It is unknown if that of one cluster is.
func Overall(clusters []Cluster) Result {
	has := func(r Result) bool {
		return slices.ContainsFunc(clusters, func(c Cluster) bool { return c.Result == r })
	}
	switch {
	case len(clusters) == 0 || has(Unknown):
		return Unknown
	case has(Differs):
		return Differs
	}
	return Matches
}

// Added returns the objects of a plan that are not in the baseline.
func Added(baseline, plan []manifests.Object) []manifests.Object {
	shared := manifests.IDSet(baseline)
	return slices.DeleteFunc(slices.Clone(plan), func(o manifests.Object) bool { return shared[o.ID()] })
}

// Observation is the input of Judge.
type Observation struct {
	Plan            string
	Baseline, Added []manifests.Object
	// Verified compares the cluster with Baseline and Added, with verify.Options.AllChanges.
	Verified *verify.Report
	Allowed  verify.Allowances
	// AllowExtra lets a cluster with extra objects match.
	AllowExtra bool
}

// Judge returns how a cluster deviates from the baseline. Added objects and health do not affect
// the result.
func Judge(o Observation) Cluster {
	c := Cluster{Plan: o.Plan, Result: Matches}
	shared, allowed := manifests.IDSet(o.Baseline), o.Allowed.For(o.Plan)
	missing := map[manifests.ID]bool{}
	for _, f := range o.Verified.Missing {
		if missing[f.ID] = true; shared[f.ID] {
			c.add(&c.Lacks, deviationOf(f, allowed.Reason(f.ID, "")))
		}
	}
	for _, f := range o.Verified.Changed {
		if shared[f.ID] {
			c.changed(f, allowed)
		}
	}
	for _, f := range o.Verified.Extra {
		c.add(&c.Extra, deviationOf(f, allowed.Reason(f.ID, "")))
	}
	for _, f := range o.Verified.Exempt {
		if shared[f.ID] {
			c.Allowed = append(c.Allowed, deviationOf(f, f.Rule))
		}
	}
	for _, added := range o.Added {
		if !missing[added.ID()] {
			c.Adds = append(c.Adds, Deviation{ID: added.ID().String(), Origin: added.Origin.String()})
		}
	}
	slices.SortFunc(c.Adds, func(a, b Deviation) int { return strings.Compare(a.ID, b.ID) })
	c.conclude(o)
	return c
}

func (c *Cluster) conclude(o Observation) {
	switch {
	case c.Error != "":
		c.Result = Unknown
	case len(c.Lacks)+len(c.Changes) > 0, len(c.Extra) > 0 && !o.AllowExtra:
		c.Result = Differs
	case o.Verified.Matched+len(o.Verified.Changed) == 0:
		c.Result, c.Error = Unknown, "no object was compared, because all are exempt or missing"
	}
}

func deviationOf(f verify.Finding, reason string) Deviation {
	return Deviation{ID: f.ID.String(), Origin: f.Origin.String(), Detail: f.Detail, Reason: reason}
}

func (c *Cluster) add(list *[]Deviation, d Deviation) {
	if d.Reason != "" {
		list = &c.Allowed
	}
	*list = append(*list, d)
}

// changed records the fields of a changed object, each with the rule that allows it.
func (c *Cluster) changed(f verify.Finding, allowed verify.Allowances) {
	if f.Incomparable {
		c.Error = cmp.Or(c.Error, fmt.Sprintf("%s: %s", f.ID, f.Detail))
		return
	}
	byReason := map[string][]verify.Change{}
	for _, change := range f.Changes {
		reason := allowed.Reason(f.ID, change.Path)
		if len(f.Changes) >= verify.MostChanges { // fields that are not listed may differ, too
			reason = allowed.Reason(f.ID, "")
		}
		byReason[reason] = append(byReason[reason], change)
	}
	for reason, fields := range sortedmap.All(byReason) {
		c.add(&c.Changes, Deviation{ID: f.ID.String(), Origin: f.Origin.String(), Fields: fields, Reason: reason})
	}
}
