package compat

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestRecordedAnswers(t *testing.T) {
	for _, tool := range Tools() {
		for _, dir := range tool.Cases("testdata", filepath.Join(os.Getenv("CASES"), "peers")) {
			t.Run(tool.Name+"/"+filepath.Base(dir), func(t *testing.T) {
				theirs, err := tool.Recorded(dir)
				if err != nil {
					t.Fatal(err)
				}
				switch differences, why := tool.Compare(t.Context(), tool.Case(dir), theirs), tool.Deliberate[filepath.Base(dir)]; {
				case why == "" && len(differences) > 0:
					t.Error(strings.Join(differences, "\n"))
				case why != "" && len(differences) == 0:
					t.Error("the case agrees; remove it from the deliberate differences")
				}
			})
		}
	}
}
