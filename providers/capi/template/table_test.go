package template

import (
	"slices"
	"testing"

	"github.com/refloat-dev/refloat/internal/yamldoc"
)

// A misspelled key or type would turn off a check of drills without an error.
func TestProvidersFile(t *testing.T) {
	providers, err := yamldoc.ReadAll[provider](providersFile, "*")
	if err != nil || errProviders != nil || len(providers) == 0 {
		t.Fatalf("%d providers, %v, %v", len(providers), err, errProviders)
	}
	for _, f := range slices.Concat(known.Claims, known.Borrowed) {
		if f.Path == "" || !slices.Contains([]claimType{cloudName, endpoint, address, datastore, caKeys}, f.Is) {
			t.Errorf("%+v needs a path and a known type", f)
		}
	}
}
