package flux

import "testing"

func TestWithoutSSH(t *testing.T) {
	for address, want := range map[string]string{
		"ssh://git@example.com:2222/team/lib.git": "https://example.com/team/lib.git",
		"http://example.com:8080/lib":             "http://example.com:8080/lib",
	} {
		if got := withoutSSH(address); got != want {
			t.Errorf("%s: got %s, want %s", address, got, want)
		}
	}
}
