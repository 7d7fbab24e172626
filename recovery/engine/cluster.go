package engine

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/source/git"
	"github.com/refloat-dev/refloat/providers/capi/template"
)

// ClusterPath has the rendered Cluster API manifests of a plan.
type ClusterPath struct {
	// Objects are for the cluster of the request. For a drill, Live are those of the plan's cluster.
	Objects, Live      []template.Source
	digest, liveDigest string
}

// RenderCluster renders the cluster path. For a drill, it uses the plan's variables and patches for drills.
func RenderCluster(ctx context.Context, snapshot *git.Snapshot, request RenderRequest, o gitops.Options) (*ClusterPath, error) {
	o.Unescape = len(request.Variables) > 0 // the path is a template, not the output of one
	live, digest, err := renderDirectory(ctx, snapshot, request.ClusterPath, request.variables(request.originalName()), o)
	if err != nil {
		return nil, err
	}
	out := &ClusterPath{Objects: live, digest: digest, liveDigest: digest}
	if !request.renames() {
		return out, nil
	}
	variables := request.variables(request.ClusterName, request.ForDrill.Variables)
	if out.Objects, out.digest, err = renderDirectory(ctx, snapshot, request.ClusterPath, variables, o); err != nil {
		return nil, err
	}
	if out.Live, err = withRenamed(ctx, snapshot, request, o, live); err != nil {
		return nil, err
	}
	for i, p := range request.ForDrill.Patches {
		if err := request.patch(p, variables).Apply(out.Objects); err != nil {
			return nil, &template.InputError{From: request.ClusterPath, Problem: fmt.Sprintf("spec.drill.patches[%d] of the plan %v", i, err)}
		}
	}
	return out, nil
}

// withRenamed adds the objects of a live cluster that does not have the name in Git, because a drill must share
// nothing with either.
func withRenamed(
	ctx context.Context, snapshot *git.Snapshot, request RenderRequest, o gitops.Options, original []template.Source,
) ([]template.Source, error) {
	if request.PlannedName == request.ClusterName || request.PlannedName == request.originalName() {
		return original, nil
	}
	request.ClusterName = request.PlannedName
	path, err := RenderCluster(ctx, snapshot, request, o)
	if err != nil {
		return nil, err
	}
	renamed, err := path.Parse(request)
	if err != nil {
		return nil, err
	}
	return slices.Concat(original, renamed.Sources()), nil
}

// Parse checks the objects. Those of a drill may use the plan's name or ${CLUSTER_NAME}, and are
// renamed, so that no object has the name of a live one.
func (c *ClusterPath) Parse(request RenderRequest) (*template.Manifests, error) {
	m, err := template.Parse(c.Objects, request.ClusterName, request.Namespace)
	if !request.renames() {
		return m, err
	}
	if _, misnamed := errors.AsType[*template.NameError](err); misnamed {
		m, err = template.Parse(c.Objects, request.originalName(), request.Namespace)
	}
	if err != nil {
		return nil, err
	}
	return m.Rename(request.ClusterName, c.Live...), nil
}

// originalName returns the name that the manifests are written for.
func (r RenderRequest) originalName() string {
	return cmp.Or(r.NameInGit, r.PlannedName, r.ClusterName)
}

func (r RenderRequest) renames() bool { return r.originalName() != r.ClusterName }

// variables returns the variables for a cluster. Values can use ${CLUSTER_NAME} and ${NAMESPACE}.
func (r RenderRequest) variables(cluster string, more ...map[string]string) map[string]string {
	builtIn := map[string]string{"CLUSTER_NAME": cluster, "NAMESPACE": r.Namespace}
	all := map[string]string{}
	for _, values := range append([]map[string]string{r.Variables}, more...) {
		for name, value := range values {
			all[name] = render.Substitute(value, builtIn).(string)
		}
	}
	maps.Copy(all, builtIn)
	return all
}

func (r RenderRequest) patch(p v1beta1.DrillPatch, variables map[string]string) template.Patch {
	return template.Patch{
		From: p.From, To: render.Substitute(p.To, variables).(string), Text: render.Substitute(p.Patch, variables).(string),
		Selects: func(u *unstructured.Unstructured) bool {
			id := manifests.Object{Unstructured: u}.ID()
			id.Name = strings.ReplaceAll(id.Name, r.ClusterName, r.originalName())
			return p.Target == nil || manifests.Pattern(*p.Target).Matches(id)
		},
	}
}

// renderDirectory renders objects for the management cluster, and returns their digest.
func renderDirectory(
	ctx context.Context, snapshot *git.Snapshot, path string, variables map[string]string, o gitops.Options,
) ([]template.Source, string, error) {
	o.Variables, o.DefaultNamespace, o.PathNamespaces = variables, variables["NAMESPACE"], nil
	o.Sources.Pins = nil // they are those of the workloads
	result, err := gitops.RenderDirectory(ctx, snapshot, path, variables["CLUSTER_NAME"], o)
	if err != nil {
		return nil, "", err
	}
	var out []template.Source
	for _, each := range result.Objects {
		out = append(out, template.Source{Object: each.Unstructured, From: each.Origin.String()})
	}
	return out, result.Digest, template.UnsetVariables(out, variables)
}
