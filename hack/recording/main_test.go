package main

import (
	"encoding/xml"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func TestRecording(t *testing.T) {
	file := filepath.Join(t.TempDir(), "demo.svg")
	if err := run([]string{file, "make demo", "sh", "-c", `echo "◎ busy"; echo "a < b" >&2; echo "file://$PWD/out"`}); err != nil {
		t.Fatal(err)
	}
	content, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	var image struct {
		Lines []string `xml:"text"`
	}
	if err := xml.Unmarshal(content, &image); err != nil || strings.Contains(string(content), "%!") {
		t.Fatalf("%v\n%s", err, content)
	}
	if want := []string{"$ make demo", "a < b", "file:///…/out"}; !slices.Equal(image.Lines, want) {
		t.Errorf("the lines are %q, want %q", image.Lines, want)
	}
	if err := run([]string{file, "make demo", "false"}); err == nil {
		t.Error("a command that failed was recorded")
	}
}
