package point

import (
	"testing"
	"time"

	"github.com/refloat-dev/refloat/e2e/support/certtest"
	"github.com/refloat-dev/refloat/providers/capi"
)

// TestOtherAuthority checks that a different CA is reported if it is known.
func TestOtherAuthority(t *testing.T) {
	end := time.Unix(4e9, 0)
	one, two := certtest.CA(t, "one", end).PEM, certtest.CA(t, "two", end).PEM
	for name, test := range map[string]struct {
		kept, has string
		other     bool
	}{
		"nothing kept":   {"", one, false},
		"the kept one":   {one, one, false},
		"another one":    {one, two, true},
		"not known":      {one, "", false},
		"no PEM":         {one, "no PEM", false},
		"no certificate": {one, "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n", false},
	} {
		kept := capi.CAKeys{"ca": {"tls.crt": []byte(test.kept)}}
		if got := otherAuthority("dev", kept, []byte(test.has)); (got != "") != test.other {
			t.Errorf("%s: %q", name, got)
		}
	}
}
