package repo

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/source/git"
	"github.com/refloat-dev/refloat/providers/capi/template"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/engine"
)

// clusterPath renders and checks the cluster path of a plan as far as that is possible without a
// management cluster.
func clusterPath(
	ctx context.Context, snapshot *git.Snapshot, plan *v1beta1.RecoveryPlan, drill bool, o gitops.Options,
) (*template.Manifests, error) {
	run := &v1beta1.RecoveryRun{}
	if drill {
		run.Spec.Operation = v1beta1.OperationDrill
	}
	request := engine.RequestFor(plan.Spec, cmp.Or(plan.Namespace, "default"),
		recovery.TargetName(run, plan.Spec.Cluster.Name), "", engine.Access{})
	if len(o.BootstrapSecrets) == 0 || o.Mode == gitops.Lint {
		o.Decrypt = gitops.Closed{} // the keys are in the cluster, and the checks need only names
	}
	rendered, err := engine.RenderCluster(ctx, snapshot, request, o)
	if errors.As(err, new(*render.MissingPathError)) {
		return nil, fmt.Errorf("wrong spec.cluster.path: %w", err)
	}
	if err != nil {
		return nil, err
	}
	for _, src := range rendered.Objects {
		if plan.Namespace == "" && src.Object.GetKind() == "Cluster" && src.Object.GetNamespace() != "" {
			placed := plan.DeepCopy() // the user will apply the plan to this namespace
			placed.Namespace = src.Object.GetNamespace()
			return clusterPath(ctx, snapshot, placed, drill, o)
		}
	}
	m, err := rendered.Parse(request)
	if err != nil || !drill {
		return m, err
	}
	return m, cmp.Or(m.OwnNames(), m.Isolated(""))
}

// cluster returns the Cluster API manifests of the plan; none without a plan.
func (o *planOptions) cluster(
	ctx context.Context, env cli.Env, snapshot *git.Snapshot, options gitops.Options,
) (*engine.ClusterPath, error) {
	if o.plan == nil {
		return &engine.ClusterPath{}, nil
	}
	m, err := clusterPath(ctx, snapshot, o.plan, o.drill, options)
	if err != nil {
		return nil, cli.BadInput(err)
	}
	env.Warn(m.Notes)
	return &engine.ClusterPath{Objects: m.Sources(), Live: m.Live()}, nil
}

// clusterObject is a Cluster API object in the output of plan.
type clusterObject struct {
	Kind   string `json:"kind"`
	Name   string `json:"name"`
	Origin string `json:"origin"`
}

func clusterView(sources []template.Source) (view []clusterObject) {
	for _, src := range sources {
		view = append(view, clusterObject{src.Object.GetKind(), src.Object.GetName(), src.From})
	}
	return view
}

// clusterText lists the Cluster API objects in the order of their creation.
func clusterText(sources []template.Source) string {
	if len(sources) == 0 {
		return ""
	}
	var b strings.Builder
	fmt.Fprintf(&b, "on the management cluster: %s\n", text.Count(len(sources), "object"))
	for _, o := range clusterView(sources) {
		fmt.Fprintf(&b, "  %s %s (%s)\n", o.Kind, o.Name, o.Origin)
	}
	return b.String() + "\n"
}

// lintCluster returns the manifests in the cluster path of a plan, or their errors. Errors that affect
// only drills are warnings.
func lintCluster(
	ctx context.Context, snapshot *git.Snapshot, plan *v1beta1.RecoveryPlan, o gitops.Options,
) (m *template.Manifests, faults []manifests.Problem, warnings []string) {
	if plan == nil {
		return nil, nil, nil
	}
	m, err := clusterPath(ctx, snapshot, plan, false, o)
	if err == nil {
		if _, err := clusterPath(ctx, snapshot, plan, true, o); err != nil {
			return m, nil, append(m.Notes, "a drill would be refused: "+err.Error())
		}
		return m, nil, m.Notes
	}
	if faults = render.Problems(err); len(faults) > 0 {
		return nil, faults, nil
	}
	from := ""
	if input, ok := errors.AsType[*template.InputError](err); ok {
		from = input.From
	} else if name, ok := errors.AsType[*template.NameError](err); ok {
		from = name.From
	}
	at := manifests.ParseOrigin(cmp.Or(from, plan.Spec.Cluster.Path))
	return nil, []manifests.Problem{manifests.ProblemAt("", at, err)}, nil
}
