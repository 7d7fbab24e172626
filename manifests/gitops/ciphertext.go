package gitops

import (
	"cmp"
	"encoding/base64"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/render/sops"
)

var (
	// sopsValue matches an encrypted value. Text that only mentions the form does not match.
	sopsValue = regexp.MustCompile(`ENC\[AES256_GCM,data:[\w+/=]*,iv:[\w+/=]{16,},tag:[\w+/=]{16,},type:\w+\]`)
	// sopsCode matches the authentication code in the metadata of an encrypted file, in any format.
	sopsCode = regexp.MustCompile(`(\b|sops_)mac\\?"?\s*[:=]\s*\\?["']?ENC\[AES256_GCM,`)
)

// ciphertext is a string of an object that has encrypted values in it.
type ciphertext struct {
	field  string
	values []string
	// file is true if the string is a whole encrypted file, with its metadata.
	file bool
}

// ciphertexts returns the strings with encrypted values, sorted by field. It omits objects that
// are applied encrypted on purpose, or not at all.
func ciphertexts(o manifests.Object) (all []ciphertext) {
	if sops.Spared(o.Unstructured) || o.NeverWritten() {
		return nil
	}
	encoded := map[string]string{"Secret": "data", "ConfigMap": "binaryData"}[o.GetKind()]
	var path []string
	var walk func(value any)
	walk = func(value any) {
		switch v := value.(type) {
		case map[string]any:
			if v["sops"] != nil && v["kind"] == render.OpensItself { // also in the values of a chart
				return
			}
			for key, child := range v {
				path = append(path, key)
				walk(child)
				path = path[:len(path)-1]
			}
		case []any:
			for _, element := range v {
				walk(element)
			}
		case string:
			if path[0] == encoded {
				v = unencoded(v)
			}
			if values := sopsValues(v); values != nil {
				all = append(all, ciphertext{strings.Join(path, "."), values, sopsCode.MatchString(v)})
			}
		}
	}
	walk(o.Object)
	slices.SortStableFunc(all, func(a, b ciphertext) int { return cmp.Compare(a.field, b.field) })
	return all
}

func sopsValues(text string) []string {
	if !strings.Contains(text, "ENC[") {
		return nil
	}
	return sopsValue.FindAllString(text, -1)
}

// unencoded decodes base64, and returns other text as it is.
func unencoded(text string) string {
	if plain, err := base64.StdEncoding.DecodeString(text); err == nil {
		return string(plain)
	}
	return text
}

// stillEncrypted returns the fault of an object with an encrypted value.
func stillEncrypted(o manifests.Object, c ciphertext) error {
	fix := "check that a bootstrap Secret has its key, or encrypt the file again, because a copied value cannot be decrypted"
	if c.file {
		fix = "add the key to spec.bootstrapSecrets of a RecoveryPlan or to --bootstrap-file and, for Flux, set spec.decryption"
	}
	return render.ErrorAt(o.Origin, nil,
		"%s cannot be applied, because %s is still encrypted with SOPS: %s; if a program decrypts it, annotate the object with %s: disabled",
		o.ID(), sops.Printable(c.field), fix, sops.Switch)
}

// leftEncrypted returns the fault of a decrypted object that still has an encrypted value; nil if
// it has none. A whole file outside of a Secret is not a fault, because Flux never decrypts it
// there and a program may; see encryptedFiles.
func (w partialDecryptor) leftEncrypted(o manifests.Object) error {
	for _, c := range ciphertexts(o) {
		if c.file && o.GetKind() != "Secret" || o.GetKind() == "CustomResourceDefinition" { // a description can have an example
			continue
		}
		if _, err := w.keys.Object(o.DeepCopy()); err != nil && c.file {
			return errorAt(o.Origin, err)
		}
		return stillEncrypted(o, c)
	}
	return nil
}

// encryptedFiles returns a warning for each whole encrypted file that is applied as it is.
func encryptedFiles(objects []manifests.Object) (warnings []string) {
	for _, o := range objects {
		if o.GetKind() == "CustomResourceDefinition" { // they are large, and hold no files
			continue
		}
		for _, c := range ciphertexts(o) {
			warnings = append(warnings, fmt.Sprintf("%s: %s of %s is a file that is encrypted with SOPS, and is applied as it is; "+
				"if a program decrypts it, annotate the object with %s: disabled",
				o.Origin, sops.Printable(c.field), o.ID(), sops.Switch))
		}
	}
	return warnings
}

// undecryptable returns a fault for each object with an encrypted value that no key can decrypt,
// because it has no metadata. It is for callers without keys. For them, the values of encrypted
// documents also reach other objects, as through a chart.
func undecryptable(objects []manifests.Object) (faults []error) {
	found, documented := make([][]ciphertext, len(objects)), map[string]bool{}
	for i, o := range objects {
		if o.GroupKind() == index.CRD { // its schema is large, and a run searches it anyway
			continue
		}
		found[i] = ciphertexts(o)
		// A generator makes a key of each line of an encrypted env file, also of its metadata.
		whole := render.Sealed(o.Object) || slices.ContainsFunc(found[i], func(c ciphertext) bool {
			return strings.HasSuffix(c.field, ".sops_mac")
		})
		for _, c := range found[i] {
			for _, value := range c.values {
				documented[value] = documented[value] || whole || c.file
			}
		}
	}
	stray := func(c ciphertext) bool {
		return slices.ContainsFunc(c.values, func(value string) bool { return !documented[value] })
	}
	for i, o := range objects {
		if at := slices.IndexFunc(found[i], stray); at >= 0 {
			faults = append(faults, stillEncrypted(o, found[i][at]))
		}
	}
	return faults
}
