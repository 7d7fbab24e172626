//go:build !race

package controller_test

// The tests need no refloat-helper. The race detector runs without its 900 packages, which take minutes
// to compile.
import _ "github.com/refloat-dev/refloat/cmd/refloat-helper/all"
