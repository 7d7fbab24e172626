package validate

import (
	"errors"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// TestOnlyAcceptedObjectsAreRemembered validates one object twice, and then another one.
func TestOnlyAcceptedObjectsAreRemembered(t *testing.T) {
	for name, test := range map[string]struct {
		answer Answer
		err    error
		calls  int
	}{
		"accepted":    {answer: Answer{Supported: true}, calls: 2},
		"refused":     {answer: Answer{Supported: true, Status: &metav1.Status{}}, calls: 3},
		"unsupported": {calls: 3},
		"no helper":   {answer: Answer{Supported: true}, err: errors.New("missing"), calls: 3},
	} {
		memory, calls := NewMemory(), 0
		for _, body := range []string{"a", "a", "b"} {
			got, err := memory.validate([]byte(body), func() (Answer, error) { calls++; return test.answer, test.err })
			if got != test.answer || !errors.Is(err, test.err) {
				t.Errorf("%s: %+v, %v", name, got, err)
			}
		}
		if calls != test.calls {
			t.Errorf("%s: %d calls, want %d", name, calls, test.calls)
		}
	}
}

func TestResultWithoutAClusterServesNoCluster(t *testing.T) {
	memory, of := NewMemory(), subject{digest: "a"}
	if memory.keep(of, noCluster, &Result{Gaps: []Gap{{Reason: "refloat-helper has ended"}}}); memory.recall(of, noCluster) != nil {
		t.Error("a failure of the helper is remembered")
	}
	memory.keep(of, noCluster, &Result{Gaps: []Gap{{Reason: noCluster}}})
	for runs, want := range map[string]bool{noCluster: true, "": false, "v1.36.3": false} {
		if got := memory.recall(of, runs) != nil; got != want {
			t.Errorf("with %q, the result is used: %t", runs, got)
		}
	}
}
