package capi_test

import (
	"errors"
	"testing"
	"time"

	"github.com/refloat-dev/refloat/providers/capi"
)

func TestRefuseOlder(t *testing.T) {
	made := time.Date(2026, 11, 23, 9, 0, 0, 0, time.UTC)
	for name, test := range map[string]struct {
		system  time.Time
		refused bool
	}{
		"after":       {made.Add(time.Minute), false},
		"within skew": {made.Add(-time.Minute), false},
		"before":      {made.Add(-time.Minute - time.Second), true},
		"unknown":     {time.Time{}, true},
	} {
		t.Run(name, func(t *testing.T) {
			err := capi.RefuseOlder(capi.Observation{CreatedAt: made}, capi.Health{CreatedAt: test.system})
			var refused *capi.RefusedError
			if errors.As(err, &refused) != test.refused {
				t.Errorf("got %v", err)
			}
		})
	}
}
