package engine

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	"github.com/refloat-dev/refloat/api/v1beta1"
	words "github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/drill"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/providers/capi/template"
	"github.com/refloat-dev/refloat/recovery"
)

// Drilled applies the drill profile of the request to the workload manifests before they are
// ordered, and to the add-ons in the cluster path. The run freezes the result: it is what is applied, verified and counted.
func Drilled(state *gitops.Result, request RenderRequest, cluster *ClusterPath) ([]drill.Change, error) {
	if request.Drill == nil {
		return nil, nil
	}
	o := *request.Drill
	network := template.NetworkOf(cluster.Objects)
	o.Networks = network.CIDRs
	if network.APIPort != 0 {
		o.APIPorts = []int32{network.APIPort}
	}
	o.OlderThan130 = template.OlderThan(template.KubernetesVersion(cluster.Objects), "1.30.0")
	o.BootstrapSecrets = map[manifests.ID][]string{}
	for _, s := range request.BootstrapSecrets {
		for key := range s.Data {
			id := manifests.ID{Kind: s.Kind, Namespace: s.Namespace, Name: s.Name}
			o.BootstrapSecrets[id] = append(o.BootstrapSecrets[id], key)
		}
	}
	result, err := newCopy(cluster, request.originalName(), o).drill(state)
	return take(state, result, err)
}

// suspend applies the suspension of a request to the manifests, and reports whether that changed an object.
func suspend(state *gitops.Result, request RenderRequest) (changed bool, err error) {
	if request.Suspension == nil {
		return false, nil
	}
	result, err := drill.SuspendGitOps(state.Objects, state.Units, request.Suspension.AfterAttack)
	if err == nil && len(result.Changes) == 0 { // the digest stays that of a run without a suspension
		state.Warnings = append(state.Warnings, manifests.Warnings(result.Warnings...)...)
		return false, nil
	}
	_, err = take(state, result, err)
	return err == nil, err
}

// take puts the result of package drill into the manifests.
func take(state *gitops.Result, result *drill.Result, err error) ([]drill.Change, error) {
	if refused, ok := errors.AsType[manifests.Problems](err); ok {
		const most = 5
		var lines []string
		for _, p := range refused {
			lines = append(lines, p.Error())
		}
		return nil, recovery.Faultf(v1beta1.ReasonDrillRefused, "%s", strings.Join(words.First(lines, most), "; "))
	}
	if err != nil {
		return nil, err
	}
	if state.Digest, err = drillDigest(state.Digest, result.Changes); err != nil {
		return nil, err
	}
	state.Objects, state.Units = result.Objects, result.Units
	state.Warnings = append(state.Warnings, manifests.Warnings(result.Warnings...)...)
	return result.Changes, nil
}

// drillDigest covers the workload manifests and the changes of the drill profile.
func drillDigest(state string, changes []drill.Change) (string, error) {
	text, err := json.Marshal([]any{state, drill.Version, changes})
	if err != nil {
		return "", fmt.Errorf("digest of the drill profile: %w", err)
	}
	return words.Digest(text), nil
}
