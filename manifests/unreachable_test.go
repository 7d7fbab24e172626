package manifests

import (
	"errors"
	"fmt"
	"testing"
)

func TestWhichRemotesAreRetried(t *testing.T) {
	denied, silent := &UnreachableError{Server: "registry", Why: Denied}, &UnreachableError{Server: "registry", Why: NoAnswer}
	for name, tt := range map[string]struct {
		err  error
		want bool
	}{
		"Git does not answer":        {&UnreachableError{Why: NoAnswer}, true},
		"Git refuses":                {&UnreachableError{Why: Denied}, true},
		"a registry does not answer": {silent, true},
		"a registry refuses":         {denied, false},
		"the second of two errors":   {errors.Join(denied, silent), true},
	} {
		if got := errors.Is(fmt.Errorf("a.yaml: %w", tt.err), ErrTemporary); got != tt.want {
			t.Errorf("%s: %t, want %t", name, got, tt.want)
		}
	}
}
