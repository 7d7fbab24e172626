package deploy

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"
	"sync"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/validation"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/api/v1alpha1/admission"
	"github.com/refloat-dev/refloat/api/v1alpha1/crds"
)

// Part is a group of objects that is installed or left out as a whole.
type Part string

// The parts. The chart has a file for each.
const (
	// PartAPI has the CRDs and the admission policies that guard their objects.
	PartAPI Part = "api"
	// PartController has all other objects that every installation needs.
	PartController   Part = "controller"
	PartAnyProvider  Part = "any-provider"
	PartEverywhere   Part = "everywhere"
	PartOneNamespace Part = "one-namespace"
	PartGitOps       Part = "gitops"
	PartChangedBy    Part = "changed-by"
	PartNetwork      Part = "network"
	// PartMonitor needs the Prometheus Operator. Only the chart and kustomize install it.
	PartMonitor Part = "monitor"
	// PartShards has the rights for shards. Only the chart and kustomize install it.
	PartShards Part = "shards"
)

// Parts returns copies of the objects that the kustomizations in this directory list.
func Parts() (map[Part][]*unstructured.Unstructured, error) {
	shared, err := sharedParts()
	parts := map[Part][]*unstructured.Unstructured{}
	for part, objects := range shared {
		for _, u := range objects {
			parts[part] = append(parts[part], u.DeepCopy())
		}
	}
	return parts, err
}

// sharedParts decodes only once, because the CRDs are large.
var sharedParts = sync.OnceValues(decodeParts)

func decodeParts() (map[Part][]*unstructured.Unstructured, error) {
	api, err := apiObjects()
	if err != nil {
		return nil, err
	}
	names, err := listed(".", "one-namespace/bindings.yaml", "gitops", "changed-by", "monitor", "shards")
	if err != nil {
		return nil, err
	}
	parts := map[Part][]*unstructured.Unstructured{PartAPI: api}
	for _, name := range names {
		objects, err := decoded(name)
		if err != nil {
			return nil, err
		}
		parts[partOf(name)] = append(parts[partOf(name)], objects...)
	}
	return parts, nil
}

func partOf(file string) Part {
	dir := Part(path.Dir(file))
	switch {
	case file == "access/anyprovider.yaml":
		return PartAnyProvider
	case file == "controller/network.yaml":
		return PartNetwork
	case dir == PartMonitor, dir == PartShards, dir == PartEverywhere, dir == PartOneNamespace, dir == PartGitOps, dir == PartChangedBy:
		return dir
	}
	return PartController
}

// listed replaces each directory by the files that its kustomization lists.
func listed(resources ...string) ([]string, error) {
	var names []string
	for _, resource := range resources {
		if strings.HasPrefix(resource, "../api/") { // embedded in their own packages
			continue
		}
		if path.Ext(resource) == ".yaml" {
			names = append(names, resource)
			continue
		}
		raw, err := files.ReadFile(path.Join(resource, "kustomization.yaml"))
		if err != nil {
			return nil, fmt.Errorf("read an embedded kustomization: %w", err)
		}
		var k struct{ Resources []string }
		if err := yaml.Unmarshal(raw, &k); err != nil {
			return nil, fmt.Errorf("decode the kustomization in %s: %w", resource, err)
		}
		for i, r := range k.Resources {
			k.Resources[i] = path.Join(resource, r)
		}
		more, err := listed(k.Resources...)
		if err != nil {
			return nil, err
		}
		names = append(names, more...)
	}
	return names, nil
}

func apiObjects() ([]*unstructured.Unstructured, error) {
	definitions, err := crds.All()
	if err != nil {
		return nil, err
	}
	var objects []*unstructured.Unstructured
	for _, d := range definitions {
		content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(d)
		if err != nil {
			return nil, fmt.Errorf("convert %s: %w", d.Name, err)
		}
		delete(content, "status")
		objects = append(objects, &unstructured.Unstructured{Object: content})
	}
	policies, err := admission.All()
	return append(objects, policies...), err
}

// Options select the objects of an installation. The chart has a value for each.
type Options struct {
	Image string
	// Namespace of the controller and its accounts; empty for the default one. Another one must exist.
	Namespace string
	// WatchNamespace is the only namespace with plans; empty for all.
	WatchNamespace string
	// AnyProvider gives access to every kind in the API groups of providers.
	AnyProvider bool
	// GitOps allows Refloat to suspend Flux and Argo CD.
	GitOps bool
	// ChangedBy lets the API server record who changed a plan or a schedule.
	ChangedBy bool
	// NetworkPolicy limits the connections of the controller.
	NetworkPolicy bool
	// OpenShift leaves the group of the volumes to OpenShift, whose default policy refuses a fixed one.
	OpenShift bool
	// Args are additional flags of the controller.
	Args []string
}

// Objects returns the objects of an installation, in the order in which to apply them.
func Objects(o Options) ([]*unstructured.Unstructured, error) {
	parts, err := Parts()
	if err != nil {
		return nil, err
	}
	for _, name := range []string{o.Namespace, o.WatchNamespace} {
		if name != "" && len(validation.IsDNS1123Label(name)) > 0 {
			return nil, fmt.Errorf("%q is not the name of a namespace", name)
		}
	}
	var objects []*unstructured.Unstructured
	for part, wanted := range map[Part]bool{
		PartAPI: true, PartController: true, PartEverywhere: o.WatchNamespace == "", PartOneNamespace: o.WatchNamespace != "",
		PartAnyProvider: o.AnyProvider, PartGitOps: o.GitOps, PartChangedBy: o.ChangedBy, PartNetwork: o.NetworkPolicy,
	} {
		if wanted {
			objects = append(objects, Move(parts[part], o.Namespace)...)
		}
	}
	for _, u := range parts[PartOneNamespace] {
		u.SetNamespace(o.WatchNamespace)
	}
	Sort(objects)
	deployment := objects[len(objects)-1]
	if o.OpenShift {
		unstructured.RemoveNestedField(deployment.Object, "spec", "template", "spec", "securityContext", "fsGroup")
	}
	return objects, o.configure(Container(deployment))
}

func (o Options) configure(container map[string]any) error {
	args, _, err := unstructured.NestedStringSlice(container, "args")
	if err != nil || container == nil {
		return errors.New("the embedded Deployment has no container with arguments")
	}
	for _, arg := range o.Args {
		if !strings.HasPrefix(arg, "--") {
			return fmt.Errorf("%q is not a flag of the controller; write it as --NAME or --NAME=VALUE", arg)
		}
		if HasFlag(args, arg) || HasFlag([]string{"--namespace"}, arg) {
			return fmt.Errorf("the controller flag %s cannot be set, because the manifests depend on it", arg)
		}
		if HasFlag([]string{"--store", "--store-key"}, arg) {
			return errors.New("--store and --store-key cannot be set, because other commands in the pod would not know them. Set REFLOAT_STORE or REFLOAT_STORE_KEY with kubectl set env")
		}
	}
	if o.WatchNamespace != "" {
		args = append(args, "--namespace="+o.WatchNamespace)
	}
	container["image"] = o.Image
	return unstructured.SetNestedStringSlice(container, append(args, o.Args...), "args")
}

// HasFlag reports whether args contain the flag of arg, with any value.
func HasFlag(args []string, arg string) bool {
	name, _, _ := strings.Cut(arg, "=")
	return slices.ContainsFunc(args, func(a string) bool { return a == name || strings.HasPrefix(a, name+"=") })
}

// Container returns the controller's container inside a Deployment, not a copy; nil if it has none.
func Container(deployment *unstructured.Unstructured) map[string]any {
	return named(deployment.Object, "controller", "spec", "template", "spec", "containers")
}

// Volume returns a volume inside a Deployment, like Container.
func Volume(deployment *unstructured.Unstructured, name string) map[string]any {
	return named(deployment.Object, name, "spec", "template", "spec", "volumes")
}

// Variable returns an environment variable of the controller inside a Deployment, like Container.
func Variable(deployment *unstructured.Unstructured, name string) map[string]any {
	return named(Container(deployment), name, "env")
}

func named(object map[string]any, name string, list ...string) map[string]any {
	value, _, _ := unstructured.NestedFieldNoCopy(object, list...)
	items, _ := value.([]any)
	for _, item := range items {
		if m, ok := item.(map[string]any); ok && m["name"] == name {
			return m
		}
	}
	return nil
}

// Sort puts objects in the order in which to apply them. Admission policies come before the rights
// that they restrict, and the controller comes last.
func Sort(objects []*unstructured.Unstructured) {
	kinds := []string{
		"Namespace", "CustomResourceDefinition", "ValidatingAdmissionPolicy", "ValidatingAdmissionPolicyBinding",
		"MutatingAdmissionPolicy", "MutatingAdmissionPolicyBinding", "ServiceAccount", "ClusterRole", "Role", "*", "Deployment",
	}
	rank := func(u *unstructured.Unstructured) int {
		if i := slices.Index(kinds, u.GetKind()); i >= 0 {
			return i
		}
		return slices.Index(kinds, "*")
	}
	slices.SortFunc(objects, func(a, b *unstructured.Unstructured) int {
		return cmp.Or(cmp.Compare(rank(a), rank(b)), cmp.Compare(a.GetKind(), b.GetKind()),
			cmp.Compare(a.GetNamespace(), b.GetNamespace()), cmp.Compare(a.GetName(), b.GetName()))
	})
}

// YAML returns the objects as YAML documents.
func YAML(objects []*unstructured.Unstructured) ([]byte, error) {
	documents := make([][]byte, len(objects))
	for i, u := range objects {
		var err error
		if documents[i], err = yaml.Marshal(u.Object); err != nil {
			return nil, fmt.Errorf("encode %s %s: %w", u.GetKind(), u.GetName(), err)
		}
	}
	return bytes.Join(documents, []byte("---\n")), nil
}
