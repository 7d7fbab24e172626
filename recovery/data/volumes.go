package data

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/kinds/workload"
	"github.com/refloat-dev/refloat/manifests/loss"
)

var (
	claimKind       = schema.GroupVersionKind{Version: "v1", Kind: "PersistentVolumeClaim"}
	podKind         = schema.GroupVersionKind{Version: "v1", Kind: "Pod"}
	namespaceKind   = schema.GroupVersionKind{Version: "v1", Kind: "Namespace"}
	configMapKind   = schema.GroupVersionKind{Version: "v1", Kind: "ConfigMap"}
	accountKind     = schema.GroupVersionKind{Version: "v1", Kind: "ServiceAccount"}
	deploymentKind  = schema.GroupVersionKind{Group: "apps", Version: "v1", Kind: "Deployment"}
	statefulSetKind = schema.GroupVersionKind{Group: "apps", Version: "v1", Kind: "StatefulSet"}
	cronJobKind     = schema.GroupVersionKind{Group: "batch", Version: "v1", Kind: "CronJob"}
	jobKind         = schema.GroupVersionKind{Group: "batch", Version: "v1", Kind: "Job"}
)

// maxReplicas limits the claims that are derived from one manifest.
const maxReplicas = 1024

// volume is a claim, live or in the repository.
type volume struct {
	claim *unstructured.Unstructured
	// users are the pods and workloads that mount it.
	users []*unstructured.Unstructured
	// source protects it; nil if none does.
	source *source
}

// key returns NAMESPACE/NAME, which identifies a volume or a database in a backup.
func key(u *unstructured.Unstructured) string { return u.GetNamespace() + "/" + u.GetName() }

func namespaceOf(key string) string {
	namespace, _, _ := strings.Cut(key, "/")
	return namespace
}

func inNamespace(namespace string) func(key string) bool {
	return func(key string) bool { return namespaceOf(key) == namespace }
}

func namespacesOf(keys []string) (all []string) {
	for _, k := range keys {
		all = append(all, namespaceOf(k))
	}
	return text.Distinct(all)
}

// volumesOf returns the claims among objects, and those that manifests of StatefulSets cause. It leaves out
// disposable ones.
func volumesOf(objects []*unstructured.Unstructured) (all []*volume) {
	claims, byNamespace, disposable := map[string]*unstructured.Unstructured{}, map[string][]*unstructured.Unstructured{}, map[string]bool{}
	for _, u := range objects {
		switch u.GroupVersionKind() {
		case namespaceKind:
			disposable[u.GetName()] = isDisposable(u)
		case claimKind:
			claims[key(u)] = u
		default:
			byNamespace[u.GetNamespace()] = append(byNamespace[u.GetNamespace()], u)
		}
		for _, claim := range templatedClaims(u) {
			if claims[key(claim)] == nil {
				claims[key(claim)] = claim
			}
		}
	}
	for _, k := range slices.Sorted(maps.Keys(claims)) {
		if claim := claims[k]; !disposable[claim.GetNamespace()] && !isDisposable(claim) {
			users := slices.DeleteFunc(slices.Clone(byNamespace[claim.GetNamespace()]), func(u *unstructured.Unstructured) bool {
				return !mounts(u, claim.GetName())
			})
			all = append(all, &volume{claim: claim, users: users})
		}
	}
	return all
}

// givenUp returns the claims that are declared disposable by name, as if a backup had them.
func (p *Plan) givenUp() []Backup {
	var b Backup
	for _, u := range p.objects {
		if u.GroupVersionKind() == claimKind && isDisposable(u) {
			b.Volumes = append(b.Volumes, key(u))
		}
	}
	return []Backup{b}
}

func isDisposable(u *unstructured.Unstructured) bool {
	return strings.TrimSpace(u.GetAnnotations()[loss.AnnotationDisposable]) != ""
}

// templatedClaims returns the claims that the manifest of a StatefulSet causes. One without replicas
// still has its first claim. A live one has its claims already.
func templatedClaims(set *unstructured.Unstructured) (claims []*unstructured.Unstructured) {
	if set.GroupVersionKind() != statefulSetKind || set.GetUID() != "" {
		return nil
	}
	for _, template := range nested.Maps(set.Object, "spec", "volumeClaimTemplates") {
		for n := range min(max(nested.Int(set.Object, 1, "spec", "replicas"), 1), maxReplicas) {
			claim := (&unstructured.Unstructured{Object: template}).DeepCopy()
			claim.SetGroupVersionKind(claimKind)
			claim.SetNamespace(set.GetNamespace())
			claim.SetName(fmt.Sprintf("%s-%s-%d", claim.GetName(), set.GetName(), nested.Int(set.Object, 0, "spec", "ordinals", "start")+n))
			labels := map[string]string{}
			maps.Copy(labels, claim.GetLabels())
			maps.Copy(labels, nested.StringMap(set.Object, "spec", "selector", "matchLabels"))
			claim.SetLabels(labels)
			claims = append(claims, claim)
		}
	}
	return claims
}

var ordinal = regexp.MustCompile(`-\d+$`)

func fromTemplate(set *unstructured.Unstructured, claim string) bool {
	return slices.ContainsFunc(kinds.Path("spec.volumeClaimTemplates.metadata.name").Strings(set.Object), func(name string) bool {
		return ordinal.ReplaceAllString(claim, "-") == name+"-"+set.GetName()+"-"
	})
}

func mounts(u *unstructured.Unstructured, claim string) bool {
	return fromTemplate(u, claim) || slices.ContainsFunc(workload.Templates(u), func(template map[string]any) bool {
		return slices.Contains(kinds.Path("spec.volumes.persistentVolumeClaim.claimName").Strings(template), claim)
	})
}

// assign gives each volume the first source that protects it.
func assign(volumes []*volume, sources []*source, variablesOf func(*source) map[string]any) error {
	for _, s := range sources {
		variables := variablesOf(s)
		for _, v := range volumes {
			var protects bool
			variables["claim"] = v.claim.Object
			if v.source != nil || v.claim.Object["spec"] == nil {
				continue
			}
			if err := s.tool.Protects.Into(&protects, variables); err != nil {
				return s.unreadable(err)
			}
			if protects {
				v.source = s
			}
		}
	}
	return nil
}

// variable returns the volume as expressions see it. pod is the spec of a workload that uses it. The volumes of
// one pod have the same group, because they have to be restored in the same zone.
func (v *volume) variable() map[string]any {
	pod, group := map[string]any{}, key(v.claim)
	for _, u := range slices.Backward(v.users) {
		if !isProof(u) && u.GroupVersionKind() != podKind && len(workload.Templates(u)) > 0 {
			pod, group = nested.Map(workload.Templates(u)[0], "spec"), manifests.IDOf(u).String()
			if fromTemplate(u, v.claim.GetName()) {
				group += ordinal.FindString(v.claim.GetName())
			}
		}
	}
	return map[string]any{
		"id":     key(v.claim),
		"claim":  v.claim.Object,
		"pod":    pod,
		"reader": reader(pod),
		"group":  fmt.Sprintf("%.8x", sha256.Sum256([]byte(group))),
	}
}

// volume returns the protected volume of the repository with a key; nil if there is none. A StatefulSet has one for
// any ordinal, because an autoscaler can add replicas.
func (p *Plan) volume(k string) *volume {
	var replica *volume
	for _, v := range p.volumes {
		if key(v.claim) == k {
			return v
		}
		if v.templated() && ordinal.ReplaceAllString(key(v.claim), "-") == ordinal.ReplaceAllString(k, "-") {
			replica = &volume{claim: v.claim.DeepCopy(), users: v.users, source: v.source}
			replica.claim.SetName(strings.TrimPrefix(k, namespaceOf(k)+"/"))
		}
	}
	return replica
}

// templated reports whether a StatefulSet creates the claim.
func (v *volume) templated() bool {
	return slices.ContainsFunc(v.users, func(u *unstructured.Unstructured) bool { return fromTemplate(u, v.claim.GetName()) })
}

// dormant reports whether the StatefulSet of the claim has no replicas, so that no scheduled backup has it.
func (v *volume) dormant() bool {
	return slices.ContainsFunc(v.users, func(u *unstructured.Unstructured) bool {
		return fromTemplate(u, v.claim.GetName()) && nested.Int(u.Object, 1, "spec", "replicas") == 0
	})
}

// reader returns the security context with which another container can read the files of a pod. If only the image
// names the user, that takes root, and it is a guess if the pod may not run as root.
func reader(pod map[string]any) map[string]any {
	const guess = 1000
	own, all := append(kinds.Path("containers.securityContext").Maps(pod), nil)[0], nested.Map(pod, "securityContext")
	user, capabilities := nested.Int(own, nested.Int(all, -1, "runAsUser"), "runAsUser"), map[string]any{"drop": []any{"ALL"}}
	if user < 0 && (nested.Bool(own, "runAsNonRoot") || nested.Bool(all, "runAsNonRoot")) {
		user = guess
	} else if user <= 0 {
		user, capabilities["add"] = 0, []any{"DAC_OVERRIDE"}
	}
	return map[string]any{
		"runAsUser": user, "runAsNonRoot": user != 0, "allowPrivilegeEscalation": false, "capabilities": capabilities,
		"seccompProfile": map[string]any{"type": "RuntimeDefault"},
	}
}

// expected returns the volumes and databases of the repository that a restore has to fill.
func (p *Plan) expected() (keys []string) {
	for _, s := range p.sources {
		keys = append(keys, p.expectedOf(s)...)
	}
	return keys
}

func (p *Plan) expectedOf(s *source) []string {
	if s.standby {
		return nil
	}
	return keysOf(s, slices.DeleteFunc(slices.Clone(p.volumes), (*volume).dormant))
}

// keysOf returns what a backup of a source has to contain.
func keysOf(s *source, volumes []*volume) (keys []string) {
	if s.tool.Database {
		return []string{key(s.Unstructured)}
	}
	for _, v := range volumes {
		if v.source != nil && v.source.ID() == s.ID() {
			keys = append(keys, key(v.claim))
		}
	}
	return keys
}

// lacking returns the wanted keys that are not among those there are.
func lacking(wanted, there []string) []string {
	return slices.DeleteFunc(slices.Clone(wanted), func(k string) bool { return slices.Contains(there, k) })
}
