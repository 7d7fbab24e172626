package preflight

import (
	"testing"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

func TestProvenance(t *testing.T) {
	for want, origin := range map[string]*v1beta1.CommitOrigin{
		"":                {From: "https://git.example.com/a.git"},
		"; signed by ada": {SignedBy: []string{"signed by ada"}},
	} {
		if got := provenance(origin); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
