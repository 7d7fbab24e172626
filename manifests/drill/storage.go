package drill

import (
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
)

// outside contains the volume types whose data is not on the nodes of the cluster. A drill that
// mounts such a volume would write to real data, and its cleanup could delete the disk.
var outside = []string{
	"nfs", "csi", "awsElasticBlockStore", "gcePersistentDisk", "azureDisk", "azureFile", "cephfs", "rbd", "iscsi", "fc", "glusterfs",
	"vsphereVolume", "cinder", "portworxVolume", "quobyte", "scaleIO", "storageos", "photonPersistentDisk", "flexVolume",
}

// realData is why such volumes are not mounted.
const realData = "the drill would change real data, and its cleanup could delete it"

// perPod returns the CSI drivers whose inline volumes are created and deleted with the pod. With other
// drivers, an inline volume can be an existing share.
func perPod() []string {
	return kinds.Collect(func(p *kinds.Product) []string { return p.EphemeralDrivers })
}

// createsEmpty reports whether each volume of a storage class is known to be a new, empty one. Other drivers can give a claim
// the directory of the real cluster, by a parameter or by their own settings.
func createsEmpty(class map[string]any) bool {
	return slices.ContainsFunc(kinds.Collect(func(p *kinds.Product) []string { return p.EmptyVolumeDrivers }), func(driver string) bool {
		return strings.HasSuffix(nested.String(class, "provisioner"), driver)
	})
}

// inPod returns the type of an external volume in a pod, or an empty string.
func inPod(volume map[string]any) string {
	kind := ofOutside(volume)
	if kind == "csi" && slices.Contains(perPod(), nested.String(volume, "csi", "driver")) {
		return ""
	}
	return kind
}

// ofOutside returns the type of an external volume, or an empty string.
func ofOutside(volume map[string]any) string {
	for _, kind := range outside {
		if volume[kind] != nil {
			return kind
		}
	}
	return ""
}

// storage keeps a drill away from existing volumes.
type storage struct {
	*draft
	// volumes are omitted. classes are omitted, or are those of omitted volumes.
	volumes, classes map[string]bool
}

// withoutRealStorage omits existing volumes. Claims for them get empty volumes.
func withoutRealStorage(d *draft, pods []*workload) {
	s := &storage{d, map[string]bool{}, map[string]bool{}}
	s.realStorage()
	for i, o := range s.objects {
		if o.GroupKind() == index.Claim && s.mine(i) && s.freed(nested.Map(s.edit(i), "spec")) {
			s.record(i, "Storage", "gets an empty volume", "the volume that it names is omitted")
		}
	}
	for _, w := range pods {
		if w.treatment != allowed && !s.gone[w.at] {
			s.mounts(w)
		}
	}
}

// realStorage omits volumes and storage classes that may refer to existing storage.
func (s *storage) realStorage() {
	for i, o := range s.objects {
		switch o.GroupKind() {
		case index.Volume:
			if kind := ofOutside(nested.Map(o.Object, "spec")); kind != "" && s.mine(i) {
				s.volumes[o.GetName()] = true
				s.classes[nested.String(o.Object, "spec", "storageClassName")] = true
				s.omit(i, "Storage", realData)
			}
		case index.StorageClass:
			if !s.o.Temporary && !createsEmpty(o.Object) && s.mine(i) { // a temporary sandbox provisions all classes itself
				if s.irreplaceable(o) {
					s.refuse(i, "has no substitute, and its driver is not known to create empty volumes",
						"if it does, add "+entryFor(o.ID(), Keep)+" with a reason to spec.drill.overrides of the plan")
				}
				s.classes[o.GetName()] = true
				s.omit(i, "Storage", "its driver is not known to create empty volumes, so "+realData)
			}
		}
	}
}

// irreplaceable reports whether claims would stay pending without a class: it is the default, or the drill cannot
// change the claims, because an operator makes them or the plan keeps them.
func (s *storage) irreplaceable(class manifests.Object) bool {
	names := func(fields map[string]any) bool {
		return fields["storageClassName"] == class.GetName() || fields["storageClass"] == class.GetName()
	}
	isDefault := class.GetAnnotations()["storageclass.kubernetes.io/is-default-class"] == "true"
	return isDefault || slices.ContainsFunc(s.objects, func(o manifests.Object) bool {
		custom := builtin.Lookup(o.GroupKind()) == nil && o.GetKind() != "HelmRelease" && o.GroupKind() != index.Application
		return (custom || s.o.Keeps(o.ID())) && slices.ContainsFunc(nested.AllMaps(o.Object), names)
	})
}

// freed removes the reference to an omitted volume or class from a claim. It reports whether
// there was one.
func (s *storage) freed(claim map[string]any) bool {
	class, hasClass := claim["storageClassName"].(string)
	named := s.volumes[nested.String(claim, "volumeName")]
	byClass := hasClass && s.classes[class] && !s.provisions(class)
	if !named && !byClass {
		return false
	}
	delete(claim, "volumeName")
	delete(claim, "selector")
	if hasClass && !s.provisions(class) {
		delete(claim, "storageClassName")
	}
	return true
}

// provisions reports whether a storage class creates volumes. This is assumed for classes that
// are not in the manifests, because the cluster can provide them.
func (s *storage) provisions(class string) bool {
	if class == "" {
		return false
	}
	for i, o := range s.objects {
		if id := o.ID(); id.Kind == "StorageClass" && id.Name == class {
			return !s.gone[i] && nested.String(o.Object, "provisioner") != "kubernetes.io/no-provisioner"
		}
	}
	return true
}

// mounts replaces external volumes in the pods and claims of a workload.
func (s *storage) mounts(w *workload) {
	var kinds []string
	for _, v := range nested.Maps(w.pod, "volumes") {
		if kind := inPod(v); kind != "" {
			kinds = append(kinds, kind)
		}
	}
	if len(kinds) > 0 {
		for _, v := range nested.Maps(s.editPod(w), "volumes") {
			if kind := inPod(v); kind != "" {
				delete(v, kind)
				v["emptyDir"] = map[string]any{}
			}
		}
		s.record(w.at, "Storage", "mounts an empty volume instead of "+kinds[0], realData)
	}
	s.claims(w)
}

// claims handles the claim templates of a workload.
func (s *storage) claims(w *workload) {
	if len(s.classes) == 0 {
		return
	}
	claims := nested.Maps(s.edit(w.at), "spec", "volumeClaimTemplates")
	for _, v := range nested.Maps(s.editPod(w), "volumes") {
		claims = append(claims, nested.Map(v, "ephemeral", "volumeClaimTemplate"))
	}
	freed := false
	for _, claim := range claims {
		freed = s.freed(nested.Map(claim, "spec")) || freed
	}
	if freed {
		s.record(w.at, "Storage", "gets empty volumes", "the volumes that it claims are omitted")
	}
}
