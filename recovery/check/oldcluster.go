package check

import (
	"fmt"
	"strings"

	"github.com/refloat-dev/refloat/manifests"
)

// identity is a value that the present cluster has and the next one does not.
type identity struct {
	// Is completes a sentence about the cluster, such as "the address of its API server".
	Is string
	// MayReturn is true if the next cluster can get the same value, such as the name of a node.
	MayReturn bool
	// Volume is true for the name of a volume, which the disk behind a committed PersistentVolume often has, too.
	Volume bool
}

const (
	// maxNamed limits the findings of namesOldCluster.
	maxNamed = 5
	// shortestIdentity keeps a name such as node-1 from matching by chance.
	shortestIdentity = 8
)

// namesOldCluster returns a finding for each object that has an identity of the present cluster as a whole word.
func namesOldCluster(objects []manifests.Object, identities map[string]identity) (found []Finding) {
	byWord := map[string]identity{}
	for value, id := range identities {
		if len(value) >= shortestIdentity && strings.ContainsAny(value, "0123456789.") {
			byWord[strings.ToLower(value)] = id
		}
	}
	for _, o := range objects {
		if o.GetKind() == "PersistentVolume" {
			delete(byWord, o.GetName())
		}
	}
	for _, o := range objects {
		if len(found) < maxNamed && o.GetKind() != "CustomResourceDefinition" {
			found = append(found, named(o, byWord)...)
		}
	}
	return found
}

// named returns the most certain finding of an object, if it has any.
func named(o manifests.Object, byWord map[string]identity) (found []Finding) {
	manifests.EachText(o.Unstructured, func(field func() string, text string) {
		for word := range strings.FieldsFuncSeq(text, outsideOfName) {
			if len(word) < shortestIdentity || len(found) > 0 && found[0].Severity == Blocker {
				continue
			}
			word = strings.ToLower(strings.Trim(word, ".-"))
			if id, is := byWord[word]; is && (!id.Volume || o.GetKind() != "PersistentVolume") {
				message := fmt.Sprintf("%s (%s) names the present cluster in %s: %s is %s", o.ID(), o.Origin, field(), word, id.Is)
				found = blocker(message, "remove it from the repository")
				if id.MayReturn {
					found[0].Severity = Warning
				}
			}
		}
	})
	return found
}

func outsideOfName(r rune) bool {
	return r != '-' && r != '.' && (r < '0' || r > '9') && (r < 'a' || r > 'z') && (r < 'A' || r > 'Z')
}
