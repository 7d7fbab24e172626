package render

import (
	"github.com/refloat-dev/refloat/manifests"
)

// DocumentOptions configure Documents.
type DocumentOptions struct {
	// LastKeyWins uses the last of duplicate keys, like Helm and kubectl, and adds a warning. It is
	// for generated text, where the user cannot see the duplicate in the source.
	LastKeyWins bool
	// GeneratedNames accepts objects that have only a generateName, as in Options.
	GeneratedNames bool
	// ForArgoCD is as in Options.
	ForArgoCD bool
	// PostRendered decodes like kustomize and the post-renderer of Flux. RawHooks exempts the hooks of Helm.
	PostRendered, RawHooks bool
}

// Documents decodes generated text, such as the output of a template or a decrypted file. It
// applies the same limits and checks, and skips the same documents, as for files of the repository.
// file names the text in errors, and lines refer to the text. Errors about content are *manifests.Problem.
func Documents(unit, file string, text []byte, o DocumentOptions) (objects []manifests.Object, warnings []manifests.Problem, err error) {
	r := newRenderer(nil, "", Options{GeneratedNames: o.GeneratedNames, ForArgoCD: o.ForArgoCD})
	r.lastKeyWins = o.LastKeyWins
	if len(text) > maxFileBytes {
		return nil, nil, inputErrorf(file, 0, "is %d bytes, more than the limit of %d for a manifest", len(text), maxFileBytes)
	}
	err = recovered(file, func() error {
		docs, err := r.documents(file, text)
		if err != nil {
			return err
		}
		for _, d := range docs {
			d.forFlux = o.PostRendered && (!o.RawHooks || field(d.annotations(), "helm.sh/hook") == nil)
			found, err := r.objects(unit, file, d)
			if err != nil {
				return err
			}
			if d.forFlux && len(found) == 1 && found[0].GetKind() == d.kind() {
				found[0].Written = string(d.text)
			}
			if objects = append(objects, found...); len(objects) > maxObjects {
				return inputErrorf(file, 0, "more than %d objects", maxObjects)
			}
		}
		return nil
	})
	if err != nil {
		return nil, nil, err
	}
	for i := range objects {
		r.warnings.add(normalize(&objects[i], "")...)
	}
	return objects, r.warnings.sorted(), nil
}
