package lint

import (
	"bytes"
	"cmp"
	"errors"
	"path"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/render/helm"
)

// FaultsOf splits a rendering error into faults. It returns nil if the error is not about the
// content of files.
func FaultsOf(err error) []manifests.Problem {
	if all, ok := err.(interface{ Unwrap() []error }); ok {
		var out []manifests.Problem
		for _, e := range all.Unwrap() {
			out = append(out, FaultsOf(e)...)
		}
		return out
	}
	// A definition's problem can wrap one with the exact place in a file.
	found := cmp.Or(
		manifests.FindProblem(err, func(p *manifests.Problem) bool { return p.Object == manifests.ID{} }),
		manifests.FindProblem(err, func(*manifests.Problem) bool { return true }),
	)
	if found == nil {
		return nil
	}
	f := *found
	f.Err = err
	if errors.Is(err, render.ErrRemote) || errors.Is(err, render.ErrProgram) { // the file is valid, and Argo CD or Flux may render it
		f.Rule = manifests.NotChecked
	}
	return []manifests.Problem{f}
}

// Closed is a decrypter that decrypts nothing. The lint rules only need names and keys, which
// SOPS does not encrypt.
type Closed struct{}

var _ render.Decrypter = Closed{}

// Decrypter implements flux.Decryption.
func (c Closed) Decrypter(string, map[string][]byte) (render.Decrypter, error) { return c, nil }

// Object changes nothing. It omits an object if its kind is encrypted.
func (Closed) Object(u *unstructured.Unstructured) (bool, error) {
	if strings.HasPrefix(u.GetKind(), render.Ciphertext) || strings.HasPrefix(u.GetAPIVersion(), render.Ciphertext) {
		return false, render.ErrFullyEncrypted
	}
	return false, nil
}

// File removes encrypted values from a patch or from the values of a chart, because they would
// be invalid there.
func (Closed) File(_ string, content []byte) ([]byte, bool, error) {
	var patch map[string]any
	if !bytes.Contains(content, []byte(render.Ciphertext)) || yaml.Unmarshal(content, &patch) != nil || patch["sops"] == nil {
		return content, false, nil
	}
	delete(patch, "sops")
	readable(patch)
	plain, err := yaml.Marshal(patch)
	return plain, err == nil, err
}

// readable removes encrypted values. It removes a list that contains one completely, because an
// element without the value would be different.
func readable(part map[string]any) {
	for key, value := range part {
		if fields, ok := value.(map[string]any); ok {
			readable(fields)
		} else if nested.Any(value, encrypted) {
			delete(part, key)
		}
	}
}

// encrypted reports whether a value is an encrypted string.
func encrypted(value any) bool {
	s, _ := value.(string)
	return strings.HasPrefix(s, render.Ciphertext)
}

// Encrypted returns a message about the objects that were checked without their values. It is
// empty if there are none.
func Encrypted(objects []manifests.Object) string {
	var names []string
	for _, o := range objects {
		if nested.Map(o.Object, "sops") != nil {
			names = append(names, o.ID().String())
		}
	}
	if len(names) == 0 {
		return ""
	}
	return "encrypted, so only names and keys were checked: " + text.List(names, 5, ", ")
}

// fileFaults adds the faults of files as findings.
func fileFaults(c *checker) {
	for _, f := range c.in.Faults {
		name := cmp.Or(f.Rule, "invalid-manifest")
		obstacle := manifests.ObstacleOf(f.Err)
		fetch, unfetched := errors.AsType[*manifests.FetchError](f.Err)
		if unfetched && mirroredAddress(c, fetch.URL) {
			name = manifests.NotChecked // lint does not have the credentials of a plan's mirror
		}
		out := withoutObject(name, f.Origin, strings.ReplaceAll(f.Message, "\n", " "))
		out.Subject = sharedCause(obstacle)
		out.chart = errors.Is(f.Err, errChartSkipped)
		switch {
		case name == manifests.MissingDependency && slices.ContainsFunc(c.Items, func(it *item) bool {
			return it.Origin.File == f.File && len(fluxDependencies(it)) > 0
		}):
			continue // dependsOn reports it with the object
		case f.Fix != "":
			out.Fix = f.Fix
		case name == manifests.NotChecked:
			out.Fix = uncheckedFix(obstacle)
		case unfetched:
			out.Fix = "Check the address, name and version of the chart, and its credentials."
		case errors.As(f.Err, new(*helm.TemplateError)):
			out.Fix = "Correct the template, or set the value that it needs. helm template shows the same error."
		case name == "invalid-manifest" && strings.HasPrefix(strings.ToLower(path.Base(f.File)), "kustomization"):
			out.Fix = "Change the kustomization or the files that it lists, until kustomize build " + path.Dir(f.File) + " works."
		}
		c.found = append(c.found, out)
	}
}
