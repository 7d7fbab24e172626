package removals

import (
	"regexp"
	"slices"
	"strings"
	"testing"
)

var source = regexp.MustCompile(`^(https://\S+|[a-z0-9.]+/[a-z-]+@v\d\S*/\S+)$`)

// rows fails for lines that the parser would skip.
func rows(t *testing.T, text string) [][]string {
	t.Helper()
	for line := range strings.Lines(text) {
		if !strings.HasPrefix(line, "#") && len(records(line)) != 1 {
			t.Errorf("want 6 fields with tabs between them: %q", line)
		}
	}
	return records(text)
}

func TestFormOfKubernetes(t *testing.T) {
	components := `kube-apiserver|kube-controller-manager|kube-scheduler|kubelet`
	forms := map[Kind]string{ // scope, name and detail
		API: `[a-z0-9.]+/v\d(alpha|beta)\d\t[A-Z]\w+\t(\S+/v\d\w*)?`, Gate: `(kubeadm)?\t\w+\t`, Locked: `\t\w+\t(true|false)`,
		Flag: `(` + components + `)\t[a-z][a-z0-9-]+\t`, Value: `(` + components + `)\t[a-z-]+\t[a-z]+`, Admission: `kube-apiserver\t\w+\t`,
		Volume: `\t\w+\t[A-Z].+\.`, Annotation: `\t\S+/\S*\t\w+`, newest: `\tKubernetes\t`,
	}
	compiled := map[Kind]*regexp.Regexp{}
	for kind, form := range forms {
		compiled[kind] = regexp.MustCompile(`^1\.\d\d\t` + form + `$`)
		if len(All(kind)) == 0 {
			t.Errorf("no row of kind %s", kind)
		}
	}
	seen := map[key]bool{}
	for _, f := range slices.Concat(rows(t, generated), rows(t, curated)) {
		k := key{Kind(f[0]), f[2], f[3]}
		if form := compiled[k.kind]; form == nil || !form.MatchString(strings.Join(f[1:5], "\t")) || !source.MatchString(f[5]) || seen[k] {
			t.Errorf("invalid or duplicate row: %q", f)
		}
		if r, _ := Find(k.kind, k.scope, k.name); r.In > Newest()+1 {
			t.Errorf("%q is more than one release ahead", f)
		}
		seen[k] = true
	}
}

// TestKnownChanges compares the generated table with the release notes of Kubernetes.
func TestKnownChanges(t *testing.T) {
	for k, want := range map[key]int{
		{API, "batch/v1beta1", "CronJob"}:                           25,
		{API, "flowcontrol.apiserver.k8s.io/v1beta3", "FlowSchema"}: 32,
		{API, "scheduling.k8s.io/v1alpha2", "Workload"}:             37,
		{Gate, "", "PreventStaticPodAPIReferences"}:                 37,
		{Gate, "kubeadm", "ControlPlaneKubeletLocalMode"}:           36,
		{Locked, "", "GitRepoVolumeDriver"}:                         36,
		{Flag, "kube-apiserver", "cloud-provider"}:                  33,
		{Flag, "kubelet", "pod-infra-container-image"}:              35,
		{Admission, "kube-apiserver", "PodSecurityPolicy"}:          25,
		// These still exist.
		{Flag, "kubelet", "housekeeping-interval"}:          0,
		{Flag, "kube-controller-manager", "cloud-provider"}: 0,
		{Gate, "", "RotateKubeletServerCertificate"}:        0,
	} {
		if r, _ := Find(k.kind, k.scope, k.name); r.In != want {
			t.Errorf("%v: in %d, want %d", k, r.In, want)
		}
	}
}
