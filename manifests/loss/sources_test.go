package loss_test

import (
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/loss"
)

func TestOnlyTheLastBackupCovers(t *testing.T) {
	type backups = map[manifests.ID]loss.Backup
	id := claimID("shop", "data")
	storedAt := func(address string) backups { return backups{id: {By: nightly, Address: address}} }
	const inside, restored = nightly + " stores its backups in the cluster itself", "the next cluster restores it with " + nightly
	live := []*unstructured.Unstructured{
		resource(pvc+"shop/data", bound), volumeOf("shop/data", deleted),
		resource("v1 Service shop/files", content(`status: {loadBalancer: {ingress: [{ip: 192.0.2.7}]}}`)),
	}
	for name, test := range map[string]struct {
		backups backups
		class   loss.Class
		says    string
	}{
		"no last backup":        {nil, loss.Lost, "set spec.data in the plan"},
		"no tool":               {backups{}, loss.Lost, "no backup tool of the repository protects it"},
		"another claim":         {backups{claimID("other", "data"): {By: nightly}}, loss.Lost, "no backup tool"},
		"the tool is not ready": {backups{id: {By: nightly, WhyNot: "it is paused"}}, loss.Lost, nightly + " does not help: it is paused"},
		"a Service":             {storedAt("http://minio.velero.svc:9000"), loss.Lost, inside},
		"a short name":          {storedAt("minio:9000"), loss.Lost, inside},
		"a balanced Service":    {storedAt("http://192.0.2.7:9000"), loss.Lost, inside},
		"another address":       {storedAt("http://192.0.2.8:9000"), loss.Covered, restored},
		"an IPv6 address":       {storedAt("http://[2001:db8::1]:9000"), loss.Covered, restored},
		"a name outside":        {storedAt("https://s3.example.com"), loss.Covered, restored},
		"the store of a cloud":  {storedAt(""), loss.Covered, restored},
	} {
		p := loss.Judge(contents(live), loss.Rules{Now: now, Backups: test.backups})
		items := slices.Concat(p.Lost, p.Volumes)
		i := slices.IndexFunc(items, func(item loss.Item) bool { return item.What == loss.Data && item.ID == id })
		if i < 0 || items[i].Class != test.class || !strings.Contains(items[i].Reason, test.says) {
			t.Errorf("%s: got %+v, want %s with %q", name, items, test.class, test.says)
		}
	}
}
