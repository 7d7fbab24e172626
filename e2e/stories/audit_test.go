//go:build e2e

package stories

import (
	"bufio"
	"encoding/json"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/e2e/chaos/auditlog"
)

// auditEvent is one line of an API server's audit log. The tests use it because it does not depend
// on Refloat's own records.
type auditEvent struct{ auditlog.Event }

// object returns the name of the object of the request.
func (e auditEvent) object() string {
	r := e.ObjectRef
	return strings.Join([]string{r.APIGroup, r.Resource, r.Namespace, r.Name}, "/")
}

// readAudit returns the completed requests and the started watches from every audit log below dir.
func readAudit(t *testing.T, dir string) []auditEvent {
	t.Helper()
	logs, err := filepath.Glob(filepath.Join(dir, "log", "audit*.log"))
	if err != nil || len(logs) == 0 {
		t.Fatalf("no audit log in %s (%v)", dir, err)
	}
	var events []auditEvent
	for _, log := range logs {
		f, err := os.Open(log)
		if err != nil {
			t.Fatal(err)
		}
		defer f.Close()
		lines := bufio.NewScanner(f)
		lines.Buffer(nil, 1<<20)
		for lines.Scan() {
			var e auditEvent
			if err := json.Unmarshal(lines.Bytes(), &e); err != nil {
				continue // the last line may be incomplete
			}
			if e.Stage == "ResponseComplete" || e.Stage == "ResponseStarted" && e.Verb == "watch" {
				events = append(events, e)
			}
		}
		if err := lines.Err(); err != nil {
			t.Fatal(err)
		}
	}
	if now, _ := filepath.Glob(filepath.Join(dir, "log", "audit*.log")); !slices.Equal(now, logs) {
		return readAudit(t, dir) // the log was rotated meanwhile
	}
	return events
}

// writesBy counts, for each object, the successful writes of a field manager. If a client is killed
// during a write, the log has a timeout, whether the write took effect or not. Such an object is
// included with 0, unless it was written again.
func writesBy(events []auditEvent, manager string) map[string]int {
	writes := map[string]int{}
	for _, e := range events {
		uri, err := url.Parse(e.RequestURI)
		if err != nil || e.ObjectRef.Subresource != "" || e.Verb != "patch" && e.Verb != "create" {
			continue
		}
		if q := uri.Query(); q.Get("fieldManager") != manager || q.Get("dryRun") != "" {
			continue
		}
		switch {
		case e.ResponseStatus.Code < 300:
			writes[e.object()]++
		case e.ResponseStatus.Code == http.StatusGatewayTimeout:
			writes[e.object()] += 0
		}
	}
	return writes
}

// deletionsOf counts the deletions of Clusters with this name that took effect or may have. If a
// client is killed during a deletion, the log has a timeout, whether the deletion took effect or not.
// The next controller may have to repeat it, so the two count as one.
func deletionsOf(events []auditEvent, cluster string) int {
	n, timedOut := 0, false
	for _, e := range events {
		code := e.ResponseStatus.Code
		if e.ObjectRef.Resource != "clusters" || e.ObjectRef.Name != cluster || code >= 300 && code != http.StatusGatewayTimeout {
			continue
		}
		switch {
		case e.Verb == "delete":
			if !timedOut {
				n++
			}
			timedOut = code == http.StatusGatewayTimeout
		case code == http.StatusCreated:
			timedOut = false
		}
	}
	return n
}
