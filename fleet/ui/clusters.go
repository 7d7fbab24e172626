package ui

import (
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/fleet/status"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery/check/verdict"
	"github.com/refloat-dev/refloat/recovery/states"
)

const (
	pageSize = 50
	// maxWarnings limits the warnings above a view.
	maxWarnings = 5
)

// row is a cluster with what the templates need.
type row struct {
	*status.Cluster
	Now time.Time
}

// Path returns the address of the plan's page.
func (r row) Path() string { return planPath(r.Namespace, r.Plan) }

// ID is unique in a page. Names cannot have an underscore.
func (r row) ID() string { return r.Namespace + "_" + r.Plan }

// Blocked returns the number of findings that block a rebuild.
func (r row) Blocked() int { return verdict.Count(r.Blockers, v1beta1.SeverityBlocker) }

// CanSnooze reports whether a schedule is going to delete the cluster, and lets users delay that.
func (r row) CanSnooze() bool {
	if r.MaxSnooze(time.Hour) == 0 {
		return false
	}
	teardown := r.Next != nil && r.Next.Operation == v1beta1.DirectionTeardown
	return teardown || r.Run != nil && r.Run.Operation == v1beta1.OperationTeardown && r.Run.Phase == ""
}

// SnoozeEnd returns the end of a snooze of some hours, or of the longest one that the schedule allows. It counts from
// the teardown, because an earlier end has no effect.
func (r row) SnoozeEnd(hours int) time.Time {
	from := r.Now
	if r.Next != nil {
		from = r.Next.At
	}
	return from.Add(r.MaxSnooze(time.Duration(hours) * time.Hour))
}

// SnoozeEnds returns the times that a snooze offers.
func (r row) SnoozeEnds() (ends []time.Time) {
	for _, hours := range []int{1, 2, 3, 4, 8} {
		ends = append(ends, r.SnoozeEnd(hours))
	}
	return slices.CompactFunc(ends, time.Time.Equal)
}

// HoldEnds returns the times that a hold offers.
func (r row) HoldEnds() []time.Time {
	return []time.Time{r.Now.Add(2 * time.Hour), r.Now.Add(8 * time.Hour), r.Now.AddDate(0, 0, 1), r.Now.AddDate(0, 0, 3)}
}

// CanWake reports whether the cluster may be down, and no run is about to start it.
func (r row) CanWake() bool {
	starts := r.Run != nil && r.Run.Operation != v1beta1.OperationDrill && r.Run.Phase != ""
	return (r.Gone || r.State == states.Unknown) && !starts && r.ActivePlan == ""
}

// filters select clusters by the parameter "show". Each has a tile with its number.
var filters = []struct {
	name, label string
	matches     func(*status.Cluster) bool
}{
	{"", "All clusters", func(*status.Cluster) bool { return true }},
	{"up", "Up", func(c *status.Cluster) bool { return c.State == states.Up }},
	{"down", "Down", func(c *status.Cluster) bool { return c.State == states.Down }},
	{"running", "With a run", func(c *status.Cluster) bool { return c.Run != nil }},
	{"attention", "Need attention", func(c *status.Cluster) bool { return c.Problem() != "" }},
}

type tile struct {
	Name, Label, Link string
	Count             int
	Current           bool
}

// selection is the namespace and the search of a view.
type selection struct {
	Namespace, Search string
	// Show is the name of a filter.
	Show string
}

func (s selection) link(show string, page int) string {
	query := url.Values{"namespace": {s.Namespace}}
	if s.Search != "" {
		query.Set("q", s.Search)
	}
	if show != "" {
		query.Set("show", show)
	}
	if page > 1 {
		query.Set("page", strconv.Itoa(page))
	}
	return "/?" + query.Encode()
}

// selected returns the overview of the chosen namespace, and its clusters that match the search.
func (v *visit) selected() (s selection, o *status.Overview, found []*status.Cluster, err error) {
	const maxSearch = 253
	s.Search, s.Show = text.Line(v.r.URL.Query().Get("q"), maxSearch), v.r.URL.Query().Get("show")
	if s.Namespace, err = v.namespace(); err != nil {
		return s, nil, nil, err
	}
	if o, err = v.overview(s.Namespace); err != nil {
		return s, nil, nil, err
	}
	search := strings.ToLower(s.Search)
	for i := range o.Clusters {
		if c := &o.Clusters[i]; strings.Contains(c.Namespace+"/"+c.Plan, search) || strings.Contains(c.Name, search) {
			found = append(found, c)
		}
	}
	return s, o, found, nil
}

type clusterList struct {
	selection
	Tiles []tile
	Rows  []row
	// Savings are those of all clusters that match the search; nil if there are none yet.
	Savings *status.Savings
	// First and Last are the positions of Rows among Total, from 1.
	First, Last, Total int
	Previous, Next     string
	// Empty is true if the namespace has no plans at all.
	Empty bool
}

func clustersView(v *visit) error {
	s, o, found, err := v.selected()
	if err != nil {
		return err
	}
	list, shown := clusterList{selection: s, Empty: len(o.Clusters) == 0}, found
	list.Savings = status.SavingsOf(found...)
	for _, f := range filters {
		var matching []*status.Cluster
		for _, c := range found {
			if f.matches(c) {
				matching = append(matching, c)
			}
		}
		if f.name == s.Show {
			shown = matching
		}
		list.Tiles = append(list.Tiles, tile{
			Name:    f.name,
			Label:   f.label,
			Link:    s.link(f.name, 1),
			Count:   len(matching),
			Current: f.name == s.Show,
		})
	}
	number, _ := strconv.Atoi(v.r.URL.Query().Get("page")) // the first page if it is not a number
	list.paginate(shown, number, v.now)
	return v.show(http.StatusOK, "clusters", page{
		Title:    "Clusters",
		Tab:      "clusters",
		Refresh:  refreshEvery,
		Overview: o,
		Body:     list,
	})
}

func (l *clusterList) paginate(all []*status.Cluster, number int, now time.Time) {
	pages := (len(all) + pageSize - 1) / pageSize
	number = max(min(number, pages), 1)
	l.First, l.Last, l.Total = (number-1)*pageSize+1, min(number*pageSize, len(all)), len(all)
	for _, c := range all[l.First-1 : l.Last] {
		l.Rows = append(l.Rows, row{c, now})
	}
	if number > 1 {
		l.Previous = l.link(l.Show, number-1)
	}
	if number < pages {
		l.Next = l.link(l.Show, number+1)
	}
}
