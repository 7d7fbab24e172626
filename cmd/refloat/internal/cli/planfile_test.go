package cli

import (
	"strings"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// TestRefusalShowsNoSecrets checks that no secrets are printed from an error of the API server,
// which repeats the refused values.
func TestRefusalShowsNoSecrets(t *testing.T) {
	kind := v1beta1.GroupVersion.WithKind("RecoveryPlan").GroupKind()
	for _, url := range []string{
		"https://bot:hunter2@git.example.com/fleet.git",
		"https://hunter2@git.example.com/fleet.git",
		"https://bot:hunter2/?#@git.example.com/fleet.git",
		`https://bot:"hunter2"@git.example.com/fleet.git`,
		"https://git.example.com/fleet.git?token=hunter2",
	} {
		for _, value := range []any{url, map[string]any{"url": url}} {
			refused := apierrors.NewInvalid(kind, "dev", field.ErrorList{field.Invalid(field.NewPath("spec", "source", "url"), value, "must not hold a token")})
			err := Explain(refused, "write the plan")
			if text := err.Error(); strings.Contains(text, "hunter2") || !strings.Contains(text, "spec.source.url") || !strings.Contains(text, "git.example.com") && !strings.Contains(url, "?") {
				t.Errorf("%s: %s", url, text)
			}
			if !apierrors.IsInvalid(err) || ExitCode(err) != ExitUsage {
				t.Errorf("%s: the kind of the error is lost: %v", url, err)
			}
		}
	}
}
