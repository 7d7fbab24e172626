//go:build real

package outside

import (
	"context"
	"fmt"
	"maps"
	"path/filepath"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/e2e/support/testenv/user"
	"github.com/refloat-dev/refloat/providers/local/registry"
)

// zone is another external-dns, which keeps the records in memory and serves them to those in the clusters.
const zone = "http://127.0.0.1:8888/records"

var webhookType = []string{"Accept", "application/external.dns.webhook+json;version=1"}

// records returns the targets of all records, by their types and names.
func (w *world) records() map[string]string {
	var all []struct {
		DNSName, RecordType string
		Targets             []string
	}
	must(w.t, call(w.t.Context(), zone, nil, &all, webhookType...))
	byName := map[string]string{}
	for _, r := range all {
		byName[r.RecordType+" "+r.DNSName] = strings.Join(r.Targets, " ")
	}
	return byName
}

// awaitName waits until the name has the address of a cluster, and returns all records.
func (w *world) awaitName(cluster string) (all map[string]string) {
	w.t.Helper()
	web, err := w.cluster(cluster).CoreV1().Services("default").Get(w.t.Context(), "web", metav1.GetOptions{})
	must(w.t, err)
	user.Eventually(w.t, "the name to point at "+cluster, func(context.Context) error {
		if all = w.records(); all["A shop.example.com"] != web.Status.LoadBalancer.Ingress[0].IP {
			return fmt.Errorf("the zone has %v", all)
		}
		return nil
	})
	w.t.Logf("with cluster %s, the zone has %v", cluster, all)
	return all
}

func (w *world) assertRecords(want map[string]string, when string) {
	w.t.Helper()
	got := w.records()
	if w.t.Logf("%s, the zone has %v", when, got); !maps.Equal(got, want) {
		w.t.Errorf("want %v", want)
	}
}

// TestExternalDNS runs it as a pod through three nights, a drill, a failover and a failback. The zone also has a
// record of another owner.
func TestExternalDNS(t *testing.T) {
	w := newWorld(t)
	w.serve(zone, nil, "external-dns", "--webhook-server", "--provider=inmemory", "--inmemory-zone=example.com", "--source=empty", "--policy=sync", "--metrics-address=127.0.0.1:0")
	must(t, call(t.Context(), zone, fields{"create": []fields{{"dnsName": "mail.example.com", "recordType": "A", "targets": []string{"192.0.2.25"}}}}, nil))
	foreign := w.records()
	images, err := registry.Start(t.Context(), "127.0.0.1:0", nil)
	must(t, err)
	defer images.Close()
	must(t, images.Add(t.Context(), "example.com/external-dns:1", filepath.Join(programs, "external-dns")))
	w.StartSandbox("--nodes", "containers", "--image-mirror", "example.com="+images.Address, "--egress=8888")
	of := func(owner string) string {
		return strings.Replace(read(t, "testdata/external-dns.yaml"), "OWNER", owner, 1)
	}
	w.repo.Commit(map[string]string{"cluster/cluster.yaml": read(t, "testdata/cluster.yaml"), "east/dns.yaml": of("east"), "west/dns.yaml": of("west")})

	east := []string{"rebuild", "-f", w.plan("east", "east", "drill: {egress: {policy: Allow}}"), "--confirm", "east", "--again"}
	for night := range 3 {
		w.Must(east...)
		if live := w.awaitName("east"); night == 0 {
			w.Must("drill", "east")
			w.assertRecords(live, "after a drill with open egress")
		}
		w.Says(0, "nothing is left", "teardown", "east", "--confirm", "east")
		w.assertRecords(foreign, fmt.Sprint("after night ", night+1))
	}

	w.Must("rebuild", "-f", w.plan("west", "west", ""), "--confirm", "west")
	w.Must("teardown", "west", "--confirm", "west")
	w.Must(east...)
	w.awaitName("east")
	w.Says(0, "may keep pointing at the old cluster", "check", "east", "--now")
	w.Says(0, "may keep pointing at the old cluster", "failover", "east", "--to", "west", "--graceful", "--confirm", "east")
	w.awaitName("west")

	// A dead cluster deletes no record, so its successor needs the same owner.
	w.repo.Commit(map[string]string{"east/dns.yaml": of("west")})
	w.Must("sandbox", "break", "west")
	w.Must("failover", "back", "east", "--ungraceful", "--confirm", "west")
	w.awaitName("east")
	w.Must("teardown", "east", "--confirm", "east")
	w.assertRecords(foreign, "at the end")
}
