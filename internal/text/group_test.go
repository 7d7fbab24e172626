package text

import (
	"fmt"
	"testing"
)

func TestGroupKeepsTheOrder(t *testing.T) {
	groups := Group([]string{"bb", "a", "cc", "d", "eee"}, func(s string) int { return len(s) })
	if got := fmt.Sprint(groups); got != "[[bb cc] [a d] [eee]]" {
		t.Errorf("got %s", got)
	}
}
