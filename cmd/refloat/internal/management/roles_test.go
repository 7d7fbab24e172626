package management

import (
	"net/http"
	"net/http/httptest"
	"testing"

	"k8s.io/client-go/rest"
)

// TestRolesOnTheWire checks the impersonation header of each request. Without it, the request would
// have the rights of the account that can impersonate all others.
func TestRolesOnTheWire(t *testing.T) {
	var user string
	server := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) { user = r.Header.Get("Impersonate-User") }))
	defer server.Close()
	r := rolesOf(&rest.Config{Host: server.URL}, "somewhere")
	for want, config := range map[string]*rest.Config{
		"": r.own,
		"system:serviceaccount:somewhere:refloat-planner":   r.planner,
		"system:serviceaccount:somewhere:refloat-applier":   r.applier,
		"system:serviceaccount:somewhere:refloat-destroyer": r.destroyer,
	} {
		c, err := rest.HTTPClientFor(config)
		if err != nil {
			t.Fatal(err)
		}
		response, err := c.Get(server.URL)
		if err != nil {
			t.Fatal(err)
		}
		response.Body.Close()
		if user != want {
			t.Errorf("a request was made as %q, want %q", user, want)
		}
	}
}
