//go:build e2e

package rehearsal_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/manifests/apply/rehearsal"
)

// TestBeforeTheHelperIsBuilt checks that the present cluster validates custom resources only by the
// definition of the manifests, and that a deletion never relies on a skipped validation.
func TestBeforeTheHelperIsBuilt(t *testing.T) {
	rehearsal.WithoutBuiltHelper(t)
	definition := strings.ReplaceAll(widgets, "example.com", "example.org")
	stricter := strings.Replace(definition, "most: {type: integer}", "most: {type: integer, maximum: 3}", 1)
	const widget = "\n{apiVersion: example.org/v1, kind: Widget, metadata: {name: w, namespace: none}, spec: "
	created(t, parsed(t, definition))
	err := wait.PollUntilContextTimeout(t.Context(), 50*time.Millisecond, testenv.Timeout, true, func(context.Context) (bool, error) {
		r := run(t, parsed(t, definition+widget+"{most: 5}}"), nil)
		return len(r.Gaps)+len(r.Refusals) == 0, nil
	})
	if err != nil {
		t.Fatalf("a cluster with the same definition does not replace the helper: %v", err)
	}
	for name, test := range map[string]struct {
		lines string
		dead  bool
	}{
		"invalid":            {lines: definition + widget + "{size: 3, most: 2}}"},
		"changed definition": {lines: stricter + widget + "{most: 5}}"},
		"dead cluster":       {lines: definition + widget + "{size: 3, most: 2}}", dead: true},
	} {
		memory := rehearsal.NewMemory()
		for _, required := range []bool{false, true} {
			r := run(t, parsed(t, test.lines), func(o *rehearsal.Options) {
				if o.Memory, o.Digest, o.Required = memory, name, required; test.dead {
					o.Present = nil
				}
			})
			skipped := len(r.Gaps) == 1 && strings.Contains(r.Gaps[0].Reason, "not built")
			if skipped == required || (refused(r)["w"] != "") != required {
				t.Errorf("%s, required %t: %+v", name, required, r)
			}
		}
	}
}
