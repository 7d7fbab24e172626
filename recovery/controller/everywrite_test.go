//go:build real

package controller

import (
	"testing"
)

// TestEveryWrite runs these tests for all writes.
func TestEveryWrite(t *testing.T) {
	for name, test := range samplers() {
		t.Run(name, test)
	}
}
