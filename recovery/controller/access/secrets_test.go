package access

import (
	"slices"
	"testing"
)

func TestSecretRefs(t *testing.T) {
	ref := func(field, name string) any { return map[string]any{field: map[string]any{"name": name}} }
	got := secretRefs([]any{ref("secretRef", "git"), ref("attestationSecretRef", "key"), ref("planRef", "plan")})
	if !slices.Equal(got, []string{"git", "key"}) {
		t.Errorf("the Secrets are %q", got)
	}
}
