package cases

import (
	"bytes"
	"errors"
	"io"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"
	"go.yaml.in/yaml/v3"

	"github.com/refloat-dev/refloat/e2e/support/casetest"
)

// TestEveryCaseIsShownOrAGap reads the last paragraph of each description, and skips the known gaps.
func TestEveryCaseIsShownOrAGap(t *testing.T) {
	files, err := filepath.Glob("testdata/*/*")
	if err != nil || len(files) == 0 {
		t.Fatalf("no cases in testdata: %v", err)
	}
	for _, file := range files {
		t.Run(strings.TrimSuffix(strings.TrimPrefix(file, "testdata/"), ".txtar"), func(t *testing.T) {
			archive, err := txtar.ParseFile(file) // casetest.Read refuses a case that has only steps
			if err != nil {
				t.Fatal(err)
			}
			for _, f := range archive.Files {
				if err := parse(f); err != nil {
					t.Fatalf("%s: %v", f.Name, err)
				}
			}
			paragraphs := strings.Split(strings.TrimSpace(string(archive.Comment)), "\n\n")
			last := strings.ReplaceAll(paragraphs[len(paragraphs)-1], "\n", " ")
			if reason, gap := strings.CutPrefix(last, "Known gap: "); gap {
				t.Skip("known gap: " + reason)
			}
			proofs, shown := strings.CutPrefix(last, "Shown by: ")
			if !shown {
				t.Fatal(`the last paragraph must be "Shown by: PACKAGE TestName[, PACKAGE TestName]" or "Known gap: REASON"`)
			}
			for proof := range strings.SplitSeq(proofs, ", ") {
				if pkg, name, _ := strings.Cut(proof, " "); !casetest.HasTest(t, "../../"+pkg, name) {
					t.Errorf("package %s has no test %s", pkg, name)
				}
			}
		})
	}
}

// parse reads all documents of a YAML file, and ignores other files.
func parse(f txtar.File) error {
	if filepath.Ext(f.Name) != ".yaml" {
		return nil
	}
	documents := yaml.NewDecoder(bytes.NewReader(f.Data))
	for {
		if err := documents.Decode(new(any)); errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}
	}
}
