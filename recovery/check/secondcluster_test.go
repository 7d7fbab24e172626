package check

import (
	"cmp"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/lint"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/schedules"
)

// objectsOf parses documents of the form "GROUP/VERSION KIND NAME FIELDS".
func objectsOf(t *testing.T, documents ...string) (all []manifests.Object) {
	t.Helper()
	for _, document := range documents {
		f, u := strings.SplitN(document, " ", 4), &unstructured.Unstructured{}
		if err := yaml.Unmarshal([]byte("{apiVersion: "+f[0]+", kind: "+f[1]+", metadata: {name: "+f[2]+"}, "+f[3]+"}"), u); err != nil {
			t.Fatal(err)
		}
		all = append(all, manifests.Object{Unstructured: u, Origin: manifests.Origin{File: "all.yaml"}})
	}
	return all
}

func wantFinding(t *testing.T, name string, found []Finding, want string, warning bool) {
	t.Helper()
	if want == "" && len(found) > 0 || want != "" && (len(found) != 1 || (found[0].Severity == Warning) != warning || !strings.Contains(found[0].Message, want)) {
		t.Errorf("%s: %+v, want %q", name, found, want)
	}
}

func TestNamesOldCluster(t *testing.T) {
	const uid = "11111111-2222-3333-4444-555555555555"
	identities := map[string]identity{
		"ABC.eks.example.com": {Is: "the server"}, uid: {Is: "a claim"}, "pvc-" + uid: {Is: "a volume", Volume: true},
		"ip-10-0-0-7": {Is: "a node", MayReturn: true}, "worker": {Is: "a node", MayReturn: true},
	}
	for name, test := range map[string]struct {
		objects []string
		want    string
	}{
		"an endpoint":          {[]string{"v1 ConfigMap a data: {server: 'https://abc.EKS.example.com:443'}"}, "in data.server: abc.eks.example.com is the server"},
		"a longer name":        {objects: []string{"v1 ConfigMap a data: {server: x.abc.eks.example.com, role: worker}"}},
		"in a Secret":          {[]string{"v1 Secret a data: {node: aXAtMTAtMC0wLTc=}"}, "is a node"},
		"the UID of a claim":   {[]string{"v1 PersistentVolume a spec: {claimRef: {uid: " + uid + "}}"}, "is a claim"},
		"a volume":             {[]string{"v1 PersistentVolumeClaim a spec: {volumeName: pvc-" + uid + "}"}, "is a volume"},
		"a committed volume":   {objects: []string{"v1 PersistentVolumeClaim a spec: {volumeName: pvc-" + uid + "}", "v1 PersistentVolume pvc-" + uid + " spec: {}"}},
		"the disk of a volume": {objects: []string{"v1 PersistentVolume a spec: {csi: {volumeHandle: /disks/pvc-" + uid + "}}"}},
	} {
		wantFinding(t, name, namesOldCluster(objectsOf(t, test.objects...), identities), test.want, test.want == "is a node")
	}
}

func TestUnderSchedule(t *testing.T) {
	certificate := []lint.Finding{{Limit: &kinds.Limit{Burst: 5, Refill: metav1.Duration{Duration: 34 * time.Hour}}}}
	for name, test := range map[string]struct {
		down, up, object string
		findings         []lint.Finding
		want             string
	}{
		"a certificate every morning": {down: "0 20 * * *", up: "0 8 * * *", findings: certificate, want: "rebuild 15 of schedule nights, on 2026-01-16"},
		"daily rebuilds in place":     {up: "0 8 * * *", findings: certificate, want: "rebuild 15 of"},
		"three mornings a week":       {down: "0 20 * * *", up: "0 8 * * 1,3,5", findings: certificate},
		"a job at night":              {down: "0 20 * * *", up: "0 8 * * *", object: "batch/v1 CronJob a spec: {schedule: 0 2 * * *}", want: "CronJob.batch a (all.yaml)"},
		"in a zone where it is day":   {down: "0 20 * * *", up: "0 8 * * *", object: "batch/v1 CronJob a spec: {schedule: 0 2 * * *, timeZone: America/Los_Angeles}"},
		"suspended":                   {down: "0 20 * * *", up: "0 8 * * *", object: "batch/v1 CronJob a spec: {schedule: 0 2 * * *, suspend: true}"},
		"only on weekends":            {down: "0 20 * * 1-5", up: "0 8 * * 1-5", object: "velero.io/v1 Schedule a spec: {schedule: CRON_TZ=UTC 0 12 * * 0}", want: "would never run"},
		"with seconds":                {down: "0 20 * * *", up: "0 8 * * *", object: "postgresql.cnpg.io/v1 ScheduledBackup a spec: {schedule: 0 12 1 * * *}", want: "would never run"},
		"a long interval":             {down: "0 20 * * *", up: "0 8 * * *", object: "velero.io/v1 Schedule a spec: {schedule: '@every 24h'}", want: "would never run"},
		"a short interval":            {down: "0 20 * * *", up: "0 8 * * *", object: "velero.io/v1 Schedule a spec: {schedule: '@every 6h'}"},
		"one of two tasks":            {down: "0 20 * * *", up: "0 8 * * *", object: "k8up.io/v1 Schedule a spec: {backup: {schedule: 0 12 * * *}, prune: {schedule: 0 2 * * *}}", want: "would never run"},
		"never deleted":               {up: "0 8 * * *", object: "batch/v1 CronJob a spec: {schedule: 0 2 * * *}"},
	} {
		spec := &v1beta1.RecoveryScheduleSpec{PlanRef: &v1beta1.PlanReference{Name: "dev"}, Rebuild: &v1beta1.RebuildTimes{ReadyBy: v1beta1.CronExpression(test.up)}}
		if test.down != "" {
			spec.Teardown = &v1beta1.TeardownTimes{Cron: v1beta1.CronExpression(test.down)}
		}
		spec.Rebuild.Replace = spec.Teardown == nil
		table, err := schedules.Compile(spec, nil)
		if err != nil {
			t.Fatal(err)
		}
		objects := objectsOf(t, cmp.Or(test.object, "v1 Namespace a spec: {}"))
		wantFinding(t, name, UnderSchedule("nights", table, objects, test.findings, time.Date(2026, 1, 1, 12, 0, 0, 0, time.UTC)), test.want, true)
	}
}

func TestNamesLeftBehind(t *testing.T) {
	cluster := func(owner, host string) *v1beta1.PublishedNames {
		return publishedBy(objectsOf(t, "apps/v1 Deployment dns spec: {template: {spec: {containers: [{image: external-dns, args: [--txt-owner-id="+owner+"]}]}}}",
			"networking.k8s.io/v1 Ingress web spec: {rules: [{host: "+host+"}]}"), strings.NewReplacer("hidden", "***").Replace)
	}
	if got := cluster("east", "shop.hidden.example.com"); got != nil {
		t.Errorf("a confidential name: %v", got)
	}
	east := cluster("east", "shop.example.com")
	if got := namesLeftBehind(east, cluster("west", "shop.example.com")); len(got) != 1 || !strings.HasPrefix(got[0], "shop.example.com may keep pointing") {
		t.Errorf("another owner: %q", got)
	}
	if got := append(namesLeftBehind(east, east), namesLeftBehind(east, cluster("west", "west.example.com"))...); len(got) > 0 {
		t.Errorf("the same owner, or another name: %q", got)
	}
}
