package consent

import (
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// Volumes leaves out disposable claims, so empty lists must not read as if no data were lost.
func TestStatementMentionsDisposableVolumes(t *testing.T) {
	lines := Statement{Cluster: "dev", Volumes: &v1beta1.Volumes{}}.Lines()
	if !strings.Contains(lines[len(lines)-1], "disposable volumes is not restored") {
		t.Errorf("%q", lines)
	}
}
