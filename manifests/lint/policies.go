package lint

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/pod-security-admission/api"
	"k8s.io/pod-security-admission/policy"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds/openshift"
)

const enforceLabel = "pod-security.kubernetes.io/enforce"

// podSecurity reports workloads whose pods violate the Pod Security level of their namespace.
func (c *checker) podSecurity() {
	evaluator, err := policy.NewEvaluator(policy.DefaultChecks(), nil)
	if err != nil {
		return // the default checks of the library are valid
	}
	for _, ns := range c.byKind[namespaceKind] {
		level, err := api.ParseLevel(ns.labels[enforceLabel])
		if ns.labels[enforceLabel] == "" || err != nil || level == api.LevelPrivileged {
			continue
		}
		version := api.LatestVersion()
		if v, err := api.ParseVersion(ns.labels[enforceLabel+"-version"]); err == nil {
			version = v
		}
		for _, w := range c.inNamespace[ns.id.Name] {
			if w.is(openshift.DeploymentConfig) || openshift.Declared(c.known) {
				continue // OpenShift completes the security context first
			}
			if detail := refusal(evaluator, w, api.LevelVersion{Level: level, Version: version}); detail != "" {
				c.report(w.item, finding{rule: "pod-security-refuses", subject: string(level),
					message: fmt.Sprintf("pods of %s are refused by level %s of %s (%s): %s", w.id, level, ns.id, ns.Origin, detail)})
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
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(w.pod, &spec); err != nil {
		return ""
	}
	meta := metav1.ObjectMeta{Labels: w.podLabel, Annotations: nested.StringMap(w.template, "metadata", "annotations")}
	result := policy.AggregateCheckResults(evaluator.EvaluatePod(level, &meta, &spec))
	if result.Allowed {
		return ""
	}
	return result.ForbiddenDetail()
}

// restricts reports whether a NetworkPolicy applies to a direction. It uses the defaults of the
// API server.
func restricts(it *item, direction string) bool {
	types := nested.Strings(it.spec, "policyTypes")
	if len(types) == 0 {
		return direction == "Ingress" || nested.Field(it.spec, "egress") != nil
	}
	return contains(types, direction)
}

// networkPolicies reports policies that block DNS or calls from the API server.
func (c *checker) networkPolicies() {
	for _, it := range c.byKind[networkPolicyKind] {
		if len(nested.Map(it.spec, "podSelector")) > 0 || !restricts(it, "Egress") || len(nested.Maps(it.spec, "egress")) > 0 {
			continue
		}
		var cut []string
		for _, w := range c.inNamespace[it.id.Namespace] {
			if !c.opens(w, "egress", func(r map[string]any) bool { return allowsPort(r, "53", "dns", "dns-tcp") }) {
				cut = append(cut, w.id.String())
			}
		}
		if len(cut) > 0 {
			c.report(it, finding{
				rule:    "egress-blocks-dns",
				message: fmt.Sprintf("%s denies all egress, and no other policy allows %s to use DNS", it.id, some(cut)),
			})
		}
	}
	c.blockedBackends()
}

// opens reports whether a policy that selects the workload's pods has a rule that allows
// something.
func (c *checker) opens(w *workload, direction string, allows func(map[string]any) bool) bool {
	for _, it := range c.byKind[networkPolicyKind] {
		if it.id.Namespace != w.id.Namespace {
			continue
		}
		selector, ok := manifests.ParseSelector(nested.Map(it.spec, "podSelector"))
		if !ok || !selector.Matches(labels.Set(w.podLabel)) {
			continue
		}
		if slices.ContainsFunc(nested.Maps(it.spec, direction), allows) {
			return true
		}
	}
	return false
}

// allowsPort reports whether a rule allows one of the ports. A rule without ports allows all.
func allowsPort(r map[string]any, ports ...string) bool {
	listed := nested.Maps(r, "ports")
	if len(listed) == 0 {
		return true
	}
	for _, p := range listed {
		if p["port"] == nil || contains(ports, fmt.Sprint(p["port"])) || p["endPort"] != nil {
			return true
		}
	}
	return false
}

// blockedBackends reports webhooks and APIServices whose pods the API server cannot reach. The
// API server is not a pod, so a rule must have no peers or contain IP addresses.
func (c *checker) blockedBackends() {
	for _, gk := range webhookKinds {
		for _, it := range c.byKind[gk] {
			for _, w := range nested.Maps(it.raw, "webhooks") {
				c.blockedBackend(it, nested.Map(w, "clientConfig", "service"))
			}
		}
	}
	for _, it := range c.byKind[apiServiceKind] {
		c.blockedBackend(it, nested.Map(it.spec, "service"))
	}
}

func (c *checker) blockedBackend(it *item, ref map[string]any) {
	b, _ := c.backendOf(ref)
	for _, w := range b.workloads {
		if !c.restricted(w) || c.opens(w, "ingress", openToAll) {
			continue
		}
		c.report(it, finding{rule: "ingress-blocks-webhook", subject: w.id.String(),
			message: fmt.Sprintf("%s is answered by %s, and a NetworkPolicy blocks the API server from it", it.id, w.id)})
	}
}

// restricted reports whether a policy limits incoming connections to the workload.
func (c *checker) restricted(w *workload) bool {
	for _, it := range c.byKind[networkPolicyKind] {
		selector, ok := manifests.ParseSelector(nested.Map(it.spec, "podSelector"))
		if it.id.Namespace == w.id.Namespace && ok && restricts(it, "Ingress") && selector.Matches(labels.Set(w.podLabel)) {
			return true
		}
	}
	return false
}

func openToAll(r map[string]any) bool {
	peers := nested.Maps(r, "from")
	return len(peers) == 0 || slices.ContainsFunc(peers, func(p map[string]any) bool { return p["ipBlock"] != nil })
}
