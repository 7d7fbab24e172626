package workload

import (
	"cmp"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
)

// Use is what a pod needs an object for.
type Use int

// The uses of an object.
const (
	Account     Use = iota // the ServiceAccount, also the default one
	Priority               // a PriorityClass
	Runtime                // a RuntimeClass
	ImagePull              // a Secret with credentials for a registry
	Mount                  // a Secret, ConfigMap or claim as a volume
	Driver                 // a Secret for the CSI driver of a volume, which the pod cannot read
	Storage                // the StorageClass of an ephemeral volume
	Environment            // a Secret or ConfigMap with all its keys as variables
	Variable               // one key of a Secret or ConfigMap as a variable
	Device                 // a ResourceClaim or its template
	Trust                  // a ClusterTrustBundle in a volume
)

// Reference is an object that the spec of a pod names.
type Reference struct {
	Kind schema.GroupKind
	Name string
	Use  Use
	// In is the name of the volume or container with the reference.
	In string
	// Variable is the name of the variable, or the prefix of all of them.
	Variable string
	// Keys are the keys of a Secret or ConfigMap that the pod names.
	Keys []string
	// Optional is true if the pod starts without the object.
	Optional bool
}

// Namespace returns the namespace of the object, given that of the pod; empty if it is cluster-scoped.
func (r Reference) Namespace(ofPod string) string {
	if r.Use == Priority || r.Use == Runtime || r.Use == Storage || r.Use == Trust {
		return ""
	}
	return ofPod
}

var (
	secret    = schema.GroupKind{Kind: "Secret"}
	configMap = schema.GroupKind{Kind: "ConfigMap"}
)

// ServiceAccount returns the name of the account that a pod with this spec runs as.
func ServiceAccount(pod map[string]any) string {
	return cmp.Or(nested.String(pod, "serviceAccountName"), nested.String(pod, "serviceAccount"), "default")
}

// Containers returns the init containers and the containers in the spec of a pod, without copying them.
func Containers(pod map[string]any) []map[string]any {
	return append(find(pod, "initContainers", "*"), find(pod, "containers", "*")...)
}

// References returns the objects that the spec of a pod names. It skips fields of the wrong type.
func References(pod map[string]any) []Reference {
	all := references{{Kind: schema.GroupKind{Kind: "ServiceAccount"}, Name: ServiceAccount(pod), Use: Account}}
	all.add(Reference{Use: Priority}, schema.GroupKind{Group: "scheduling.k8s.io", Kind: "PriorityClass"}, pod, "priorityClassName")
	all.add(Reference{Use: Runtime}, schema.GroupKind{Group: "node.k8s.io", Kind: "RuntimeClass"}, pod, "runtimeClassName")
	all.add(Reference{Use: ImagePull}, secret, pod, "imagePullSecrets", "*", "name")
	claimKind := schema.GroupKind{Group: "resource.k8s.io", Kind: "ResourceClaim"}
	all.add(Reference{Use: Device}, claimKind, pod, "resourceClaims", "*", "resourceClaimName")
	templateKind := schema.GroupKind{Group: "resource.k8s.io", Kind: "ResourceClaimTemplate"}
	all.add(Reference{Use: Device}, templateKind, pod, "resourceClaims", "*", "resourceClaimTemplateName")
	for _, volume := range find(pod, "volumes", "*") {
		all.addVolume(volume)
	}
	for _, container := range Containers(pod) {
		all.addContainer(container)
	}
	return all
}

type references []Reference

// add adds a reference for each name at a path, with the keys and options beside the name.
func (all *references) add(like Reference, kind schema.GroupKind, from map[string]any, path ...string) {
	last := len(path) - 1
	for _, source := range find(from, path[:last]...) {
		r := like
		r.Kind, r.Name, r.Optional = kind, nested.String(source, path[last]), source["optional"] == true
		for _, item := range append(find(source, "items", "*"), source) {
			if key := nested.String(item, "key"); key != "" {
				r.Keys = append(r.Keys, key)
			}
		}
		if r.Name != "" {
			*all = append(*all, r)
		}
	}
}

func (all *references) addVolume(volume map[string]any) {
	mount := Reference{Use: Mount, In: nested.String(volume, "name")}
	all.add(mount, secret, volume, "secret", "secretName")
	all.add(mount, configMap, volume, "configMap", "name")
	all.add(mount, schema.GroupKind{Kind: "PersistentVolumeClaim"}, volume, "persistentVolumeClaim", "claimName")
	all.add(mount, secret, volume, "projected", "sources", "*", "secret", "name")
	all.add(mount, configMap, volume, "projected", "sources", "*", "configMap", "name")
	all.add(Reference{Use: Trust, In: mount.In}, schema.GroupKind{Group: "certificates.k8s.io", Kind: "ClusterTrustBundle"},
		volume, "projected", "sources", "*", "clusterTrustBundle", "name")
	all.add(Reference{Use: Driver, In: mount.In}, secret, volume, "csi", "nodePublishSecretRef", "name")
	for _, claim := range find(volume, "ephemeral", "volumeClaimTemplate") {
		if class, _ := builtin.ClaimClass(claim); class != "" {
			*all = append(*all, Reference{
				Kind: schema.GroupKind{Group: "storage.k8s.io", Kind: "StorageClass"},
				Name: class,
				Use:  Storage,
				In:   mount.In,
			})
		}
	}
}

func (all *references) addContainer(container map[string]any) {
	for _, source := range find(container, "envFrom", "*") {
		r := Reference{Use: Environment, In: nested.String(container, "name"), Variable: nested.String(source, "prefix")}
		all.add(r, secret, source, "secretRef", "name")
		all.add(r, configMap, source, "configMapRef", "name")
	}
	for _, variable := range find(container, "env", "*") {
		r := Reference{Use: Variable, In: nested.String(container, "name"), Variable: nested.String(variable, "name")}
		all.add(r, secret, variable, "valueFrom", "secretKeyRef", "name")
		all.add(r, configMap, variable, "valueFrom", "configMapKeyRef", "name")
	}
}
