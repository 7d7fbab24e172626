package preflight

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/manifests/decay/removals"
	"github.com/refloat-dev/refloat/manifests/lint"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery/recoverability"
)

// upgradeChecks give only warnings, so a run does not need them. Removals that stop a new cluster are
// errors of lint.
var upgradeChecks = []step{{checkEach, recoverability.CheckVersion, (*evaluation).upgraded}}

// upgraded compares the version that the cluster runs with the one that a rebuild would get.
func (e *evaluation) upgraded(ctx context.Context) error {
	if e.manifests == nil || e.cutOff {
		return nil
	}
	clusters, err := e.ClustersOf(ctx, e.run, e.manifests.Cluster.Name)
	if err != nil {
		return err
	}
	running, err := clusters.RunningVersion(ctx, e.manifests.Cluster)
	messages := versionChanges(running, capi.KubernetesVersion(e.manifests.Rendered.Cluster), e.findings)
	if err != nil {
		messages = []string{"the version of the running cluster is unknown: " + err.Error()}
	}
	for _, message := range messages {
		e.facts.Faults = append(e.facts.Faults, recoverability.Fault{Check: recoverability.CheckVersion, Message: message, Warning: true})
	}
	return nil
}

// maxRemovals limits the removals that one message names.
const maxRemovals = 6

// versionChanges describes what changes from one version to another. It returns nothing if they have
// the same minor version, or if one is unknown.
func versionChanges(running, wanted string, findings []lint.Finding) []string {
	from, to := capi.MinorOf(running), capi.MinorOf(wanted)
	if from == 0 || to == 0 || from == to {
		return nil
	}
	message := fmt.Sprintf("the cluster runs Kubernetes %s, and a rebuild would get %s", running, wanted)
	if to < from {
		return []string{message + ", which is older; update the version in the cluster's manifests"}
	}
	var removed, defaults []string
	for _, f := range findings {
		if r := f.Removal; r != nil && from < r.In && r.In <= to {
			removed = append(removed, fmt.Sprintf("%s (1.%d) in %s", r.What, r.In, f.Object))
		}
	}
	if more := len(removed) - maxRemovals; more > 0 {
		removed = append(slices.Clip(removed[:maxRemovals]), fmt.Sprintf("%d more, see refloat lint", more))
	}
	if len(removed) > 0 {
		message += ", which no longer supports: " + strings.Join(removed, "; ")
	}
	for _, r := range removals.All(removals.Default) {
		if from < r.In && r.In <= to {
			defaults = append(defaults, fmt.Sprintf("%s (1.%d)", r.Name, r.In))
		}
	}
	if len(defaults) == 0 {
		return []string{message}
	}
	return []string{message, fmt.Sprintf("check these changes since Kubernetes 1.%d: %s; see refloat lint --from-kubernetes-version %s", from, strings.Join(defaults, "; "), running)}
}
