// Package defect describes panics and parser errors without quoting input, which can contain
// secrets.
package defect

import (
	"errors"
	"fmt"
	"runtime"
)

// Words describes the value of a recovered panic. Only runtime errors are quoted, because they
// contain nothing but types, indexes and lengths. Other values can contain parser input, so
// only their type is returned.
func Words(p any) string {
	if err, ok := p.(error); ok {
		if known, ok := errors.AsType[runtime.Error](err); ok {
			return known.Error()
		}
	}
	return fmt.Sprintf("%T", p)
}
