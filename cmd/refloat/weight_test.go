package main

import (
	"os/exec"
	"strings"
	"testing"
)

// TestLargeLibrariesStayOut keeps the first build short. These libraries belong in refloat-helper.
func TestLargeLibrariesStayOut(t *testing.T) {
	out, err := exec.CommandContext(t.Context(), "go", "list", "-deps", "-f", `{{range .Imports}}{{.}} {{$.ImportPath}}{{"\n"}}{{end}}`, ".", "../refloat-sandbox").Output()
	if err != nil || !strings.Contains(string(out), "\nk8s.io/client-go/") {
		t.Fatalf("list the imports: %v", err)
	}
	for _, library := range []string{
		"k8s.io/apiserver/", "k8s.io/kubernetes/", "google.golang.org/grpc", "go.opentelemetry.io/", "github.com/aws/", "github.com/getsops/",
	} {
		for line := range strings.Lines(string(out)) {
			if imported, by, _ := strings.Cut(strings.TrimSpace(line), " "); strings.HasPrefix(imported, library) && !strings.HasPrefix(by, library) {
				t.Errorf("%s imports %s", by, imported)
			}
		}
	}
}
