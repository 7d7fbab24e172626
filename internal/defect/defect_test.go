package defect_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/internal/defect"
)

const canary = "canary-7f"

// Messages about a panic must not quote the parser's input.
func TestWordsQuoteNothing(t *testing.T) {
	for name, test := range map[string]struct {
		fails func()
		want  string
	}{
		"index":     {func() { _ = []byte(canary)[len(canary)+fewer()] }, "index out of range [9] with length 9"},
		"assertion": {func() { _ = any(canary).(int) }, "interface conversion: interface {} is string, not int"},
		"map":       {func() { var m map[string]int; m[canary] = 1 }, "assignment to entry in nil map"},                //nolint:staticcheck // it has to fail
		"text":      {func() { panic(canary) }, "string"},                                                              //nolint:forbidigo // what is tested
		"error":     {func() { panic(errors.New(canary)) }, "*errors.errorString"},                                     //nolint:forbidigo // as above
		"wrapped":   {func() { panic(fmt.Errorf("%s: %w", canary, index())) }, "index out of range [0] with length 0"}, //nolint:forbidigo // as above
	} {
		got := panicMessage(test.fails)
		if strings.Contains(got, canary) || !strings.Contains(got, test.want) {
			t.Errorf("%s: said %q, want %q", name, got, test.want)
		}
	}
}

func panicMessage(f func()) (words string) {
	defer func() { words = defect.Words(recover()) }()
	f()
	return ""
}

func fewer() int { return 0 }

func index() (err error) {
	defer func() { err, _ = recover().(error) }()
	_ = []byte{}[fewer()]
	return nil
}

func TestParsersQuoteNothing(t *testing.T) {
	for message, want := range map[string]string{
		"yaml: unknown anchor 'canary-7f' referenced":                                      "refers to an unknown anchor",
		"yaml: line 3: cannot unmarshal !!str `canary-7f` into int":                        "line 3: cannot unmarshal !!str into int",
		"error converting YAML to JSON: yaml: line 2: mapping values are not allowed here": "line 2: mapping values are not allowed here",
		"unsupported map key of type: invalid, key: nil, value: \"canary-7f\"":             "has a key",
		"yaml: line 1: did not find expected ',' or '}'":                                   "did not find expected ',' or '}'",
	} {
		if got := defect.YAML(message); strings.Contains(got, canary) || !strings.Contains(got, want) {
			t.Errorf("%q becomes %q, want %q", message, got, want)
		}
	}
}
