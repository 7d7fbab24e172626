package repo

import (
	"fmt"
	"strings"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests/drill"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/recovery/engine"
)

// drilled applies the changes of a drill to the manifests, with --drill. If the plan has spec.data, it also says what
// is kept.
func (o *planOptions) drilled(
	env cli.Env, state *gitops.Result, cluster *engine.ClusterPath, options gitops.Options,
) (changes []drill.Change, err error) {
	request := engine.RenderRequest{BootstrapSecrets: options.BootstrapSecrets}
	if o.drill && o.spec.Drill.Profile != v1beta1.ProfileNone {
		if request.Drill, err = engine.DrillOptions(o.spec.Drill); err != nil {
			return nil, cli.BadInput(err)
		}
	}
	if o.plan != nil && (!o.drill || request.Drill != nil) {
		asked := o.asked()
		request.Data, request.DrillSecrets = asked.Data, asked.DrillSecrets
		request.NameInGit, request.PlannedName = asked.NameInGit, asked.PlannedName
	}
	plan, changes, err := engine.WithData(state, request, cluster)
	switch {
	case err != nil && o.drill:
		return nil, cli.BadInput(fmt.Errorf("cannot drill this: %w", err))
	case err != nil:
		return nil, cli.BadInput(err)
	case plan != nil:
		kept, _ := plan.Describe()
		for _, line := range kept {
			env.Say("data: %s", state.Private.Scrub(line))
		}
	}
	return changes, nil
}

// drillText lists the changes of a drill.
func (o *planOptions) drillText(changes []drill.Change) string {
	if !o.drill {
		return ""
	}
	if o.spec.Drill.Profile == v1beta1.ProfileNone {
		return "a drill changes nothing, because spec.drill.profile is None\n\n"
	}
	var b strings.Builder
	cli.Line(&b, "a drill makes %d changes", len(changes))
	for _, c := range changes {
		cli.Line(&b, "  %s", c)
	}
	return b.String() + "\n"
}

// addedBy returns a text with the number of objects that a drill adds to those of the repository.
func addedBy(changes []drill.Change) string {
	added := 0
	for _, c := range changes {
		if c.Origin == "" {
			added++
		}
	}
	if added == 0 {
		return ""
	}
	return ", and " + text.Count(added, "object") + " that the drill adds"
}
