package order

import (
	"errors"
	"fmt"
	"strings"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
)

const dependsOnAnnotation = "config.kubernetes.io/depends-on"

const maxReferences = 1000

// dependsOn adds the dependencies from annotations. Each must be valid and refer to an object
// of the set.
func dependsOn(s *set, g *draft) manifests.Problems {
	var faults manifests.Problems
	for i, it := range s.Items {
		references := References(it)
		if len(references) > maxReferences {
			faults = append(faults, problemf(manifests.OrderFault,
				"%s: %s lists more than %d objects", it.Where(), dependsOnAnnotation, maxReferences))
			continue
		}
		for _, r := range references {
			if err := dependOn(s, g, i, r); err != nil {
				faults = append(faults, problemf(manifests.MissingDependency, "%s: %s: %v", it.Where(), dependsOnAnnotation, err))
			}
		}
	}
	return faults
}

// References returns the entries of the depends-on annotation of an object, also the invalid ones.
func References(it *index.Item) (references []string) {
	if value, ok := it.Annotations[dependsOnAnnotation]; ok {
		for r := range strings.SplitSeq(value, ",") {
			references = append(references, strings.TrimSpace(r))
		}
	}
	return references
}

func dependOn(s *set, g *draft, i int, reference string) error {
	id, err := ParseReference(reference)
	if err != nil {
		return err
	}
	dep, ok := s.Position(id)
	switch {
	case !ok:
		return fmt.Errorf("%s not found in the repository", id)
	case dep == i:
		return errors.New("an object cannot depend on itself")
	default:
		g.need(i, dep, Ready, Declared, "depends-on annotation")
	}
	return nil
}

// ParseReference parses group/kind/name or group/namespaces/namespace/kind/name. The group is
// empty for core kinds.
func ParseReference(text string) (manifests.ID, error) {
	var id manifests.ID
	switch f := strings.Split(text, "/"); {
	case len(f) == 3:
		id = manifests.ID{Group: f[0], Kind: f[1], Name: f[2]}
	case len(f) == 5 && f[1] == "namespaces" && f[2] != "":
		id = manifests.ID{Group: f[0], Namespace: f[2], Kind: f[3], Name: f[4]}
	}
	if id.Kind == "" || id.Name == "" {
		return id, fmt.Errorf("invalid reference %q; "+
			"use group/kind/name or group/namespaces/namespace/kind/name, with an empty group for core kinds", text)
	}
	return id, nil
}
