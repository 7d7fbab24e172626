package generated

import (
	"slices"
	"testing"
)

func TestCopiedTo(t *testing.T) {
	const reflector, replicator = "reflector.v1.k8s.emberstack.com/reflection-", "replicator.v1.mittwald.de/"
	for name, c := range map[string]struct {
		annotations map[string]string
		want        []string
	}{
		"only allowed": {map[string]string{reflector + "allowed": "true"}, nil},
		"not allowed":  {map[string]string{reflector + "allowed": "false", reflector + "auto-enabled": "true"}, nil},
		"everywhere":   {map[string]string{reflector + "allowed": "true", reflector + "auto-enabled": "true"}, []string{""}},
		"a list":       {map[string]string{replicator + "replicate-to": "shop, web"}, []string{"shop", "web"}},
		"a pattern":    {map[string]string{replicator + "replicate-to": "team-.*"}, []string{""}},
	} {
		if got := copiedTo(c.annotations); !slices.Equal(got, c.want) {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
