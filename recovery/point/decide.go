package point

import (
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
)

// ReplacementName returns the name of the cluster that replaces a compromised one. It has the date, because the old
// cluster is kept.
func ReplacementName(cluster v1beta1.ClusterTemplate, now time.Time) string {
	const maxClusterName = 50
	original, suffix := cluster.OriginalName(), now.UTC().Format("-0102-150405")
	return strings.TrimRight(original[:min(len(original), maxClusterName-len(suffix))], "-") + suffix
}

// earliest returns the mark after another report of an attack. One that exists keeps its replacement, and gets the earlier time.
func earliest(existing *v1beta1.Compromise, reported v1beta1.Compromise) *v1beta1.Compromise {
	if existing != nil {
		reported.Replacement = existing.Replacement
		if existing.Since.Before(&reported.Since) {
			reported.Since = existing.Since
		}
	}
	return &reported
}

// KeepsCAKeys reports whether the next cluster gets the CA keys of the cluster that the run
// deletes. After a teardown, the next rebuild creates that cluster.
func KeepsCAKeys(scope recovery.Scope) bool {
	if scope.Operation != v1beta1.OperationRebuild && scope.Operation != v1beta1.OperationTeardown {
		return false
	}
	return scope.Spec.Cluster.CA == v1beta1.CAKeep && !scope.AfterAttack()
}

// otherAuthority returns a message if the kubeconfig of a new cluster has another CA than the kept one; empty if
// not, or if that is unknown.
func otherAuthority(cluster string, kept capi.CAKeys, certificate []byte) string {
	want, got := kept.Fingerprint(), capi.Fingerprint(certificate)
	if want == "" || got == "" || got == want {
		return ""
	}
	return fmt.Sprintf("Cluster %s has cluster CA %s instead of the saved one (%s), because its provider creates its own keys; "+
		"update the clients of the old cluster",
		cluster, got, want)
}

func lacks(saved []corev1.Secret, name v1beta1.KeptSecret) bool {
	return len(Pick([]v1beta1.KeptSecret{name}, saved)) == 0
}

// mustHave returns the names that a record lists from now on: those with a copy, and those whose copy was lost.
func mustHave(names, listed []v1beta1.KeptSecret, saved []corev1.Secret) []v1beta1.KeptSecret {
	return slices.DeleteFunc(slices.Clone(names), func(name v1beta1.KeptSecret) bool {
		return lacks(saved, name) && !slices.Contains(listed, name)
	})
}

// missingNote says which kept Secrets the new cluster of a run does not get; empty if it gets all.
func missingNote(run *v1beta1.RecoveryRun, saved []corev1.Secret) string {
	var missing []string
	for _, name := range run.Status.Pinned.Plan.KeptSecrets {
		if lacks(saved, name) {
			missing = append(missing, name.Namespace+"/"+name.Name)
		}
	}
	switch {
	case len(missing) == 0:
		return ""
	case run.IsDrill():
		return "; a drill gets no kept Secrets"
	}
	return "; no copy was found of " + recovery.Some(missing)
}
