package sortedmap

import (
	"fmt"
	"testing"
)

func TestAll(t *testing.T) {
	m := map[string]int{"d": 4, "c": 3, "a": 1, "b": 2}
	got := ""
	for key, value := range All(m) {
		got += fmt.Sprintf("%s%d ", key, value)
		m["aa"], m["b"] = 0, 20
		if key == "c" {
			break
		}
	}
	if want := "a1 b20 c3 "; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
