package cluster

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/rest"
)

func TestList(t *testing.T) {
	const (
		first = `{"apiVersion":"v1","kind":"PodList","metadata":{"continue":"next"},"items":[{"n":9007199254740993}]}`
		last  = `{"apiVersion":"v1","kind":"PodList","metadata":{"resourceVersion":"7"},"items":[{"apiVersion":"a/v2","kind":"Own"},{"apiVersion":"a/v2"}]}`
		gone  = `{"apiVersion":"v1","kind":"Status","status":"Failure","reason":"Expired","code":410,"metadata":{"continue":"newer"}}`
	)
	all := []map[string]any{{"apiVersion": "v1", "kind": "Pod", "n": int64(9007199254740993)}, {"apiVersion": "a/v2", "kind": "Own"}, {"apiVersion": "a/v2"}}
	for name, test := range map[string]struct {
		// pages has the answer for each continue token.
		pages map[string]string
		want  []map[string]any
		err   string
	}{
		"two pages":           {pages: map[string]string{"": first, "next": last}, want: all},
		"an expired token":    {pages: map[string]string{"": first, "next": gone, "newer": last}, want: all},
		"no kind":             {pages: map[string]string{"": `{}`}, err: "is not a list"},
		"a status":            {pages: map[string]string{"": `{"apiVersion":"v1","kind":"Status"}`}, err: "is not a list"},
		"an incomplete page":  {pages: map[string]string{"": first[:len(first)-2]}, err: "decode the API server's answer"},
		"an item of no shape": {pages: map[string]string{"": `{"kind":"PodList","items":[1]}`}, err: "decode the API server's answer"},
	} {
		t.Run(name, func(t *testing.T) {
			server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				if r.URL.Path != "/api/v1/pods" || r.FormValue("limit") == "" {
					t.Errorf("request for %s", r.URL)
				}
				w.Header().Set("Content-Type", "application/json")
				page := test.pages[r.FormValue("continue")]
				if page == gone {
					w.WriteHeader(http.StatusGone)
				}
				_, _ = io.WriteString(w, page)
			}))
			defer server.Close()
			c, err := New(&rest.Config{Host: server.URL})
			if err != nil {
				t.Fatal(err)
			}
			defer c.Close()
			pods := resource("", "Pod", true, true)
			pods.Resource = "pods"
			var got []map[string]any
			version, err := c.List(t.Context(), pods, func(u *unstructured.Unstructured) error {
				got = append(got, u.Object)
				return nil
			})
			if test.err == "" && (err != nil || version != "7") || test.err != "" && (err == nil || !strings.Contains(err.Error(), test.err)) {
				t.Errorf("version %q, error %v", version, err)
			}
			if diff := cmp.Diff(test.want, got); diff != "" {
				t.Error(diff)
			}
		})
	}
}
