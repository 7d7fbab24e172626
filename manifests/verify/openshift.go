package verify

import (
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds/openshift"
)

const (
	byOLM            = "installed by OLM"
	projectNamespace = "the Namespace of a Project"
	copiedFrom       = "olm.copiedFrom"
)

// setByTriggers returns the fields of a DeploymentConfig that OpenShift sets from an ImageStream.
func setByTriggers(o manifests.Object) ignores {
	const reason = "an OpenShift trigger sets the image"
	out := ignores{{[]string{"spec", "triggers", "*", "imageChangeParams", "lastTriggeredImage"}, reason}}
	for _, list := range []string{"containers", "initContainers"} {
		for i, c := range nested.Maps(o.Object, "spec", "template", "spec", list) {
			if openshift.Triggered(o.Unstructured, nested.String(c, "name")) {
				out = append(out, ignore{[]string{"spec", "template", "spec", list, "[" + strconv.Itoa(i) + "]", "image"}, reason})
			}
		}
	}
	return out
}

// ofProject reports whether an object is the Namespace of a rendered Project.
func (c *classifier) ofProject(id manifests.ID) bool {
	_, rendered := c.rendered(manifests.NewID(openshift.Project, "", id.Name))
	return rendered && id.GroupKind() == index.Namespace
}

// managersOfOLM are the names of its two programs, and the field managers with which it applies
// objects. From operator-framework/operator-lifecycle-manager, commit 992bb0977.
var managersOfOLM = []string{"olm", "catalog", "olm.install", "olm.registry"}

// ofOLM returns the reason if OLM created an object for an operator. Labels can be copied, so the
// object that they name must exist. A Subscription that is not in the repository stays extra.
func ofOLM(s stray, known map[manifests.ID]bool) string {
	kind, csv := s.id.GroupKind(), openshift.ClusterServiceVersion
	if kind == openshift.Subscription || slices.ContainsFunc(s.managers, deployed) {
		return ""
	}
	extension := manifests.ID{
		Group: openshift.ClusterExtension.Group,
		Kind:  s.labels["olm.operatorframework.io/owner-kind"],
		Name:  s.labels["olm.operatorframework.io/owner-name"],
	}
	if known[extension] {
		return byOLM
	}
	if !text.Overlap(s.managers, managersOfOLM) {
		return ""
	}
	olmOwner := manifests.ID{
		Group:     csv.Group,
		Kind:      s.labels["olm.owner.kind"],
		Namespace: s.labels["olm.owner.namespace"],
		Name:      s.labels["olm.owner"],
	}
	owned := known[olmOwner]
	copied := kind == csv && known[manifests.NewID(csv, s.labels[copiedFrom], s.id.Name)]
	_, definition := definedGroup(s.id)
	subscribed := slices.ContainsFunc(operatorsIn(s.labels), func(id manifests.ID) bool { return known[id] })
	return when(owned || copied || (kind == csv || definition) && subscribed || authReader(s, known), byOLM)
}

// authReader reports whether an object is the RoleBinding that OLM creates for an operator with
// webhooks. It has no labels of an owner, but the ClusterRoleBinding of the same Service does.
func authReader(s stray, known map[manifests.ID]bool) bool {
	service, named := strings.CutSuffix(s.id.Name, "-auth-reader")
	return named && s.id.Kind == "RoleBinding" && s.id.Namespace == "kube-system" &&
		known[manifests.ID{Group: s.id.Group, Kind: "ClusterRoleBinding", Name: service + "-system:auth-delegator"}]
}

// operatorID returns the ID of the Operator that OLM names PACKAGE.NAMESPACE.
func operatorID(name string) manifests.ID {
	return manifests.ID{Group: openshift.Subscription.Group, Kind: "Operator", Name: name}
}

// operatorsIn returns the Operators in labels of the form operators.coreos.com/PACKAGE.NAMESPACE.
func operatorsIn(labels map[string]string) (ids []manifests.ID) {
	for key := range labels {
		if name, ok := strings.CutPrefix(key, "operators.coreos.com/"); ok {
			ids = append(ids, operatorID(name))
		}
	}
	return ids
}

// addSubscribed adds the Operators that have a Subscription to known. An operator keeps running
// after its Subscription is deleted, but a rebuild does not install it.
func (c *classifier) addSubscribed(known map[manifests.ID]bool) {
	for _, o := range c.objects {
		if o.GroupKind() == openshift.Subscription {
			name := nested.String(o.Object, "spec", "name") + "." + o.GetNamespace()
			known[operatorID(strings.TrimRight(name[:min(len(name), validation.LabelValueMaxLength)], "-._"))] = true
		}
	}
	for _, s := range c.strays {
		if s.id.GroupKind() == openshift.Subscription {
			for _, id := range operatorsIn(s.labels) {
				known[id] = true
			}
		}
	}
}

// grantedWithOC reports whether a binding may come from "oc adm policy". The command names a binding
// after its role, so the name can start with "system:".
func grantedWithOC(s stray) bool {
	byOC := slices.Contains(s.managers, "oc") || slices.Contains(s.managers, "oc.exe")
	return strings.HasSuffix(s.id.Kind, "Binding") && (strings.HasPrefix(s.id.Name, "system:openshift:scc:") || byOC)
}

// ofOpenShift returns the class and reason of an object that every OpenShift cluster has, or an
// empty reason. A namespace of OpenShift is not enough, because users put Secrets and settings there.
func ofOpenShift(s stray, known map[manifests.ID]bool) (Class, string) {
	version := manifests.NewID(openshift.ClusterVersion, "", "version")
	if !known[version] {
		return Extra, ""
	}
	switch kind := s.id.GroupKind().String(); {
	case kind == "ServiceAccount" && (s.id.Name == "builder" || s.id.Name == "deployer"),
		kind == "ConfigMap" && s.id.Name == "openshift-service-ca.crt":
		return System, BornWithNamespace
	case kind == "Namespace" && openshift.Namespace(s.id.Name), byOpenShift(s):
		return System, "a part of OpenShift"
	}
	return Extra, ""
}

// byOpenShift reports whether only OpenShift and Kubernetes wrote an object. Any program can have
// the name of one of its operators, so such a name counts only in the places of OpenShift.
func byOpenShift(s stray) bool {
	own := openshift.Namespace(s.id.Namespace) && s.id.Namespace != openshift.Operators ||
		s.id.Namespace == "" && strings.HasSuffix(s.id.Group, ".openshift.io") && s.id.Group != "user.openshift.io"
	found := false
	for _, m := range s.managers {
		switch {
		case m == "cluster-version-operator", m == "cluster-bootstrap", own && (openshift.Operator(m) || m == "machine-config-controller"):
			found = true
		case !components.Has(m):
			return false
		}
	}
	return found
}
