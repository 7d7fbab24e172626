package flux

import (
	"bytes"
	"cmp"
	"encoding/base64"
	"fmt"
	"strings"
	"sync"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/render"
)

// data returns the data of a ConfigMap or Secret in the definition's namespace; nil without an
// error if it is optional and missing.
func (r *reader) data(field, kind, name string, optional bool) (map[string][]byte, error) {
	gk := index.ConfigMap
	switch kind {
	case "ConfigMap":
	case "Secret":
		gk = index.Secret
	default:
		return nil, r.faultf(field, "has kind %q; use ConfigMap or Secret", kind)
	}
	id := r.id(gk, "", name)
	o, ok := r.state.Get(id)
	switch {
	case ok && manifests.HasSOPSData(o.Object) && r.closed:
		r.warnf("%s uses values from %s, which is encrypted, so their effect is not checked", field, id)
		return placeholders(o), nil
	case ok && manifests.HasSOPSData(o.Object):
		return nil, r.notYetf(field, "needs %s, which is still encrypted at %s: %w", id, o.Origin, manifests.NoBootstrapSecret)
	case ok:
		data, err := dataOf(o)
		if err != nil {
			return nil, r.faultf(field, "names %s, which cannot be read: %w", id, err)
		}
		return data, nil
	case optional && !r.waitForOptional:
		return nil, nil
	}
	return nil, &NotYetError{Needs: id, Err: r.faultf(field,
		"needs %s, which is not in the repository: %w", id, manifests.NoBootstrapSecret)}
}

// goesWithout records that the definition is rendered without an object of Expander.Unknown, which format names.
func (r *reader) goesWithout(id manifests.ID, format string) {
	gap := manifests.Problemf(manifests.NotChecked, r.def.Origin, format, id)
	gap.Object, gap.Subject, gap.Err = r.def.ID(), id.String(), manifests.NoBootstrapSecret
	gap.Missing = id
	r.incomplete, r.warnings = true, append(r.warnings, gap)
}

// lookup implements ChartRequest.Lookup. Flux would find these objects, and would not correct a release that was
// rendered without them.
func (r *reader) lookup(id manifests.ID) (manifests.Object, map[string][]byte, bool) {
	o, found := r.state.Get(id)
	if !found || o.Origin.Unit == r.unit || manifests.HasSOPSData(o.Object) {
		return o, nil, false
	}
	data, err := dataOf(o)
	return o, data, err == nil
}

// placeholders returns the keys of an encrypted object, with a placeholder for each value.
func placeholders(o manifests.Object) map[string][]byte {
	data := map[string][]byte{}
	for _, field := range []string{"data", "stringData"} {
		for key := range nested.Map(o.Object, field) {
			data[key] = []byte(manifests.Encrypted)
		}
	}
	return data
}

// dataOf returns the data of a ConfigMap or Secret.
func dataOf(o manifests.Object) (map[string][]byte, error) {
	data := map[string][]byte{}
	plain, encoded := "data", "binaryData"
	if o.GetKind() == "Secret" {
		plain, encoded = "stringData", "data"
	}
	for _, field := range []string{encoded, plain} {
		entries, ok := o.Object[field].(map[string]any)
		if !ok && o.Object[field] != nil {
			return nil, fmt.Errorf("its %s is not a mapping", field)
		}
		for key, v := range entries {
			text, ok := v.(string)
			if !ok {
				return nil, fmt.Errorf("its %s[%q] is not a string", field, key)
			}
			value := []byte(text)
			if field == encoded {
				var err error
				if value, err = base64.StdEncoding.DecodeString(strings.Join(strings.Fields(text), "")); err != nil {
					return nil, fmt.Errorf("its %s[%q] is not base64", field, key)
				}
			}
			data[key] = value
		}
	}
	return data, nil
}

// decrypter returns the decrypter for spec.decryption; nil if the field is not set.
func (e *Expander) decrypter(r *reader, d *decryption) (render.Decrypter, error) {
	if d == nil {
		return nil, nil
	}
	if d.Provider != "" && d.Provider != "sops" {
		return nil, r.faultf("spec.decryption.provider", "is %q; only sops is supported", d.Provider)
	}
	var keys map[string][]byte
	if d.SecretRef != nil && !e.Closed {
		var err error
		if keys, err = r.data("spec.decryption.secretRef", "Secret", d.SecretRef.Name, true); err != nil {
			return nil, err
		}
		if keys == nil {
			return switchable{locked(fmt.Sprintf("its keys are in Secret %s/%s, which is not in the repository: "+
				"add it to spec.bootstrapSecrets of a RecoveryPlan or to --bootstrap-file",
				r.def.GetNamespace(), d.SecretRef.Name))}, nil
		}
	}
	made, err := e.Decryption(keys)
	if err != nil {
		return nil, r.faultf("spec.decryption", "cannot be used: %w", err)
	}
	if r.NoCommentRules {
		made = &beforeCommentRules{Decrypter: made, r: r}
	}
	return switchable{made}, nil
}

// beforeCommentRules warns once if an object is encrypted in a way that the installed Flux cannot decrypt.
type beforeCommentRules struct {
	render.Decrypter
	r    *reader
	once sync.Once
}

func (b *beforeCommentRules) Object(u *unstructured.Unstructured) (bool, error) {
	if nested.String(u.Object, "sops", "encrypted_comment_regex")+nested.String(u.Object, "sops", "unencrypted_comment_regex") != "" {
		b.once.Do(func() {
			b.r.pitfallf(manifests.FluxWillFail, b.r.def.Origin, "%s: Flux will fail to decrypt %s %s, "+
				"because comments select its encrypted values: "+
				"upgrade to Flux 2.10, or use encrypted_regex", b.r.unit, u.GetKind(), u.GetName())
		})
	}
	return b.Decrypter.Object(u)
}

// switchable skips objects that disable decryption.
type switchable struct{ render.Decrypter }

func (s switchable) Object(u *unstructured.Unstructured) (bool, error) {
	if metadataSays(u.Object, kustomizeGroup+"/decrypt", "disabled") {
		return false, nil
	}
	return s.Decrypter.Object(u)
}

// locked has no keys. Encrypted files are an error, all others pass.
type locked string

func (l locked) File(_ string, content []byte) ([]byte, bool, error) {
	if bytes.Contains(content, []byte(render.Ciphertext)) {
		return nil, false, fmt.Errorf("is encrypted and cannot be decrypted: %s", string(l))
	}
	return content, false, nil
}

func (l locked) Object(u *unstructured.Unstructured) (bool, error) {
	if manifests.HasSOPSData(u.Object) {
		return false, fmt.Errorf("is encrypted and cannot be decrypted: %s", string(l))
	}
	return false, nil
}

// Delegated returns the unit of a definition that is left to Flux because of an input.
func Delegated(def manifests.Object, input manifests.ID) manifests.Unit {
	unit := manifests.Unit{Name: UnitName(def.ID()), Definition: def.ID(), Origin: def.Origin, Input: input}
	for _, on := range DependsOn(def) {
		unit.After = append(unit.After, manifests.Dependency{Unit: UnitName(on), Reason: "spec.dependsOn"})
	}
	return unit
}

// DependsOn returns the objects in spec.dependsOn of a definition.
func DependsOn(def manifests.Object) (ids []manifests.ID) {
	for _, entry := range nested.Maps(def.Object, "spec", "dependsOn") {
		namespace := cmp.Or(nested.String(entry, "namespace"), def.GetNamespace())
		ids = append(ids, manifests.NewID(def.GroupKind(), namespace, nested.String(entry, "name")))
	}
	return ids
}
