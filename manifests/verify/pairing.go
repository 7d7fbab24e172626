package verify

import (
	"cmp"
	"context"
	"maps"
	"math"
	"reflect"
	"slices"
	"strings"
	"sync"
	"unicode/utf8"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/cluster"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/redact"
)

// pairing is the state of one comparison. In its differences, want is from a and have is from b.
type pairing struct {
	Pair
	a, b    *snapshot
	allowed Allowances
	scaled  map[manifests.ID]manifests.ID
	// confidential is computed when the first value is shown.
	confidential func() *redact.Texts
}

func newPairing(a, b *snapshot, allowed Allowances) *pairing {
	p := &pairing{a: a, b: b, allowed: allowed}
	p.A, p.B = Member{a.name, a.report.ClusterID, a.version}, Member{b.name, b.report.ClusterID, b.version}
	var autoscalers []manifests.Object
	for id, l := range a.live {
		if kinds.Of(id.GroupKind()).ScaleTarget != "" && l.Object != nil && b.live[id] != nil {
			autoscalers = append(autoscalers, manifests.Object{Unstructured: l.Object})
		}
	}
	p.scaled = scaled(autoscalers)
	p.confidential = sync.OnceValue(func() *redact.Texts {
		texts := redact.Union(a.Confidential, b.Confidential)
		for _, s := range []*snapshot{a, b} {
			for id, l := range s.live {
				if id.GroupKind() == cluster.Secret && l.Object != nil {
					texts.AddSecret(l.Object)
				}
			}
		}
		return texts
	})
	return p
}

// object compares one object that exists in at least one cluster.
func (p *pairing) object(ctx context.Context, id manifests.ID) error {
	inA, inB := p.a.live[id], p.b.live[id]
	switch {
	case inB == nil:
		p.onlyIn(p.a, p.b, id)
		return nil
	case inA == nil:
		p.onlyIn(p.b, p.a, id)
		return nil
	case reflect.DeepEqual(inA.Object.Object, inB.Object.Object):
		return nil
	}
	used := uses{}
	a, b, err := p.withoutIgnored(ctx, id, used)
	if err != nil {
		return err
	}
	byReason := map[string][]Field{}
	for rule, paths := range used {
		for _, path := range slices.Sorted(slices.Values(paths)) {
			byReason[rule] = append(byReason[rule], Field{Path: path})
		}
	}
	d := differ{most: math.MaxInt}
	d.walk(nil, a, b)
	excuse := p.excuses(id)
	found := leaves(d.found)
	hide(found, p.confidential(), a, b)
	for _, f := range found {
		reason := cmp.Or(excuse(f), p.allowed.Reason(id, pathOf(f.path)))
		byReason[reason] = append(byReason[reason], fieldOf(id, f))
	}
	p.addFields(id, byReason)
	return nil
}

func (p *pairing) addFields(id manifests.ID, byReason map[string][]Field) {
	for _, reason := range slices.Sorted(maps.Keys(byReason)) {
		fields := byReason[reason]
		shown := min(len(fields), mostDifferences)
		p.add(Difference{ID: id.String(), Fields: fields[:shown], More: len(fields) - shown, Reason: reason})
	}
}

func (p *pairing) add(d Difference) {
	if d.Reason == "" {
		p.Differences = append(p.Differences, d)
	} else {
		p.Allowed = append(p.Allowed, d)
	}
}

// onlyIn records an object that one cluster lacks. Jobs and hooks that end may be gone already.
func (p *pairing) onlyIn(has, lacks *snapshot, id manifests.ID) {
	reason := p.allowed.Reason(id, "")
	if o := lacks.inGit(id); reason == "" && o.Unstructured != nil {
		if rule, _ := mayBeGone(o); rule != ruleOptional {
			reason = rule
		}
	}
	p.add(Difference{ID: id.String(), OnlyIn: has.name, Reason: reason})
}

// withoutIgnored returns both objects without the fields that either repository ignores.
func (p *pairing) withoutIgnored(ctx context.Context, id manifests.ID, used uses) (a, b map[string]any, err error) {
	first := pruner{rules: ignoreRules(p.a.inGit(id)), record: p.a.records[id], jq: p.a.jq, used: used}
	second := pruner{rules: slices.Clone(ignoreRules(p.b.inGit(id))), record: p.b.records[id], jq: p.a.jq, used: used}
	// A path that removes a list element must not be applied twice, or it would hide the next one.
	for i := range second.rules {
		rule := &second.rules[i]
		for _, done := range first.rules {
			rule.Pointers, rule.JQ = except(rule.Pointers, done.Pointers), except(rule.JQ, done.JQ)
		}
	}
	if b, a, err = first.prune(ctx, p.b.live[id].Object.Object, p.a.live[id].Object.Object); err != nil {
		return nil, nil, err
	}
	return second.prune(ctx, a, b)
}

func except(all, some []string) []string {
	return slices.DeleteFunc(slices.Clone(all), func(s string) bool { return slices.Contains(some, s) })
}

// leaves replaces each map that only one side has with its fields, so that rules about them apply.
func leaves(found []difference) []difference {
	var out []difference
	for _, f := range found {
		want, _ := f.want.(map[string]any)
		have, _ := f.have.(map[string]any)
		inList := len(f.path) > 0 && strings.HasPrefix(f.path[len(f.path)-1], "[")
		if !f.wantAbsent && !f.haveAbsent || len(want)+len(have) == 0 || inList {
			out = append(out, f)
			continue
		}
		d := differ{most: math.MaxInt}
		d.maps(slices.Clip(f.path), want, have)
		out = append(out, leaves(d.found)...)
	}
	return out
}

// fieldOf returns a difference with its values, unless they are confidential.
func fieldOf(id manifests.ID, f difference) Field {
	out := Field{Path: pathOf(f.path)}
	if id.GroupKind() == cluster.Secret || f.hidden {
		return out
	}
	a, b := fromFirstDifference(f.want, f.have)
	if !f.wantAbsent {
		out.A = short(a)
	}
	if !f.haveAbsent {
		out.B = short(b)
	}
	return out
}

// fromFirstDifference removes the common start of two texts if it is long. Otherwise, they would
// look the same after they are shortened.
func fromFirstDifference(a, b any) (any, any) {
	x, _ := a.(string)
	y, _ := b.(string)
	same := 0
	for same < min(len(x), len(y)) && x[same] == y[same] {
		same++
	}
	if same < maxValue/2 {
		return a, b
	}
	start := same - maxValue/6
	for start > 0 && !utf8.RuneStart(x[start]) {
		start--
	}
	return "…" + x[start:], "…" + y[start:]
}
