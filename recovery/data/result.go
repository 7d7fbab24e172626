package data

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/refloat-dev/refloat/internal/text"
)

// result measures the loss of each restored backup and compares the facts. It fails if they differ.
func result(chosen []choice, facts []proven, o RestoreOptions) (*Record, error) {
	r := &Record{}
	if len(chosen) == 0 {
		r.Summary = "no data was restored, because there was no backup yet"
		return r, nil
	}
	r.Restored, r.LostWrites = true, &metav1.Duration{}
	r.StoppedAt = new(metav1.NewTime(o.StoppedAt))
	var before []Proof
	if o.Memory.Exact {
		r.StoppedAt, before = o.Memory.Last.StoppedAt, o.Memory.Last.Proofs
	}
	var keys, promoted []string
	var sources []*source
	for _, one := range chosen {
		keys, sources = append(keys, one.Volumes...), append(sources, one.source)
	}
	contents, unchecked, err := compare(r, before, facts, namespacesOf(keys))
	for _, one := range chosen {
		b := one.record(one.source)
		b.Saved, b.LostWrites = "", lossOf(one, facts, unchecked, o)
		switch {
		case b.LostWrites == nil:
			r.LostWrites = nil
		case r.LostWrites != nil:
			r.LostWrites.Duration = max(r.LostWrites.Duration, b.LostWrites.Duration)
		}
		if one.source.standby {
			promoted = append(promoted, one.source.String())
		}
		r.Backups = append(r.Backups, b)
	}
	r.Summary = fmt.Sprintf("restored %s, %s, %s", count(keys, sources), describeLoss(r), contents)
	if len(promoted) > 0 {
		r.Summary += "; commit the promotion of " + some(promoted)
	}
	return r, err
}

// lossOf returns the time whose writes a restore lacks; nil if that is unknown. Only a proof shows how far a
// standby has followed. A canary can be in another volume of the namespace, so it never makes a backup newer.
func lossOf(one choice, facts []proven, unchecked []string, o RestoreOptions) (loss *metav1.Duration) {
	if o.Memory.Exact && !(one.source.standby && slices.Contains(unchecked, one.source.GetNamespace())) {
		return cmp.Or(one.lost, &metav1.Duration{})
	}
	if !one.source.tool.Latest {
		loss = &metav1.Duration{Duration: one.age(o.StoppedAt, nil)}
	}
	for _, f := range facts {
		at, err := time.Parse(time.RFC3339, f.facts[factCanary])
		if err == nil && slices.ContainsFunc(one.Volumes, inNamespace(namespaceOf(f.name))) {
			canaryAge := point{Time: &metav1.Time{Time: at}}.age(o.StoppedAt, nil)
			loss = &metav1.Duration{Duration: max(ptr.Deref(loss, metav1.Duration{}).Duration, canaryAge)}
		}
	}
	return loss
}

// addGaps adds to a record what a user could otherwise take for granted, and what it has left of the pending backups.
func (p *Plan) addGaps(r *Record, o RestoreOptions, pending []Backup, now time.Time) {
	if own := p.expected(); o.Exists && len(own) > 0 {
		if !r.Restored {
			r.Summary = "no data was restored"
		}
		r.Summary, r.LostWrites = r.Summary+"; the standby keeps its own data in "+some(own), nil
	}
	pending = without(pending, r.Backups)
	r.Unrestored = usable(pending, append(p.givenUp(), r.Backups...), now)
	var left []string
	for _, b := range pending {
		for _, k := range b.Volumes {
			left = append(left, k+" in backup "+b.Name)
		}
	}
	if len(left) > 0 && !p.part && !o.Promote {
		r.Summary += "; not restored: " + some(left)
	}
	if shared := p.SharedArchives(); o.Shared && r.Restored && len(shared) > 0 {
		r.Summary += "; make sure that the old cluster cannot write to the archive of " + some(shared)
	}
}

func describeLoss(r *Record) string {
	switch {
	case r.LostWrites == nil:
		return "lost writes unknown without a canary"
	case r.LostWrites.Duration == 0:
		return "no writes lost"
	}
	return "writes of " + text.Duration(r.LostWrites.Duration) + " lost"
}

// compare adds the proofs to a record, and says in which namespaces the contents were not compared.
func compare(
	r *Record, before []Proof, facts []proven, unchecked []string,
) (summary string, left []string, err error) {
	all := len(unchecked)
	for _, f := range facts {
		proof := Proof{Name: f.name, After: f.facts}
		if i := slices.IndexFunc(before, func(p Proof) bool { return p.Name == f.name }); i >= 0 {
			proof.Before = before[i].Before
		}
		r.Proofs = append(r.Proofs, proof)
		compared, err := differences(proof)
		if err != nil {
			return "", nil, err
		}
		if compared {
			unchecked = lacking(unchecked, []string{namespaceOf(f.name)})
		}
	}
	switch {
	case len(facts) == 0:
		return "contents not checked", unchecked, nil
	case len(unchecked) == all:
		return "contents read but not compared", unchecked, nil
	case len(unchecked) > 0:
		return "contents not checked in " + some(unchecked), unchecked, nil
	}
	return "contents match", unchecked, nil
}
