package lint

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/pod-security-admission/api"
	"k8s.io/pod-security-admission/policy"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds/openshift"
)

const enforceLabel = "pod-security.kubernetes.io/enforce"

// podSecurity reports workloads whose pods violate the Pod Security level of their namespace.
func podSecurity(c *checker) {
	evaluator, err := policy.NewEvaluator(policy.DefaultChecks(), nil)
	if err != nil {
		return // the default checks of the library are valid
	}
	for _, ns := range c.OfKind(index.Namespace) {
		level, err := api.ParseLevel(ns.Labels[enforceLabel])
		if err != nil || level == api.LevelPrivileged {
			continue
		}
		version := api.LatestVersion()
		if v, err := api.ParseVersion(ns.Labels[enforceLabel+"-version"]); err == nil {
			version = v
		}
		for _, w := range c.inNamespace[ns.ID.Name] {
			if w.Is(openshift.DeploymentConfig) || openshift.Declared(c.known) {
				continue // OpenShift completes the security context first
			}
			if detail := refusal(evaluator, w, api.LevelVersion{Level: level, Version: version}); detail != "" {
				c.report(w.Item, finding{rule: "pod-security-refuses", subject: string(level), caveat: mayChangePods(c, w),
					message: fmt.Sprintf("pods of %s are refused by level %s of %s (%s): %s", w.ID, level, ns.ID, ns.Origin, detail)})
			}
		}
	}
}

// refusal returns why a level rejects the pods of a workload. It is empty if the level allows
// them or the pods are invalid.
func refusal(evaluator policy.Evaluator, w *workload, level api.LevelVersion) (detail string) {
	defer func() {
		if recover() != nil { // the checks can panic for pods that an API server has not validated
			detail = ""
		}
	}()
	var spec corev1.PodSpec
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(w.Pod, &spec); err != nil {
		return ""
	}
	meta := metav1.ObjectMeta{Labels: w.PodLabels, Annotations: nested.StringMap(w.Template, "metadata", "annotations")}
	result := policy.AggregateCheckResults(evaluator.EvaluatePod(level, &meta, &spec))
	if result.Allowed {
		return ""
	}
	return result.ForbiddenDetail()
}

// restricts reports whether a NetworkPolicy applies to a direction. It uses the defaults of the
// API server.
func restricts(it *item, direction string) bool {
	types := nested.Strings(it.Spec, "policyTypes")
	if len(types) == 0 {
		return direction == "Ingress" || nested.Field(it.Spec, "egress") != nil
	}
	return contains(types, direction)
}

// networkPolicies reports policies that block DNS or calls from the API server.
func networkPolicies(c *checker) {
	for _, it := range c.OfKind(index.NetworkPolicy) {
		if len(nested.Map(it.Spec, "podSelector")) > 0 || !restricts(it, "Egress") || len(nested.Maps(it.Spec, "egress")) > 0 {
			continue
		}
		var cut []string
		for _, w := range c.inNamespace[it.ID.Namespace] {
			if !opens(c, w, "egress", func(r map[string]any) bool { return allowsPort(r, "53", "dns", "dns-tcp") }) {
				cut = append(cut, w.ID.String())
			}
		}
		if len(cut) > 0 {
			c.report(it, finding{
				rule:    "egress-blocks-dns",
				message: fmt.Sprintf("%s denies all egress, and no other policy allows %s to use DNS", it.ID, some(cut)),
			})
		}
	}
	blockedBackends(c)
}

// opens reports whether a policy that selects the workload's pods has a rule that allows
// something.
func opens(c *checker, w *workload, direction string, allows func(map[string]any) bool) bool {
	return slices.ContainsFunc(policiesOf(c, w), func(it *item) bool { return slices.ContainsFunc(nested.Maps(it.Spec, direction), allows) })
}

// policiesOf returns the NetworkPolicies that select the workload's pods.
func policiesOf(c *checker, w *workload) []*item {
	return where(c.allIn(w.ID.Namespace, index.NetworkPolicy), func(it *item) bool {
		selector, ok := manifests.ParseSelector(nested.Map(it.Spec, "podSelector"))
		return ok && selector.Matches(w.PodLabels)
	})
}

// allowsPort reports whether a rule allows one of the ports. A rule without ports allows all.
func allowsPort(r map[string]any, ports ...string) bool {
	listed := nested.Maps(r, "ports")
	allows := func(p map[string]any) bool {
		return p["port"] == nil || contains(ports, fmt.Sprint(p["port"])) || p["endPort"] != nil
	}
	return len(listed) == 0 || slices.ContainsFunc(listed, allows)
}

// blockedBackends reports webhooks and APIServices whose pods the API server cannot reach. The
// API server is not a pod, so a rule must have no peers or contain IP addresses.
func blockedBackends(c *checker) {
	for _, it := range c.OfKind(index.MutatingWebhooks, index.ValidatingWebhooks, index.APIService) {
		for _, ref := range it.Services() {
			blockedBackend(c, it, ref)
		}
	}
}

func blockedBackend(c *checker, it *item, ref map[string]any) {
	b, _ := backendOf(c, ref)
	for _, w := range b.workloads {
		if !restricted(c, w) || opens(c, w, "ingress", openToAll) {
			continue
		}
		c.report(it, finding{rule: "ingress-blocks-webhook", subject: w.ID.String(),
			message: fmt.Sprintf("%s is answered by %s, and a NetworkPolicy blocks the API server from it", it.ID, w.ID)})
	}
}

// restricted reports whether a policy limits incoming connections to the workload.
func restricted(c *checker, w *workload) bool {
	return slices.ContainsFunc(policiesOf(c, w), func(it *item) bool { return restricts(it, "Ingress") })
}

func openToAll(r map[string]any) bool {
	peers := nested.Maps(r, "from")
	return len(peers) == 0 || slices.ContainsFunc(peers, func(p map[string]any) bool { return p["ipBlock"] != nil })
}
