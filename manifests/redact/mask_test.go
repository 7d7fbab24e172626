package redact

import (
	"errors"
	"fmt"
	"testing"
)

func TestMask(t *testing.T) {
	texts := &Texts{}
	texts.Add("canary-4711", "swordfish")
	got := fmt.Sprint(texts.Mask(map[string]any{"canary-4711": "a", "encoded": "Y2FuYXJ5LTQ3MTE=", "metadata": map[string]any{"name": "swordfish"},
		"spec": map[string]any{"name": "swordfish", "swordfish": "c"}, "urls": []any{"db://u:swordfish@host", "b"}}))
	if want := "map[***:a encoded:*** metadata:map[name:swordfish] spec:map[***:c name:***] urls:[*** b]]"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	texts.Add("hidden.example.org")
	if got := fmt.Sprint(texts.Mask(map[string]any{"metadata": map[string]any{"name": "hidden.example.org"}})); got != "map[metadata:map[name:***]]" {
		t.Errorf("the name of an object shows a host: %s", got)
	}
	if err := texts.ScrubError(errors.New("port canary-4711 is invalid")); err.Error() != "port *** is invalid" {
		t.Error(err)
	}
}
