package generated

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

// installer is an object that installs CRDs when the cluster runs.
type installer struct {
	id manifests.ID
	// groups are the API groups as far as they are known, and name is that of the package.
	groups []string
	name   string
	// namespaces are created by the operator.
	namespaces []string
}

// common are parts of API groups that name no product.
var common = strings.Fields("io com org net dev sh k8s x-k8s kubernetes openshift coreos " +
	"operator operators app apps api config cluster core")

func (x *Index) addInstaller(id manifests.ID, u *unstructured.Unstructured) {
	facts := kinds.Of(id.GroupKind())
	if facts.Package != "" {
		known := kinds.PackageOf(u)
		x.installers = append(x.installers, installer{id: id, name: kinds.PackageName(u), groups: known.Groups, namespaces: known.Namespaces})
	}
	if facts.InstallsCRDs != nil {
		x.installers = append(x.installers, installer{id: id, groups: facts.InstallsCRDs})
	}
	for _, c := range kinds.Controllers() {
		if id.Kind == "Deployment" && c.InstallsCRDs != nil && c.RunsIn(u) {
			x.installers = append(x.installers, installer{id: id, groups: c.InstallsCRDs})
		}
	}
}

// addOutline adds the CRDs and the charts in a unit that is left to Flux.
func (x *Index) addOutline(u manifests.Unit) {
	for _, id := range u.Outline {
		switch _, group, _ := strings.Cut(id.Name, "."); id.Kind {
		case "CustomResourceDefinition":
			x.installers = append(x.installers, installer{id: u.Definition, groups: []string{group}})
		case "HelmRelease", "HelmChart":
			x.installers = append(x.installers, installer{id: u.Definition, name: id.Name})
		}
	}
}

// Installer returns the object that installs the CRDs of an API group. A package counts only if its
// name has a word of the group, as strimzi-kafka-operator for kafka.strimzi.io. Otherwise one package
// would hide every CRD that a user installed by hand.
func (x *Index) Installer(group string) (found manifests.ID, ok bool) {
	most := 0
	for _, i := range x.installers {
		if (kinds.Package{Groups: i.groups}).Has(group) {
			return i.id, true
		}
		words := slices.DeleteFunc(strings.Split(group, "."), func(word string) bool {
			return slices.Contains(common, word) || !strings.Contains("-"+i.name+"-", "-"+word+"-")
		})
		if len(words) > most && strings.Contains(group, ".") && group != i.id.Group {
			found, most = i.id, len(words)
		}
	}
	return found, most > 0
}

// NamespaceMaker returns the object that installs an operator that creates a namespace.
func (x *Index) NamespaceMaker(name string) (manifests.ID, bool) {
	for _, i := range x.installers {
		if slices.Contains(i.namespaces, name) {
			return i.id, true
		}
	}
	return manifests.ID{}, false
}
