package engine

import (
	"fmt"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/manifests/prefetch"
	"github.com/refloat-dev/refloat/manifests/redact"
)

func TestPrefetchedImagesKeepSecrets(t *testing.T) {
	const secret = "tenant-4f9a1c77e2b0"
	confidential := &redact.Texts{}
	confidential.Add(secret)
	got := fmt.Sprint(imagesOf([]prefetch.Image{{Name: "r.io/" + secret + "/app", Failure: "denied: " + secret}}, confidential))
	if strings.Contains(got, secret) || !strings.Contains(got, "denied") {
		t.Errorf("the report has %s", got)
	}
}
