package verdict

import (
	"fmt"
	"strings"

	"github.com/refloat-dev/refloat/manifests"
)

// Identity is a value that the present cluster has and the next one does not.
type Identity struct {
	// Is completes a sentence about the cluster, such as "the address of its API server".
	Is string
	// MayReturn is true if the next cluster can get the same value, such as the name of a node.
	MayReturn bool
	// Volume is true for the name of a volume, which the disk behind a committed PersistentVolume often has, too.
	Volume bool
}

const (
	// maxNamed limits the faults of NamesOldCluster.
	maxNamed = 5
	// shortestIdentity keeps a name such as node-1 from matching by chance.
	shortestIdentity = 8
)

// NamesOldCluster returns a fault for each object that has an identity of the present cluster as a whole word.
func NamesOldCluster(objects []manifests.Object, identities map[string]Identity) (faults []Fault) {
	byWord := map[string]Identity{}
	for value, identity := range identities {
		if len(value) >= shortestIdentity && strings.ContainsAny(value, "0123456789.") {
			byWord[strings.ToLower(value)] = identity
		}
	}
	for _, o := range objects {
		if o.GetKind() == "PersistentVolume" {
			delete(byWord, o.GetName())
		}
	}
	for _, o := range objects {
		if len(faults) < maxNamed && o.GetKind() != "CustomResourceDefinition" {
			faults = append(faults, named(o, byWord)...)
		}
	}
	return faults
}

// named returns the most certain fault of an object, if it has any.
func named(o manifests.Object, byWord map[string]Identity) (found []Fault) {
	manifests.EachText(o.Unstructured, func(field func() string, text string) {
		for word := range strings.FieldsFuncSeq(text, outsideOfName) {
			if len(word) < shortestIdentity || len(found) > 0 && !found[0].Warning {
				continue
			}
			word = strings.ToLower(strings.Trim(word, ".-"))
			if identity, is := byWord[word]; is && (!identity.Volume || o.GetKind() != "PersistentVolume") {
				found = []Fault{{
					Check:   CheckOldCluster,
					Warning: identity.MayReturn,
					Message: fmt.Sprintf("%s (%s) names the present cluster in %s: %s is %s; remove it from the repository",
						o.ID(), o.Origin, field(), word, identity.Is),
				}}
			}
		}
	})
	return found
}

func outsideOfName(r rune) bool {
	return r != '-' && r != '.' && (r < '0' || r > '9') && (r < 'a' || r > 'z') && (r < 'A' || r > 'Z')
}
