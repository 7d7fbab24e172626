package lint

import (
	"slices"

	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
)

var volumeKind = schema.GroupKind{Kind: "PersistentVolume"}

// volumes reports claims that do not get the volume on a new cluster that they have now.
func (c *checker) volumes() {
	for _, it := range c.byKind[claimKind] {
		c.volumeOf(it, it.raw, it.id.Name)
	}
	for _, it := range c.byKind[statefulSetKind] {
		for _, template := range nested.Maps(it.spec, "volumeClaimTemplates") {
			c.volumeOf(it, template, nested.String(template, "metadata", "name")+"-"+it.id.Name+"-0")
		}
	}
}

func (c *checker) volumeOf(it *item, claim map[string]any, name string) {
	class := c.classOf(claim)
	provisions := class != nil && class.text("provisioner") != "kubernetes.io/no-provisioner"
	switch volume := nested.String(claim, "spec", "volumeName"); {
	case slices.ContainsFunc(c.byKind[volumeKind], func(pv *item) bool { return fits(pv, claim, it.id.Namespace, name) }):
	case volume != "":
		c.report(it, finding{
			rule:    "missing-volume",
			subject: name,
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
	case provisions && class.text("reclaimPolicy") == "Retain" && !c.in.Restored && !c.disposable(it) &&
		nested.Field(claim, "spec", "dataSourceRef") == nil:
		c.report(it, finding{rule: kinds.KeptButNotFound, severity: Note, subject: name,
			message: "{} gets an empty volume in each new cluster, and StorageClass " + class.id.Name + " keeps the old ones",
			fix:     "Set spec.data in the plan, or commit the PersistentVolume and name it in the claim."})
	}
}

func (c *checker) disposable(it *item) bool {
	namespace := c.find(namespaceKind, "", it.id.Namespace)
	return it.annotations[keys.AnnotationDisposable] != "" ||
		namespace != nil && namespace.annotations[keys.AnnotationDisposable] != ""
}

// classOf returns the StorageClass of a claim; nil if the repository lacks it.
func (c *checker) classOf(claim map[string]any) *item {
	name, given := builtin.ClaimClass(claim)
	for _, class := range c.byKind[storageClassKind] {
		if given && class.id.Name == name || !given && class.annotations["storageclass.kubernetes.io/is-default-class"] == "true" {
			return class
		}
	}
	return nil
}

// fits reports whether a claim can bind a volume, apart from sizes and access modes.
func fits(pv *item, claim map[string]any, namespace, name string) bool {
	if volume := nested.String(claim, "spec", "volumeName"); volume != "" {
		return volume == pv.id.Name
	}
	if reserved := pv.text("spec.claimRef.name"); reserved != "" {
		return reserved == name && pv.text("spec.claimRef.namespace") == namespace
	}
	selector, ok := manifests.ParseSelector(nested.Map(claim, "spec", "selector"))
	if !ok {
		return true // the API server reports it
	}
	class, given := builtin.ClaimClass(claim)
	return selector.Matches(labels.Set(pv.labels)) && (!given || class == pv.text("spec.storageClassName"))
}
