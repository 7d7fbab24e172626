package sops

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	utiljson "k8s.io/apimachinery/pkg/util/json"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/sortedmap"
	"github.com/refloat-dev/refloat/manifests"
)

// metadataKey is the field in which SOPS stores its metadata.
const metadataKey = "sops"

// Encrypted reports whether an object contains anything that Object decrypts.
func Encrypted(u *unstructured.Unstructured) bool {
	return u != nil && !Spared(u) && (manifests.HasSOPSData(u.Object) || len(embedded(u)) > 0)
}

// Switch is the annotation or label with which an object disables its decryption.
const Switch = "kustomize.toolkit.fluxcd.io/decrypt"

// Spared reports whether the object disables its decryption.
func Spared(u *unstructured.Unstructured) bool {
	return strings.EqualFold(u.GetAnnotations()[Switch], "disabled") || strings.EqualFold(u.GetLabels()[Switch], "disabled")
}

// Object decrypts an object in place and reports whether there was anything to decrypt. If it
// fails, the object is unchanged.
func (k *Keys) Object(u *unstructured.Unstructured) (changed bool, err error) {
	if u == nil || Spared(u) {
		return false, nil
	}
	if !manifests.HasSOPSData(u.Object) {
		return k.values(u)
	}
	content, err := json.Marshal(u.Object)
	if err != nil {
		return false, Damaged("it cannot be read")
	}
	a, err := k.ask(Request{Content: content})
	if err != nil {
		return false, err
	}
	var plain map[string]any
	if err := utiljson.Unmarshal(a.Content, &plain); err != nil {
		return false, Damaged("its content cannot be read")
	}
	u.Object = plain
	return true, nil
}

// embedded returns the values of a Secret that are SOPS documents, by key.
func embedded(u *unstructured.Unstructured) map[string][]byte {
	if gvk := u.GroupVersionKind(); gvk.Group != "" || gvk.Kind != "Secret" {
		return nil
	}
	data := nested.Map(u.Object, "data")
	found := map[string][]byte{}
	for key, v := range data {
		text, ok := v.(string)
		if !ok {
			continue
		}
		content, err := base64.StdEncoding.DecodeString(text)
		if err != nil || !marked(content) {
			continue
		}
		if _, ok := formatOf(key, content); ok {

			found[key] = content
		}
	}
	return found
}

// values decrypts the values of a Secret that are SOPS documents.
func (k *Keys) values(u *unstructured.Unstructured) (bool, error) {
	found := embedded(u)
	plain := make(map[string][]byte, len(found))
	for key, encrypted := range sortedmap.All(found) {
		content, _, err := k.File(key, encrypted)
		if err != nil {
			return false, fmt.Errorf("data[%s] %w", key, err)
		}
		plain[key] = content
	}
	data := nested.Map(u.Object, "data")
	for key, content := range plain {
		data[key] = base64.StdEncoding.EncodeToString(content)
	}
	return len(plain) > 0, nil
}

// marked is a quick check for words that every SOPS document contains.
func marked(content []byte) bool {
	return bytes.Contains(content, []byte("sops")) && bytes.Contains(content, []byte("mac"))
}
