package try

import (
	"bytes"
	"cmp"
	"io/fs"
	"path"
	"slices"

	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/try/entry"
)

// repeatedFiles returns the Helmfiles that add nothing to the objects: Flux or Argo CD deploys each of their charts to
// the same namespace.
func repeatedFiles(tree fs.FS, survey *entry.Survey, objects []manifests.Object) (files []string) {
	for _, u := range survey.Unread {
		content, _ := fs.ReadFile(tree, u.File) // a file that cannot be read has no releases, and stays a gap
		var file map[string]any
		if u.Tool.Namespaces(content) == nil || yaml.Unmarshal(content, &file) != nil {
			continue
		}
		deployed := slices.DeleteFunc(nested.Maps(file, "releases"), func(release map[string]any) bool {
			return !slices.ContainsFunc(objects, func(o manifests.Object) bool { return deploys(o, release) })
		})
		if len(deployed) > 0 && len(deployed) == bytes.Count(content, []byte("chart:")) { // further documents can have more
			files = append(files, u.File)
		}
	}
	return files
}

// deploys reports whether an object is a HelmRelease or an Application with the chart and the namespace of a release.
func deploys(o manifests.Object, release map[string]any) bool {
	spec := nested.Map(o.Object, "spec")
	chart := cmp.Or(nested.String(spec, "chart", "spec", "chart"), nested.String(spec, "source", "chart"))
	namespace := cmp.Or(nested.String(spec, "targetNamespace"), nested.String(spec, "destination", "namespace"), o.GetNamespace())
	return chart == path.Base(nested.String(release, "chart")) && namespace == release["namespace"]
}
