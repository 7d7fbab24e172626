package helper

import "encoding/json"

// SpecFunction is the name of the function that answers a SpecRequest with the violated rules, as a
// list of strings.
const SpecFunction = "spec"

// SpecRequest asks whether an API server would accept the spec of a new object of Refloat's API.
type SpecRequest struct {
	Kind string
	Spec json.RawMessage
}
