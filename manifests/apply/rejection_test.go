package apply

import (
	"errors"
	"testing"
)

func TestRejectionOf(t *testing.T) {
	for message, want := range map[string]Rejection{
		`Pod "b" is invalid: spec.containers: Required value`:                RejectionInvalid,
		`Pod "webhook" is invalid: spec.containers: Required value`:          RejectionInvalid,
		`admission webhook "w" denied the request: the image is invalid`:     RejectionDenied,
		`Internal error occurred: failed calling webhook "w": no such host`:  RejectionWebhookFailed,
		`conversion webhook for example.com/v1, Kind=Widget failed: timeout`: RejectionWebhookFailed,
		`namespaces "shop" not found`:                                        "",
	} {
		if got := rejectionOf(errors.New(message)); got != want {
			t.Errorf("%s: %q, want %q", message, got, want)
		}
	}
}
