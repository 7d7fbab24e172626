package try

import (
	"fmt"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/refloat-dev/refloat/manifests"
)

func TestPagesAreReadWithinLimits(t *testing.T) {
	page := func(name string, size int) *fstest.MapFile {
		text := "Create the Secret " + name + ".\r\n\r\nThe domain is shop-mail.\n"
		return &fstest.MapFile{Data: []byte(text + strings.Repeat("\n", size-len(text)))}
	}
	files := fstest.MapFS{"a.md": page("too-large", maxPageBytes+1), "z.md": page("too-late", 100)}
	for n := range maxPagesBytes / maxPageBytes {
		files[fmt.Sprintf("docs/%02d.md", n)] = page("shop-admin", maxPageBytes)
	}
	if got := stepsByHand(files).Mentioned; len(got) != 1 || got[manifests.ID{Kind: "Secret", Name: "shop-admin"}] != "docs/00.md" {
		t.Errorf("mentioned: %v", got)
	}
}
