package main

import (
	"fmt"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/manifests/drill"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/steps"
)

// drilled applies the changes of a drill to the manifests, with --drill. If the plan has spec.data, it also says what
// is kept.
func (o *planOptions) drilled(
	t terminal, state *gitops.Result, cluster *engine.ClusterPath, options gitops.Options,
) (changes []drill.Change, err error) {
	request := engine.RenderRequest{BootstrapSecrets: options.BootstrapSecrets}
	if o.drill && o.profile.Profile != v1alpha1.ProfileNone {
		if request.Drill, err = steps.DrillOptions(o.profile); err != nil {
			return nil, badInput(err)
		}
	}
	if o.plan != nil && (!o.drill || request.Drill != nil) {
		asked := engine.RequestFor(o.plan.Spec, "", "", "", engine.Access{})
		request.Data, request.DrillSecrets = asked.Data, asked.DrillSecrets
		request.NameInGit, request.PlannedName = asked.NameInGit, o.plan.Spec.Cluster.Name
	}
	plan, changes, err := engine.WithData(state, request, cluster)
	switch {
	case err != nil && o.drill:
		return nil, badInput(fmt.Errorf("cannot drill this: %w", err))
	case err != nil:
		return nil, badInput(err)
	case plan != nil:
		kept, _ := plan.Describe()
		for _, line := range kept {
			say(t.Err, "data: %s", state.Private.Scrub(line))
		}
	}
	return changes, nil
}

// showDrill prints the changes of a drill.
func (o *planOptions) showDrill(t terminal, changes []drill.Change) error {
	if !o.drill {
		return nil
	}
	if o.profile.Profile == v1alpha1.ProfileNone {
		_, err := fmt.Fprintf(t.Out, "a drill changes nothing, because spec.drill.profile is None\n\n")
		return err
	}
	if _, err := fmt.Fprintf(t.Out, "a drill makes %d changes\n", len(changes)); err != nil {
		return err
	}
	for _, c := range changes {
		if _, err := fmt.Fprintf(t.Out, "  %s\n", c); err != nil {
			return err
		}
	}
	_, err := fmt.Fprintln(t.Out)
	return err
}

// addedBy returns a text with the number of objects that a drill adds to those of the repository.
func addedBy(changes []drill.Change) string {
	added := 0
	for _, c := range changes {
		if c.Origin == "" {
			added++
		}
	}
	switch added {
	case 0:
		return ""
	case 1:
		return ", and 1 object that the drill adds"
	}
	return fmt.Sprintf(", and %d objects that the drill adds", added)
}
