package render

import (
	"io"
	"regexp"

	"github.com/refloat-dev/refloat/manifests"
)

// successors maps the deprecated fields of a kustomization to the fields that replace them.
var successors = map[string]string{
	"bases": "resources", "commonLabels": "labels", "imageTags": "images",
	"patchesJson6902": "patches", "patchesStrategicMerge": "patches", "vars": "replacements",
}

// deprecations warns about the deprecated fields of a kustomization.
func (s *survey) deprecations(k *kustomization) {
	if !s.r.options.Deprecations {
		return
	}
	for i := 0; i < len(k.root.Content); i += 2 {
		key := k.root.Content[i]
		if successor, ok := successors[key.Value]; ok {
			at := manifests.Origin{File: k.file, Line: k.doc.at(key)}
			s.r.warnings.add(manifests.DeprecatedField.Warningf(at, "the field %s is deprecated; its replacement is %s", key.Value, successor))
		}
	}
}

var deprecationLine = regexp.MustCompile(`# Warning: '\w+' is deprecated\. Please use .*\n`)

// WithoutDeprecations returns a writer that drops the warnings which kustomize writes to os.Stderr.
// They name no file, come with every build and cannot be turned off. It passes on everything else at
// once, also a prompt without a newline.
func WithoutDeprecations(w io.Writer) io.Writer { return withoutDeprecations{w} }

type withoutDeprecations struct{ next io.Writer }

func (w withoutDeprecations) Write(p []byte) (int, error) {
	if _, err := w.next.Write(deprecationLine.ReplaceAll(p, nil)); err != nil {
		return 0, err
	}
	return len(p), nil
}
