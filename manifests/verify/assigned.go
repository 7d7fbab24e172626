package verify

import (
	"slices"
	"strconv"
	"strings"

	"github.com/refloat-dev/refloat/manifests"
)

const lastAppliedAnnotation = "kubectl.kubernetes.io/last-applied-configuration"

// Reasons why a field is not the same in two clusters with the same manifests.
const (
	assignedAddress = "each cluster assigns its own addresses and node ports"
	assignedUID     = "each cluster assigns its own UIDs"
	assignedVolume  = "each cluster binds its own volumes"
	assignedNode    = "each cluster has its own nodes"
	assignedToken   = "each cluster issues its own tokens"
	assignedHistory = "a record of earlier changes"
)

func annotated(key, reason string) ignore {
	return ignore{[]string{"metadata", "annotations", key}, reason}
}

func dotted(path, reason string) ignore { return ignore{strings.Split(path, "."), reason} }

var assignedInAll = ignores{
	dotted("metadata.ownerReferences.*.uid", assignedUID),
	annotated(lastAppliedAnnotation, assignedHistory),
	annotated("reconcile.fluxcd.io/requestedAt", assignedHistory),
	{[]string{"spec", "template", "metadata", "annotations", "kubectl.kubernetes.io/restartedAt"}, assignedHistory},
}

// assigned contains the fields that each cluster sets for itself, by kind.
var assigned = map[string]ignores{
	"Service": {
		dotted("spec.clusterIP", assignedAddress), dotted("spec.clusterIPs.*", assignedAddress),
		dotted("spec.ports.*.nodePort", assignedAddress), dotted("spec.healthCheckNodePort", assignedAddress),
	},
	"Deployment.apps": {annotated("deployment.kubernetes.io/revision", assignedHistory)},
	"DaemonSet.apps":  {annotated("deprecated.daemonset.template.generation", assignedHistory)},
	"Job.batch":       jobLabels(),
	"Pod":             {dotted("spec.nodeName", assignedNode)},
	"PersistentVolumeClaim": {
		dotted("spec.volumeName", assignedVolume), annotated("volume.kubernetes.io/selected-node", assignedNode),
	},
	"PersistentVolume": {dotted("spec.claimRef.uid", assignedUID), dotted("spec.claimRef.resourceVersion", assignedVolume)},
}

var assignedInToken = ignores{
	dotted("data.token", assignedToken), {[]string{"data", "ca.crt"}, assignedToken},
	annotated("kubernetes.io/service-account.uid", assignedUID),
}

// jobLabels returns the labels that contain the UID of a Job.
func jobLabels() ignores {
	var out ignores
	for _, labels := range []string{"metadata.labels", "spec.selector.matchLabels", "spec.template.metadata.labels"} {
		for _, key := range []string{"controller-uid", "batch.kubernetes.io/controller-uid"} {
			out = append(out, ignore{append(strings.Split(labels, "."), key), assignedUID})
		}
	}
	return out
}

// excuses returns a function that tells why a field of an object may differ without a rule of the
// user. It returns an empty string if the field may not differ.
func (p *pairing) excuses(id manifests.ID) func(difference) string {
	a, b, live := p.a.inGit(id), p.b.inGit(id), p.a.live[id].Object
	own := slices.Concat(assignedInAll, assigned[id.GroupKind().String()])
	if id.Kind == "Secret" && live.Object["type"] == "kubernetes.io/service-account-token" {
		own = append(own, assignedInToken...)
	}
	// A controller must set the field in both clusters.
	inA, inB := p.controlled(p.a, id), p.controlled(p.b, id)
	return func(f difference) string {
		if rule := inA.match(f.path); rule != nil && inB.match(f.path) != nil {
			return rule.reason
		}
		// A headless Service has the address None, which is a choice.
		if rule := own.match(f.path); rule != nil && f.want != "None" && f.have != "None" && !sets(a, f.path) && !sets(b, f.path) {
			return rule.reason
		}
		if id.GroupKind().String() == "Pod" && tokenVolume(f.want) && tokenVolume(f.have) {
			return assignedToken
		}
		return when(createdOnly(a) && createdOnly(b), whyCreatedOnly(a))
	}
}

// controlled returns the fields of an object that a controller sets.
func (p *pairing) controlled(s *snapshot, id manifests.ID) ignores {
	o := s.inGit(id)
	if o.Unstructured == nil {
		o.Unstructured = s.live[id].Object
	}
	return ignoredIn(o, p.scaled)
}

// tokenVolume reports whether a value is the generated name of the volume with a pod's token.
func tokenVolume(value any) bool {
	name, _ := value.(string)
	return strings.HasPrefix(name, "kube-api-access-")
}

// sets reports whether a rendered object has a value at a path.
func sets(o manifests.Object, path []string) bool {
	if o.Unstructured == nil {
		return false
	}
	var value any = o.Object
	for _, step := range path {
		switch v := value.(type) {
		case map[string]any:
			value = v[step]
		case []any:
			i, err := strconv.Atoi(strings.Trim(step, "[]"))
			if err != nil || i < 0 || i >= len(v) {
				return false
			}
			value = v[i]
		default:
			return false
		}
	}
	return !empty(value)
}
