package versions_test

import (
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/manifests/source/versions"
)

func TestMatching(t *testing.T) {
	names := strings.Fields("latest 1.2.0 v1.10.0 1.11 v1 1.12.0-rc.1 2.0.0 shop-1.3.0 1.2.0+b 01.4.0")
	for name, c := range map[string]struct {
		text     string
		spelling versions.Spelling
		want     string
	}{
		"highest first":    {text: "1.x", want: "v1.10.0 1.2.0 1.2.0+b"},
		"with prereleases": {text: ">=1.11.0-0 <2.0.0-0", want: "1.12.0-rc.1"},
		"short versions":   {text: ">1.10.0", spelling: versions.Spelling{Short: true}, want: "2.0.0 1.11"},
		"after a prefix":   {text: "*", spelling: versions.Spelling{Prefix: "shop-"}, want: "shop-1.3.0"},
		"none":             {text: "3.x"},
	} {
		r, err := versions.Parse(c.text, c.spelling)
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		if got := strings.Join(r.Matching(names), " "); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestRefusedRanges(t *testing.T) {
	for text, says := range map[string]string{"newest": "is not a version range", strings.Repeat("1.x || ", 40) + "2.x": "longer than"} {
		if _, err := versions.Parse(text, versions.Spelling{}); err == nil || !strings.Contains(err.Error(), says) {
			t.Errorf("%.20s: got %v, want %q", text, err, says)
		}
	}
}
