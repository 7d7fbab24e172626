// Package admission holds the ValidatingAdmissionPolicies of Refloat. They check which user makes a
// change, which the schemas of the CustomResourceDefinitions cannot. Some policies only warn.
package admission

import (
	"bufio"
	"bytes"
	_ "embed"
	"errors"
	"fmt"
	"io"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	utilyaml "k8s.io/apimachinery/pkg/util/yaml"
	"sigs.k8s.io/yaml"
)

//go:embed policies.yaml
var policies []byte

// All returns all policies and their bindings, freshly decoded.
func All() ([]*unstructured.Unstructured, error) {
	var all []*unstructured.Unstructured
	documents := utilyaml.NewYAMLReader(bufio.NewReader(bytes.NewReader(policies)))
	for {
		document, err := documents.Read()
		if errors.Is(err, io.EOF) {
			return all, nil
		}
		if err != nil {
			return nil, fmt.Errorf("read the embedded policies: %w", err)
		}
		u := &unstructured.Unstructured{}
		if err := yaml.UnmarshalStrict(document, &u.Object); err != nil {
			return nil, fmt.Errorf("decode an embedded policy: %w", err)
		}
		all = append(all, u)
	}
}
