package loss

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/refloat-dev/refloat/internal/text"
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
	return manifests.ID{
		Group:     w.Pattern.Group,
		Kind:      cmp.Or(w.Pattern.Kind, "*"),
		Namespace: cmp.Or(w.Pattern.Namespace, "*"),
		Name:      cmp.Or(w.Pattern.Name, "*"),
	}.String()
}

// excuse returns why a lost item does not count, or an empty string.
func (j *judge) excuse(i Item) string {
	for _, w := range j.Waivers {
		if j.Now.Before(w.Until) && w.covers(i) {
			return fmt.Sprintf("waived until %s: %s", text.Timestamp(w.Until), bounded(w.Reason))
		}
	}
	isVolume := i.What == Data && i.Outside == ""
	if j.DisposableObjects && i.What != Data || j.DisposableVolumes && isVolume {
		return "the plan declares the cluster disposable"
	}
	return ""
}

// expired returns notes about expired waivers that would have applied.
func (j *judge) expired() []string {
	var out []string
	for _, w := range j.Waivers {
		if !j.Now.Before(w.Until) && slices.ContainsFunc(j.preview.Lost, func(i Item) bool { return i.Counts() && w.covers(i) }) {
			out = append(out, fmt.Sprintf("the waiver of %s expired at %s", w.pattern(), text.Timestamp(w.Until)))
		}
	}
	return out
}
