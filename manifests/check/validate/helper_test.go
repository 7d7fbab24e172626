package validate_test

// The tests need no refloat-helper.
import _ "github.com/refloat-dev/refloat/cmd/refloat-helper/all"
