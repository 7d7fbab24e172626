package data

import (
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/internal/text"
)

// result measures the loss of each restored backup and compares the facts. It fails if they differ.
func result(chosen []choice, facts []proven, o RestoreOptions) (*v1alpha1.DataRecord, error) {
	if len(chosen) == 0 {
		return &v1alpha1.DataRecord{Summary: "no data was restored, because there was no backup yet"}, nil
	}
	r := &v1alpha1.DataRecord{Restored: true, StoppedAt: new(metav1.NewTime(o.StoppedAt)), Loss: &metav1.Duration{}}
	var before []v1alpha1.DataProof
	if o.Memory.Exact {
		r.StoppedAt, before = o.Memory.Last.StoppedAt, o.Memory.Last.Proofs
	}
	var keys, promoted []string
	var sources []*source
	for _, one := range chosen {
		b := one.record(one.source)
		b.Saved, b.Loss = "", lossOf(one, facts, o)
		switch {
		case b.Loss == nil:
			r.Loss = nil
		case r.Loss != nil:
			r.Loss.Duration = max(r.Loss.Duration, b.Loss.Duration)
		}
		if one.source.standby {
			promoted = append(promoted, one.source.String())
		}
		r.Backups, keys, sources = append(r.Backups, b), append(keys, one.Volumes...), append(sources, one.source)
	}
	contents, err := compare(r, before, facts, namespacesOf(keys))
	r.Summary = fmt.Sprintf("restored %s, %s, %s", count(keys, sources), describeLoss(r), contents)
	if len(promoted) > 0 {
		r.Summary += "; commit the promotion of " + some(promoted)
	}
	return r, err
}

// lossOf returns the time whose writes a restore lacks; nil if that is unknown. A canary is a measurement, so it
// comes before the time of the backup.
func lossOf(one choice, facts []proven, o RestoreOptions) *metav1.Duration {
	if o.Memory.Exact {
		return &metav1.Duration{}
	}
	for _, f := range facts {
		if at, err := time.Parse(time.RFC3339, f.facts[factCanary]); err == nil && slices.ContainsFunc(one.Volumes, inNamespace(namespaceOf(f.name))) {
			return &metav1.Duration{Duration: point{Time: &metav1.Time{Time: at}}.age(o.StoppedAt, nil)}
		}
	}
	if one.source.tool.Latest {
		return nil
	}
	return &metav1.Duration{Duration: one.age(o.StoppedAt, nil)}
}

func describeLoss(r *v1alpha1.DataRecord) string {
	switch {
	case r.Loss == nil:
		return "lost writes unknown without a canary"
	case r.Loss.Duration == 0:
		return "no writes lost"
	}
	return "writes of " + text.Duration(r.Loss.Duration) + " lost"
}

// compare adds the proofs to a record, and says in which namespaces the contents were not compared.
func compare(r *v1alpha1.DataRecord, before []v1alpha1.DataProof, facts []proven, unchecked []string) (string, error) {
	all := len(unchecked)
	for _, f := range facts {
		proof := v1alpha1.DataProof{Name: f.name, After: f.facts}
		if i := slices.IndexFunc(before, func(p v1alpha1.DataProof) bool { return p.Name == f.name }); i >= 0 {
			proof.Before = before[i].Before
		}
		r.Proofs = append(r.Proofs, proof)
		compared, err := differences(proof)
		if err != nil {
			return "", err
		}
		if compared {
			unchecked = lacking(unchecked, []string{namespaceOf(f.name)})
		}
	}
	switch {
	case len(facts) == 0:
		return "contents not checked", nil
	case len(unchecked) == all:
		return "contents read but not compared", nil
	case len(unchecked) > 0:
		return "contents not checked in " + some(unchecked), nil
	}
	return "contents match", nil
}
