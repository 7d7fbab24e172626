package lint

import (
	"slices"

	"k8s.io/apimachinery/pkg/labels"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
)

// volumeClaim is a PersistentVolumeClaim, or a template of a StatefulSet with the name of its first claim.
type volumeClaim struct {
	of   *item
	raw  map[string]any
	name string
}

func (s *state) claims() (all []volumeClaim) {
	for _, it := range s.OfKind(index.Claim) {
		all = append(all, volumeClaim{it, it.Raw, it.ID.Name})
	}
	for _, it := range s.OfKind(index.StatefulSet) {
		for _, template := range nested.Maps(it.Spec, "volumeClaimTemplates") {
			all = append(all, volumeClaim{it, template, nested.String(template, "metadata", "name") + "-" + it.ID.Name + "-0"})
		}
	}
	return all
}

// volumes reports claims that do not get the volume on a new cluster that they have now.
func volumes(c *checker) {
	for _, claim := range c.claims() {
		volumeOf(c, claim.of, claim.raw, claim.name)
	}
}

// hasProvisioner reports whether a program creates the volumes of a StorageClass. The class may be nil.
func hasProvisioner(class *item) bool {
	return class != nil && class.Text("provisioner") != "kubernetes.io/no-provisioner"
}

func volumeOf(c *checker, it *item, claim map[string]any, name string) {
	class := classOf(c, claim)
	provisions := hasProvisioner(class)
	switch volume := nested.String(claim, "spec", "volumeName"); {
	case slices.ContainsFunc(c.OfKind(index.Volume), func(pv *item) bool { return fits(pv, claim, it.ID.Namespace, name) }):
	case volume != "":
		missing := manifests.NewID(index.Volume, "", volume)
		c.report(it, finding{
			rule:    "missing-volume",
			subject: missing.String(),
			missing: missing,
			by:      c.brings(""),
			message: "{} names PersistentVolume " + volume + ", which is missing",
		})
	case len(nested.Map(claim, "spec", "selector")) > 0: // a program can create the volumes of nodes, but provisioners refuse a selector
		c.report(it, finding{
			rule:     "missing-volume",
			severity: Warning,
			subject:  name,
			by:       c.brings(""),
			message:  "{} selects no PersistentVolume of the repository",
		})
	case provisions && class.Text("reclaimPolicy") == "Retain" && !c.in.Restored && !disposable(c, it) &&
		nested.Field(claim, "spec", "dataSourceRef") == nil:
		c.report(it, finding{rule: kinds.KeptButNotFound, severity: Note, subject: name,
			message: "{} gets an empty volume in each new cluster, and StorageClass " + class.ID.Name + " keeps the old ones",
			fix:     "Set spec.data in a RecoveryPlan, or commit the PersistentVolume and name it in the claim."})
	}
}

func disposable(c *checker, it *item) bool {
	namespace := c.Find(index.Namespace, "", it.ID.Namespace)
	return it.Annotations[keys.AnnotationDisposable] != "" ||
		namespace != nil && namespace.Annotations[keys.AnnotationDisposable] != ""
}

// classOf returns the StorageClass of a claim; nil if the repository lacks it.
func classOf(c *checker, claim map[string]any) *item {
	name, given := builtin.ClaimClass(claim)
	for _, class := range c.OfKind(index.StorageClass) {
		if given && class.ID.Name == name || !given && class.Annotations["storageclass.kubernetes.io/is-default-class"] == "true" {
			return class
		}
	}
	return nil
}

// fits reports whether a claim can bind a volume, apart from sizes and access modes.
func fits(pv *item, claim map[string]any, namespace, name string) bool {
	if volume := nested.String(claim, "spec", "volumeName"); volume != "" {
		return volume == pv.ID.Name
	}
	if reserved := pv.Text("spec.claimRef.name"); reserved != "" {
		return reserved == name && pv.Text("spec.claimRef.namespace") == namespace
	}
	selector, ok := manifests.ParseSelector(nested.Map(claim, "spec", "selector"))
	if !ok {
		return true // the API server reports it
	}
	class, given := builtin.ClaimClass(claim)
	return selector.Matches(labels.Set(pv.Labels)) && (!given || class == pv.Text("spec.storageClassName"))
}
