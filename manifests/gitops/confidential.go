package gitops

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/redact"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/render/sops"
)

// noting is a Decrypter that records the decrypted values, so that they can be redacted.
type noting struct {
	render.Decrypter
	opened *redact.Texts
}

// Object implements render.Decrypter.
func (n noting) Object(u *unstructured.Unstructured) (bool, error) {
	var before []string
	if render.Sealed(u.Object) {
		before = redact.Leaves(u.Object)
	}
	changed, err := n.Decrypter.Object(u)
	if err == nil && changed && len(before) > 0 { // the values of a Secret are recorded at the end
		n.note(redact.Leaves(u.Object), before)
	}
	return changed, err
}

// File implements render.Decrypter.
func (n noting) File(name string, content []byte) ([]byte, bool, error) {
	plain, changed, err := n.Decrypter.File(name, content)
	if err == nil && changed {
		n.note(redact.In(plain), redact.In(content))
	}
	return plain, changed, err
}

func (n noting) note(texts, before []string) {
	known := sets.New(before...)
	for _, text := range texts {
		if !known.Has(text) {
			n.opened.Add(text)
		}
	}
}

// decryptionOf returns the decryption for the keys that a Kustomization names. It records the values, too.
func decryptionOf(o Options, opened *redact.Texts) flux.Decryption {
	return func(data map[string][]byte) (render.Decrypter, error) {
		if o.Mode.keyless() {
			return o.Decrypt, nil
		}
		keys, err := sops.ReadKeys(data)
		return noting{keys, opened}, err
	}
}

// noteSecrets adds the values of Secrets, because definitions may copy them into other objects.
func noteSecrets(into *redact.Texts, lists ...[]manifests.Object) {
	for _, objects := range lists {
		for _, o := range objects {
			if o.GroupKind() == index.Secret {
				into.AddSecret(o.Unstructured)
			}
		}
	}
}

// private returns the decrypted values, also without base64, and those of the bootstrap Secrets.
func (d *driver) private() *redact.Texts {
	all := redact.Union(d.opened)
	noteSecrets(all, d.given[:len(d.options.BootstrapSecrets)])
	for _, o := range d.state.List(index.Secret) {
		if d.opened.Within([]any{o.Object["data"], o.Object["stringData"]}) {
			all.AddSecret(o.Unstructured)
		}
	}
	return all
}

// hide removes private values from the messages. Variables can put them into any field that one quotes.
func (r *Result) hide(private *redact.Texts) {
	r.Private = private
	for _, problems := range []manifests.Problems{r.Warnings, r.Skipped, r.Faults} {
		for i, p := range problems {
			problems[i] = p.Scrubbed(private.Scrub)
		}
	}
}
