package drill

import (
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests/kinds"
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

// fixed contains parameters of storage classes, in lower case, that set an existing location
// for all volumes of the class.
var fixed = []string{
	"server", "share", "subdir", "source", "sharename", "bucket", "bucketname", "filesystemid", "volumehandle", "volumeid", "parentvolumeid",
	"containername", "nfsserver", "nfspath", "nfsexport", "rootpath", "sysmgmtdhost",
}

// fixedAt returns the first such parameter of a storage class, or an empty string.
func fixedAt(class map[string]any) string {
	for _, key := range slices.Sorted(maps.Keys(nested.Map(class, "parameters"))) {
		if slices.Contains(fixed, strings.ToLower(key)) {
			return key
		}
	}
	return ""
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

// lost contains the omitted volumes, the omitted storage classes, and the classes of the
// omitted volumes.
type lost struct{ volumes, classes map[string]bool }

// storage omits existing volumes. Claims for them get empty volumes.
func (q *quarantine) storage() {
	left := q.realStorage()
	for i, o := range q.objects {
		if o.ID().GroupKind() == (schema.GroupKind{Kind: "PersistentVolumeClaim"}) && q.mine(i) && q.freed(nested.Map(q.edit(i), "spec"), left) {
			q.record(i, "Storage", "gets an empty volume", "the volume that it names is omitted")
		}
	}
	for _, w := range q.pods {
		if w.treatment != allowed && !q.gone[w.at] {
			q.mounts(w, left)
		}
	}
}

// realStorage omits volumes and storage classes that refer to existing storage.
func (q *quarantine) realStorage() lost {
	left := lost{volumes: map[string]bool{}, classes: map[string]bool{}}
	for i, o := range q.objects {
		switch o.ID().GroupKind() {
		case schema.GroupKind{Kind: "PersistentVolume"}:
			if kind := ofOutside(nested.Map(o.Object, "spec")); kind != "" && q.mine(i) {
				left.volumes[o.GetName()] = true
				left.classes[nested.String(o.Object, "spec", "storageClassName")] = true
				q.omit(i, "Storage", realData)
			}
		case schema.GroupKind{Group: "storage.k8s.io", Kind: "StorageClass"}:
			if at := fixedAt(o.Object); at != "" && q.mine(i) {
				left.classes[o.GetName()] = true
				q.omit(i, "Storage", "its parameter "+at+" names existing storage: "+realData)
			}
		}
	}
	return left
}

// mine reports whether the rules apply to an object. They do not if the plan has a setting for
// it.
func (q *quarantine) mine(i int) bool {
	return !q.gone[i] && q.o.OverrideOf(q.objects[i].ID()) == nil
}

// freed removes the reference to an omitted volume or class from a claim. It reports whether
// there was one.
func (q *quarantine) freed(claim map[string]any, left lost) bool {
	class, hasClass := claim["storageClassName"].(string)
	named := left.volumes[nested.String(claim, "volumeName")]
	byClass := hasClass && left.classes[class] && !q.provisions(class)
	if !named && !byClass {
		return false
	}
	delete(claim, "volumeName")
	delete(claim, "selector")
	if hasClass && !q.provisions(class) {
		delete(claim, "storageClassName")
	}
	return true
}

// provisions reports whether a storage class creates volumes. This is assumed for classes that
// are not in the manifests, because the cluster can provide them.
func (q *quarantine) provisions(class string) bool {
	if class == "" {
		return false
	}
	for i, o := range q.objects {
		if id := o.ID(); id.Kind == "StorageClass" && id.Name == class {
			return !q.gone[i] && nested.String(o.Object, "provisioner") != "kubernetes.io/no-provisioner"
		}
	}
	return true
}

// mounts replaces external volumes in the pods and claims of a workload.
func (q *quarantine) mounts(w *workload, left lost) {
	var kinds []string
	for _, v := range nested.Maps(w.pod, "volumes") {
		if kind := inPod(v); kind != "" {
			kinds = append(kinds, kind)
		}
	}
	if len(kinds) > 0 {
		q.edit(w.at)
		w.pod = workloadOf(q.objects[w.at], w.at).pod
		for _, v := range nested.Maps(w.pod, "volumes") {
			if kind := inPod(v); kind != "" {
				delete(v, kind)
				v["emptyDir"] = map[string]any{}
			}
		}
		q.record(w.at, "Storage", "mounts an empty volume instead of "+kinds[0], realData)
	}
	q.claims(w, left)
}

// claims handles the claim templates of a workload.
func (q *quarantine) claims(w *workload, left lost) {
	if len(left.classes) == 0 {
		return
	}
	claims := nested.Maps(q.edit(w.at), "spec", "volumeClaimTemplates")
	for _, v := range nested.Maps(workloadOf(q.objects[w.at], w.at).pod, "volumes") {
		claims = append(claims, nested.Map(v, "ephemeral", "volumeClaimTemplate"))
	}
	freed := false
	for _, claim := range claims {
		freed = q.freed(nested.Map(claim, "spec"), left) || freed
	}
	if freed {
		q.record(w.at, "Storage", "gets empty volumes", "the volumes that it claims are omitted")
	}
}
