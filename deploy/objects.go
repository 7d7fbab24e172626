package deploy

import (
	"bytes"
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/api/v1beta1/admission"
	"github.com/refloat-dev/refloat/api/v1beta1/crds"
	"github.com/refloat-dev/refloat/internal/nested"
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
	// PartMonitor needs the Prometheus Operator.
	PartMonitor Part = "monitor"
	// PartShards has the rights for shards.
	PartShards Part = "shards"
)

// Parts returns the objects that the kustomizations in this directory list, freshly decoded.
func Parts() (map[Part][]*unstructured.Unstructured, error) {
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

// Objects returns the objects of the default installation, in the order in which to apply them.
func Objects(image string) ([]*unstructured.Unstructured, error) {
	parts, err := Parts()
	if err != nil {
		return nil, err
	}
	objects := slices.Concat(parts[PartAPI], parts[PartController], parts[PartEverywhere], parts[PartAnyProvider], parts[PartNetwork])
	Sort(objects)
	deployment := objects[len(objects)-1]
	Container(deployment)["image"] = image
	return objects, nil
}

// Container returns the controller's container inside a Deployment, not a copy; nil if it has none.
func Container(deployment *unstructured.Unstructured) map[string]any {
	return named(deployment.Object, "controller", "spec", "template", "spec", "containers")
}

func named(object map[string]any, name string, list ...string) map[string]any {
	for _, m := range nested.Maps(object, list...) {
		if m["name"] == name {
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
