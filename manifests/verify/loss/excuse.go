package loss

import (
	"fmt"
	"slices"
	"time"

	"github.com/refloat-dev/refloat/manifests"
)

// Waiver allows the loss of some objects until a certain time.
type Waiver struct {
	Pattern manifests.Pattern
	Reason  string
	Until   time.Time
}

// covers reports whether the waiver applies to an item. For the data of volumes, the waiver
// must contain the kind.
func (w Waiver) covers(i Item) bool {
	return w.Pattern.Matches(i.ID) && (i.What != Data || w.Pattern.Kind == i.ID.Kind)
}

func (w Waiver) pattern() string {
	star := func(s string) string {
		if s == "" {
			return "*"
		}
		return s
	}
	return manifests.ID{Group: w.Pattern.Group, Kind: star(w.Pattern.Kind), Namespace: star(w.Pattern.Namespace), Name: star(w.Pattern.Name)}.String()
}

// Accepted is a list of losses that a user accepted. It is only valid for the same cluster, and
// until it expires.
type Accepted struct {
	ClusterID string    `json:"clusterID"`
	By        string    `json:"by,omitempty"`
	Reason    string    `json:"reason"`
	At        time.Time `json:"at"`
	Until     time.Time `json:"until"`
	Items     []Taken   `json:"items"`
}

// Taken is an accepted loss: an object, some of its fields, or data.
type Taken struct {
	Key string `json:"key"`
	// Fields are the fields that were accepted.
	Fields []string `json:"fields,omitempty"`
}

// LongestAcceptance is the maximum lifetime of accepted losses, so that users review them.
const LongestAcceptance = 90 * 24 * time.Hour

// Accept accepts the losses in a preview. It does not include items that were left out of the
// preview.
func Accept(p *Preview, by, reason string, until time.Time) *Accepted {
	a := &Accepted{ClusterID: p.ClusterID, By: by, Reason: reason, At: p.At, Until: until}
	for _, i := range p.Lost {
		t := Taken{Key: i.key()}
		for _, f := range i.Fields {
			t.Fields = append(t.Fields, f.Path)
		}
		a.Items = append(a.Items, t)
	}
	return a
}

// taken returns the accepted losses by key.
func (a *Accepted) taken() map[string]Taken {
	out := map[string]Taken{}
	if a != nil {
		for _, t := range a.Items {
			out[t.Key] = t
		}
	}
	return out
}

// covers reports whether all lost fields of an item were accepted.
func (t Taken) covers(i Item) bool {
	return !slices.ContainsFunc(i.Fields, func(f Field) bool { return !slices.Contains(t.Fields, f.Path) })
}

// void returns why an accepted list is not valid, or an empty string.
func (a *Accepted) void(clusterID string, now time.Time) string {
	switch {
	case a.ClusterID != clusterID:
		return "the accepted list is for a previous cluster"
	case !now.Before(a.Until):
		return "the accepted list expired at " + a.Until.UTC().Format(time.RFC3339)
	}
	return ""
}

// excuse returns why a lost item does not count, or an empty string.
func (j *judge) excuse(i Item) string {
	for _, w := range j.Waivers {
		if j.Now.Before(w.Until) && w.covers(i) {
			return fmt.Sprintf("waived until %s: %s", w.Until.UTC().Format(time.RFC3339), bounded(w.Reason))
		}
	}
	if t, ok := j.taken[i.key()]; ok && j.Accepted.void(j.ClusterID, j.Now) == "" && t.covers(i) {
		a := j.Accepted
		return fmt.Sprintf("accepted until %s: %s", a.Until.UTC().Format(time.RFC3339), bounded(a.Reason))
	}
	return ""
}

// expired returns notes about expired waivers and accepted lists that would have applied.
func (j *judge) expired() []string {
	var out []string
	for _, w := range j.Waivers {
		if !j.Now.Before(w.Until) && slices.ContainsFunc(j.preview.Lost, func(i Item) bool { return i.Counts() && w.covers(i) }) {
			out = append(out, fmt.Sprintf("the waiver of %s expired at %s", w.pattern(), w.Until.UTC().Format(time.RFC3339)))
		}
	}
	if a := j.Accepted; a != nil {
		if why := a.void(j.ClusterID, j.Now); why != "" {
			out = append(out, why)
		}
	}
	return out
}
