package loss

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/verify"
)

// volume is a PersistentVolume that may contain data, with its claim if the claim exists.
type volume struct {
	Volume
	pv    *verify.Live
	claim *verify.Live
	// caveat is why the data may be deleted with the cluster. It is empty if the data is kept.
	caveat string
}

// volumes returns items for the data of all volumes that were ever bound. This includes volumes
// of claims in the repository, because a recreated claim gets an empty volume.
func (j *judge) volumes() []Item {
	var out []Item
	seen := map[manifests.ID]bool{}
	for i := range j.Live {
		l := &j.Live[i]
		if l.ID.GroupKind() != index.Volume || l.Object == nil {
			continue
		}
		v, holds := j.volumeOf(l)
		if !holds {
			continue
		}
		if v.claim != nil {
			seen[v.claim.ID] = true
		}
		out = append(out, j.data(v))
	}
	for i := range j.Live {
		// The claim is bound, but its volume was not found.
		l := &j.Live[i]
		isClaim := l.ID.GroupKind() == index.Claim
		if isClaim && l.Object != nil && !seen[l.ID] && nested.String(l.Object.Object, "status", "phase") == "Bound" {
			out = append(out, j.data(volume{claim: l,
				Name:  nested.String(l.Object.Object, "spec", "volumeName"),
				Class: nested.String(l.Object.Object, "spec", "storageClassName"),
				Size:  nested.String(l.Object.Object, "status", "capacity", "storage")}))
		}
	}
	return out
}

// volumeOf returns the volume of a PersistentVolume. The second result is false if it was never
// used.
func (j *judge) volumeOf(pv *verify.Live) (volume, bool) {
	o := pv.Object
	v := volume{pv: pv,
		Name:    pv.ID.Name,
		Class:   nested.String(o.Object, "spec", "storageClassName"),
		Size:    nested.String(o.Object, "spec", "capacity", "storage"),
		Reclaim: nested.String(o.Object, "spec", "persistentVolumeReclaimPolicy")}
	v.Driver, v.Handle, v.caveat = j.storage(o)
	name := nested.String(o.Object, "spec", "claimRef", "name")
	if name == "" {
		return v, false
	}
	id := manifests.NewID(index.Claim, nested.String(o.Object, "spec", "claimRef", "namespace"), name)
	claimUID := nested.String(o.Object, "spec", "claimRef", "uid")
	if claim := j.byID[id]; claim != nil && (claimUID == "" || claimUID == string(claim.UID)) {
		v.claim = claim
	}
	return v, nested.String(o.Object, "status", "phase") != "Available"
}

// data returns the item for the data of a volume.
func (j *judge) data(v volume) Item {
	item := Item{What: Data, Class: Lost, Volume: &v.Volume, Reason: "the data of the volume is not in the repository"}
	subject := v.claim
	if subject == nil {
		subject = v.pv
	}
	item.ID, item.By = subject.ID, last(subject.Writers)
	if class, reason, settled := j.harmless(v, subject); settled {
		item.Class, item.Reason = class, reason
		return item
	}
	covered, why := j.backedUp(subject.ID)
	switch {
	case covered:
		item.Class, item.Reason = Covered, why
	case v.Reclaim == "Retain" && v.caveat == "" && v.Handle != "":
		item.Class, item.Reason = retained(v)
	case v.Reclaim == "Retain" && v.caveat != "":
		item.Reason += "; " + v.caveat
	case v.claim != nil:
		item.Reason, item.NoBackup = item.Reason+"; "+why, why
	}
	return item
}

// retained returns the class and reason of a volume that outlives the cluster.
func retained(v volume) (Class, string) {
	const keeps = "reclaim policy Retain keeps the volume, "
	switch {
	case v.pv != nil && v.pv.Class == verify.Rendered:
		return Retained, keeps + "and the repository has its PersistentVolume"
	case v.claim == nil:
		return Retained, keeps + "which no claim uses"
	}
	return Lost, keeps + "but the next cluster would get an empty one; " +
		"set spec.data in the plan, or commit PersistentVolume " + v.Name + " without the UID of its claim"
}

// harmless returns the class and reason if the data is not needed.
func (j *judge) harmless(v volume, subject *verify.Live) (Class, string, bool) {
	if class, reason := j.orDisposable(subject, ""); class == Disposable {
		return class, reason, true
	}
	if subject.Deleting {
		return Derived, "it is already being deleted", true
	}
	if v.claim != nil {
		for _, o := range v.claim.Owners {
			if o.Kind == "Pod" && o.APIVersion == "v1" {
				return Derived, "it is an ephemeral volume of a pod", true
			}
			if kinds.Of(schema.FromAPIVersionAndKind(o.APIVersion, o.Kind).GroupKind()).Backup.IsScratch(v.claim.ID.Name) {
				return Derived, "it is a cache or a temporary copy of a backup tool", true
			}
		}
	}
	return "", "", false
}

// storage returns the driver and handle of a PersistentVolume, and why the data may be deleted
// with the cluster.
func (j *judge) storage(pv *unstructured.Unstructured) (driver, handle, caveat string) {
	spec := nested.Map(pv.Object, "spec")
	switch {
	case spec["csi"] != nil:
		driver = nested.String(spec, "csi", "driver")
		return driver, nested.String(spec, "csi", "volumeHandle"), j.caveatOfCSI(pv, driver)
	case spec["hostPath"] != nil:
		return "hostPath", nested.String(spec, "hostPath", "path"), onNode
	case spec["local"] != nil:
		return "local", nested.String(spec, "local", "path"), onNode
	case spec["nfs"] != nil:
		server := nested.String(spec, "nfs", "server")
		return "nfs", server + ":" + nested.String(spec, "nfs", "path"), j.caveatOfServer(server)
	case spec["awsElasticBlockStore"] != nil:
		return "awsElasticBlockStore", nested.String(spec, "awsElasticBlockStore", "volumeID"), ""
	case spec["gcePersistentDisk"] != nil:
		return "gcePersistentDisk", nested.String(spec, "gcePersistentDisk", "pdName"), ""
	case spec["azureDisk"] != nil:
		return "azureDisk", nested.String(spec, "azureDisk", "diskURI"), ""
	}
	return "", "", "" // without a handle, the volume cannot be found
}

const onNode = "it is stored on a node, which is deleted with the cluster"
