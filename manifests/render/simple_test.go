package render

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

// simpleDocuments says for each value whether its document is parsed only once.
var simpleDocuments = map[string]bool{
	"text": true, "'yes'": true, `"1"`: true, "|\n  a\n  b\n": true, ">-\n  a\n  b\n": true, "1:20": true, "&x a": true,
	"12": true, "-3": true, "9223372036854775807": true, "true": true, "False": true, "null": true, "~": true, "": true,
	"[]": true, "{}": true, "[a, {b: 1}]": true,
	"yes": false, "OFF": false, "y": false, "{on: 1}": false, "0644": false, "0x10": false, "1_000": false, "+1": false, "-0": false,
	"9223372036854775808": false, "1.0": false, "1e3": false, ".inf": false, "2001-01-01": false, "!!str 1": false, "! 1": false,
	"{1: a}": false, "{true: a}": false, "{a: 1, a: 2}": false, "[&x a, *x]": false, "{<<: {a: 1}}": false,
}

func TestSimpleValues(t *testing.T) {
	for value, want := range simpleDocuments {
		if got := sameAsParsers(t, "key: "+value); got != want {
			t.Errorf("%q counts as simple: %t", value, got)
		}
	}
}

func FuzzSimpleValues(f *testing.F) {
	for value := range simpleDocuments {
		f.Add("key: " + value)
	}
	f.Fuzz(func(t *testing.T, text string) { sameAsParsers(t, text) })
}

// sameAsParsers reports whether a text is one simple document. If it is, the parsers of kubectl and kustomize must agree.
func sameAsParsers(t *testing.T, text string) bool {
	r := newRenderer(nil, "", Options{})
	r.lastKeyWins = true
	docs, err := r.documents("f.yaml", []byte(text))
	if err != nil || len(docs) != 1 {
		return false
	}
	got, simple := simpleDocument(docs[0])
	if !simple {
		return false
	}
	ofKubectl, err := decode("f.yaml", docs[0], true)
	if diff := cmp.Diff(ofKubectl, got); err != nil || diff != "" {
		t.Errorf("%q differs from kubectl (%v):\n%s", text, err, diff)
	}
	if diff := cmp.Diff(decodeAsFlux(docs[0]), got); diff != "" {
		t.Errorf("%q differs from kustomize:\n%s", text, diff)
	}
	return true
}
