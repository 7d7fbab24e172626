// Package install installs, upgrades and removes Refloat on a management cluster. It never deletes
// a namespace, a Cluster or the volume with the recovery points.
package install

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"golang.org/x/mod/semver"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/deploy"
)

// repository has the images of releases. The linker sets it in a release.
var repository = ""

// Installation is the state of Refloat on a cluster.
type Installation struct {
	deploy.Options
	// Version is empty if another tool installed Refloat.
	Version string
}

// Current returns the installation on the cluster; nil if it has no controller. It reads the options
// from the objects, so they include changes that users made with kubectl.
func (i *Installer) Current(ctx context.Context) (*Installation, error) {
	parts, err := deploy.Parts()
	if err != nil {
		return nil, err
	}
	namespace, err := deploy.InstalledIn(ctx, i.Client)
	if err != nil {
		return nil, err
	}
	for part := range parts {
		parts[part] = deploy.Move(parts[part], namespace)
	}
	deploy.Sort(parts[deploy.PartController])
	shipped := last(parts[deploy.PartController])
	live, err := i.get(ctx, shipped)
	if live == nil {
		return nil, err
	}
	if tool := managedBy(live); tool != "" {
		return nil, fmt.Errorf("%s manages this installation of Refloat; change or remove it with %[1]s", tool)
	}
	current := &Installation{Version: live.GetAnnotations()[versionAnnotation]}
	current.Namespace = namespace
	current.Image, _, _ = unstructured.NestedString(deploy.Container(live), "image")
	current.WatchNamespace, current.Args = addedArgs(argsOf(live), argsOf(shipped))
	for part, installed := range map[deploy.Part]*bool{
		deploy.PartAnyProvider: &current.AnyProvider, deploy.PartGitOps: &current.GitOps, deploy.PartChangedBy: &current.ChangedBy,
		deploy.PartNetwork: &current.NetworkPolicy,
	} {
		found, err := i.existing(ctx, parts[part])
		if err != nil {
			return nil, err
		}
		*installed = len(found) > 0
	}
	return current, nil
}

func last(objects []*unstructured.Unstructured) *unstructured.Unstructured {
	return objects[len(objects)-1]
}

func argsOf(deployment *unstructured.Unstructured) []string {
	args, _, _ := unstructured.NestedStringSlice(deploy.Container(deployment), "args")
	return args
}

// managedBy returns the tool that would undo changes to an object, or "".
func managedBy(u *unstructured.Unstructured) string {
	labels, annotations := u.GetLabels(), u.GetAnnotations()
	switch {
	case labels["kustomize.toolkit.fluxcd.io/name"] != "", labels["helm.toolkit.fluxcd.io/name"] != "":
		return "Flux"
	case annotations["meta.helm.sh/release-name"] != "":
		return "Helm"
	case annotations["argocd.argoproj.io/tracking-id"] != "", labels["argocd.argoproj.io/instance"] != "", labels["app.kubernetes.io/instance"] != "":
		return "Argo CD"
	}
	return ""
}

// addedArgs returns the namespace and the other flags that a user added to the shipped ones, each as
// --NAME or --NAME=VALUE.
func addedArgs(live, shipped []string) (namespace string, added []string) {
	long := map[string]string{"-n": "--namespace", "-v": "--verbose"}
	var flags []string
	for _, arg := range live {
		name, value, hasValue := strings.Cut(arg, "=")
		switch {
		case hasValue && strings.HasPrefix(arg, "-"):
			flags = append(flags, cmp.Or(long[name], name)+"="+value)
		case strings.HasPrefix(arg, "-"):
			flags = append(flags, cmp.Or(long[name], name))
		case len(flags) > 0: // the controller takes no arguments, so this is a value
			flags[len(flags)-1] += "=" + arg
		}
	}
	for _, flag := range flags {
		if value, ok := strings.CutPrefix(flag, "--namespace="); ok {
			namespace = value
		} else if !deploy.HasFlag(shipped, flag) {
			added = append(added, flag)
		}
	}
	return namespace, added
}

// DefaultImage returns the image for a version if the user names none; "" if it is unknown.
func DefaultImage(current *Installation, version string) string {
	return defaultImage(current, repository, version)
}

func defaultImage(current *Installation, released, version string) string {
	switch {
	case current != nil && current.Version == version:
		return current.Image
	case released == "":
		return ""
	case current == nil:
		return released + ":" + version
	}
	// The repository stays, because it may be a mirror.
	image, _, _ := strings.Cut(current.Image, "@")
	if colon := strings.LastIndex(image, ":"); colon > strings.LastIndex(image, "/") {
		image = image[:colon]
	}
	return image + ":" + version
}

// older reports whether version a is an earlier release than b. It ignores suffixes, because git
// describe adds one to commits after a release.
func older(a, b string) bool {
	a, _, _ = strings.Cut(a, "-")
	b, _, _ = strings.Cut(b, "-")
	return semver.IsValid(a) && semver.IsValid(b) && semver.Compare(a, b) < 0
}

// keepTuning copies the settings that users adjust with kubectl from the live Deployment. Fields that
// the manifests do not set stay anyway.
func keepTuning(desired, live *unstructured.Unstructured) error {
	if resources, ok := deploy.Container(live)["resources"]; ok {
		deploy.Container(desired)["resources"] = resources
	}
	keep := func(find func(*unstructured.Unstructured, string) map[string]any, names ...string) {
		for _, name := range names {
			if have, want := find(live, name), find(desired, name); have != nil {
				clear(want)
				maps.Copy(want, have)
			}
		}
	}
	keep(deploy.Volume, "cache", "store")
	keep(deploy.Variable, "REFLOAT_STORE", "REFLOAT_STORE_KEY")
	return unstructured.SetNestedField(desired.Object, replicasOf(live), "spec", "replicas")
}

func replicasOf(deployment *unstructured.Unstructured) int64 {
	replicas, _, _ := unstructured.NestedInt64(deployment.Object, "spec", "replicas")
	return replicas
}

// without returns the objects that are not among the others.
func without(objects, others []*unstructured.Unstructured) []*unstructured.Unstructured {
	return slices.DeleteFunc(slices.Clone(objects), func(u *unstructured.Unstructured) bool {
		return slices.ContainsFunc(others, func(o *unstructured.Unstructured) bool { return nameOf(o) == nameOf(u) })
	})
}
