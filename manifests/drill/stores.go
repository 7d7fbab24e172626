package drill

import (
	"maps"
	"regexp"
	"slices"

	"github.com/refloat-dev/refloat/internal/sortedmap"
)

var (
	bucketField     = regexp.MustCompile(`(?i)bucket(name)?$`)
	bucketURL       = regexp.MustCompile(`^(s3a?|gs|gcs|az|azblob|azure|abfss?|swift|b2):`)
	endpointField   = regexp.MustCompile(`(?i)endpoint(url)?$`)
	credentialField = regexp.MustCompile(`(?i)secret|credential`)
)

// storeOf returns the field in which a spec names an object store, if it also has credentials. These can be anywhere
// for a bucket. For an endpoint they must be beside it, because many endpoints are not stores.
func storeOf(spec map[string]any) (field string) {
	var bucket, endpoint string
	credentials := false
	eachMap(spec, "spec", deepest, func(path string, fields map[string]any) {
		names := slices.Sorted(maps.Keys(fields))
		beside := slices.ContainsFunc(names, credentialField.MatchString)
		credentials = credentials || beside
		for _, name := range names {
			switch text, _ := fields[name].(string); {
			case text == "":
			case bucket == "" && (bucketField.MatchString(name) || bucketURL.MatchString(text)):
				bucket = path + "." + name
			case endpoint == "" && beside && endpointField.MatchString(name):
				endpoint = path + "." + name
			}
		}
	})
	if bucket != "" && credentials {
		return bucket
	}
	return endpoint
}

// eachMap visits the maps in a value, in a fixed order. Paths do not have the indexes of lists.
func eachMap(value any, path string, depth int, visit func(path string, fields map[string]any)) {
	if depth == 0 {
		return
	}
	switch v := value.(type) {
	case map[string]any:
		visit(path, v)
		for name, field := range sortedmap.All(v) {
			eachMap(field, path+"."+name, depth-1, visit)
		}
	case []any:
		for _, element := range v {
			eachMap(element, path, depth-1, visit)
		}
	}
}
