package redact

import (
	"errors"
	"fmt"
	"testing"
)

func TestMask(t *testing.T) {
	texts := &Texts{}
	texts.Add("canary-4711", "swordfish")
	got := fmt.Sprint(texts.Mask(map[string]any{"canary-4711": "a", "encoded": "Y2FuYXJ5LTQ3MTE=", "name": "swordfish", "urls": []any{"db://u:swordfish@host", "b"}}))
	if want := "map[***:a encoded:*** name:swordfish urls:[*** b]]"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	if err := texts.ScrubError(errors.New("port canary-4711 is invalid")); err.Error() != "port *** is invalid" {
		t.Error(err)
	}
}
