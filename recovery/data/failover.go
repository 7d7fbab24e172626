package data

import (
	"fmt"
	"slices"

	"k8s.io/utils/ptr"

	"github.com/refloat-dev/refloat/manifests"
)

// SharedArchives names the databases that a restore makes write to the archive that they were restored from.
func (p *Plan) SharedArchives() (names []string) {
	for _, s := range p.sources {
		if s.tool.Database && !s.standby {
			names = append(names, s.String())
		}
	}
	return names
}

// AfterPromotion returns the objects with a rule for the fields that a promotion changes in each standby database.
func (p *Plan) AfterPromotion(objects []manifests.Object) []manifests.Object {
	objects = slices.Clone(objects)
	for i, o := range objects {
		if s := p.source(o.ID().String()); s != nil && s.standby {
			rules := ptr.Deref(o.Rules, manifests.Rules{})
			promoted := manifests.IgnoredFields{From: "the promotion in the failover", Pointers: s.tool.Promoted}
			rules.Ignore = append(slices.Clip(rules.Ignore), promoted)
			objects[i].Rules = &rules
		}
	}
	return objects
}

// UndonePromotions returns a sentence for each standby database that Argo CD would make a standby again right
// after its promotion. Flux is kept from that with an annotation.
func (p *Plan) UndonePromotions() (sentences []string) {
	for _, s := range p.sources {
		if !s.standby || s.Rules == nil || !s.Rules.SelfHealed || len(s.tool.Promoted) == 0 {
			continue
		}
		field := s.tool.Promoted[0]
		if !slices.ContainsFunc(s.Rules.Ignore, func(f manifests.IgnoredFields) bool { return slices.Contains(f.Pointers, field) }) {
			sentences = append(sentences, fmt.Sprintf(
				"%s would undo the promotion of %s (%s); turn its selfHeal off, or add %s to its ignoreDifferences",
				s.Origin.Unit, s, s.Origin, field))
		}
	}
	return sentences
}
