package helm

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"slices"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/redact"
)

// Existing is a Secret or ConfigMap that the cluster will have when the chart is installed.
type Existing struct {
	Labels, Annotations map[string]string
	// Data has the values, without base64.
	Data map[string][]byte
}

// maxLookupRounds limits the renderings for a chart that takes the name for a lookup from the result of another.
const maxLookupRounds = 4

// withLookups renders the chart again for as long as it asks for more objects that exist. The child process cannot
// ask for them while it renders.
func (e *Engine) withLookups(ctx context.Context, j *job) (*Result, error) {
	for round := 1; ; round++ {
		o := e.outcomeOf(ctx, j)
		result, err := j.result(ctx, o)
		if err == nil {
			// Many charts look up their own Secret, to keep a password. An installation does not find it.
			o.Missed = slices.DeleteFunc(o.Missed, func(id manifests.ID) bool {
				return slices.ContainsFunc(result.Objects, func(o manifests.Object) bool { return o.ID() == id })
			})
		}
		if round == maxLookupRounds || !j.find(o.Missed) {
			return result, err
		}
	}
}

// find reports whether an object exists that the last rendering did not find.
func (j *job) find(missed []manifests.ID) (found bool) {
	if j.Lookup == nil {
		return false
	}
	for _, id := range missed {
		o, exists := j.Lookup(id)
		if !exists {
			continue
		}
		data := map[string]string{}
		for key, value := range o.Data {
			data[key] = string(value)
			if id.Kind == "Secret" {
				data[key] = base64.StdEncoding.EncodeToString(value)
				j.hidden.Add(append(redact.In(value), data[key])...)
			}
		}
		metadata := map[string]any{"name": id.Name, "namespace": id.Namespace, "labels": o.Labels, "annotations": o.Annotations}
		text, _ := json.Marshal(map[string]any{"apiVersion": "v1", "kind": id.Kind, "metadata": metadata, "data": data}) // only strings
		if j.existing == nil {
			j.existing = map[manifests.ID][]byte{}
		}
		j.existing[id], found = text, true
	}
	return found
}
