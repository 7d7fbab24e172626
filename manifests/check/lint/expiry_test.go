package lint_test

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"os"
	"strconv"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"filippo.io/age"

	"github.com/refloat-dev/refloat/e2e/support/certtest"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/lint"
	"github.com/refloat-dev/refloat/manifests/check/sealedsecrets"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/source/git"
)

var expiryDay = time.Date(2031, time.March, 1, 0, 0, 0, 0, time.UTC)

// keyFindings returns the severity and the message of the findings about dates and keys.
func keyFindings(t *testing.T, in lint.Input) (*lint.Report, string) {
	t.Helper()
	report, err := lint.Run(in)
	if err != nil {
		t.Fatal(err)
	}
	if text := fmt.Sprintf("%+v", report); strings.Contains(text, canary) {
		t.Errorf("the report quotes a value: %s", text)
	}
	var found []string
	for _, f := range report.Findings {
		if lint.AboutExpiry(f.Rule) || f.Rule == "sealed-secrets-key" || f.Rule == "sops-key" {
			found = append(found, string(f.Severity)+": "+f.Message)
		}
	}
	return report, strings.Join(found, "\n")
}

// matchesLines reports whether got has as many lines as want, and each starts with that of want. A star
// stands for any text.
func matchesLines(got, want string) bool {
	lines, patterns := strings.Split(got, "\n"), strings.Split(want, "\n")
	if len(lines) != len(patterns) || (got == "") != (want == "") {
		return false
	}
	for i, pattern := range patterns {
		start, later, _ := strings.Cut(pattern, "*")
		if !strings.HasPrefix(lines[i], start) || !strings.Contains(lines[i], later) {
			return false
		}
	}
	return true
}

func TestExpiredCertificates(t *testing.T) {
	good, old := certtest.CA(t, canary, expiryDay.AddDate(9, 0, 0)), certtest.CA(t, canary, expiryDay)
	bundle := func(pem string) string { return base64.StdEncoding.EncodeToString([]byte(pem)) }
	webhook := func(pem, metadata, more string) string {
		return `{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: guard, ` + metadata + `},
			webhooks: [{name: a.example.com, rules: [{resources: [pods]}], clientConfig: {service: {namespace: web, name: hook}, caBundle: ` + bundle(pem) + `}, ` + more + `}]}`
	}
	secret := func(host, metadata string) string {
		return `{apiVersion: v1, kind: Secret, metadata: {name: tls, namespace: web, ` + metadata + `}, stringData: {tls.crt: ` + strconv.Quote(good.Leaf(t, host, expiryDay).PEM) + `}}`
	}
	role := func(rule string) string {
		return `{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: writer}, rules: [{verbs: [patch], ` + rule + `}]}`
	}
	binding := func(namespace string) string {
		return `{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: writer}, roleRef: {name: writer}, subjects: [{kind: ServiceAccount, name: a, namespace: ` + namespace + `}]}`
	}
	api := func(more string) string {
		return `{apiVersion: apiregistration.k8s.io/v1, kind: APIService, metadata: {name: v1.a}, spec: {service: {namespace: web, name: hook}, caBundle: ` + bundle(old.PEM) + more + `}}`
	}
	const (
		service = `{apiVersion: v1, kind: Service, metadata: {name: hook, namespace: web}, spec: {selector: {app: hook}}}`
		pods    = `{apiVersion: apps/v1, kind: Deployment, metadata: {name: hook, namespace: web},
			spec: {template: {metadata: {labels: {app: hook}}, spec: {containers: [{name: a, image: "a:1"}], volumes: [{name: tls, secret: {secretName: tls}}]}}}}`
		webhooks = `apiGroups: [admissionregistration.k8s.io], resources: [validatingwebhookconfigurations]`
	)
	crd := `{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: bs.a.io}, spec: {group: a.io, names: {kind: B},
		versions: [{name: v1, storage: true}, {name: v2}], conversion: {strategy: Webhook, webhook: {clientConfig: {caBundle: ` + bundle(old.PEM) + `}}}}}`
	for name, test := range map[string]struct {
		objects []string
		want    string
	}{
		"webhook":                   {[]string{webhook(old.PEM, "", "")}, "error: *guard (webhooks.0.clientConfig.caBundle) expired on 2031-03-01; the API server needs it to call webhook a.example.com"},
		"webhook that may fail":     {[]string{webhook(old.PEM, "", "failurePolicy: Ignore")}, "warning"},
		"webhook with a second CA":  {[]string{webhook(old.PEM+good.PEM, "", "")}, ""},
		"old leaf next to its CA":   {[]string{webhook(good.Leaf(t, "hook.web.svc", expiryDay).PEM+good.PEM, "", "")}, ""},
		"injected":                  {[]string{webhook(old.PEM, "annotations: {cert-manager.io/inject-ca-from: web/tls}", "")}, ""},
		"backend writes it":         {[]string{webhook(old.PEM, "", ""), role(webhooks), binding("web")}, ""},
		"a role names it":           {[]string{webhook(old.PEM, "", ""), role(webhooks + ", resourceNames: [guard]")}, ""},
		"backend may write all":     {[]string{webhook(old.PEM, "", ""), role(`apiGroups: ["*"], resources: ["*"]`), binding("web")}, "warning: *may replace it"},
		"only cert-manager may":     {[]string{webhook(old.PEM, "", ""), role(webhooks), binding("cert-manager")}, "error"},
		"certificate of a backend":  {[]string{webhook(good.PEM, "", ""), service, pods, secret("hook.web.svc", "")}, "error: the certificate in Secret web/tls (tls.crt) expired on 2031-03-01; webhook a.example.com answers"},
		"another one of a backend":  {[]string{webhook(good.PEM, "", ""), service, pods, secret(canary, "")}, "warning"},
		"not mounted":               {[]string{webhook(good.PEM, "", ""), service, secret("hook.web.svc", "")}, "warning"},
		"APIService":                {[]string{api("")}, "error"},
		"APIService without checks": {[]string{api(", insecureSkipTLSVerify: true")}, ""},
		"conversion":                {[]string{crd, `{apiVersion: a.io/v2, kind: B, metadata: {name: b}}`}, "error"},
		"nothing to convert":        {[]string{crd, `{apiVersion: a.io/v1, kind: B, metadata: {name: b}}`}, "warning"},
		"renewed":                   {[]string{secret(canary, ""), `{apiVersion: cert-manager.io/v1, kind: Certificate, metadata: {name: a, namespace: web}, spec: {secretName: tls}}`}, ""},
		"only copied":               {[]string{secret(canary, `annotations: {kubed.appscode.com/sync: ""}`)}, "warning"},
		"sealing key":               {[]string{secret(canary, "labels: {"+sealedsecrets.KeyLabel+": active}")}, ""},
		"suppressed":                {[]string{secret(canary, "annotations: {refloat.dev/lint-ignore: certificate-expiry}")}, ""},
		"custom resource":           {[]string{`{apiVersion: a.io/v1, kind: B, metadata: {name: b}, spec: {caBundle: ` + bundle(old.PEM) + `}}`}, "warning: *B.a.io b (spec.caBundle)"},
		"annotation":                {[]string{`{apiVersion: v1, kind: Secret, metadata: {name: a, annotations: {refloat.dev/expires: "2031-03-01"}}}`}, "warning: the credential in Secret a expired"},
		"invalid annotation":        {[]string{`{apiVersion: v1, kind: Secret, metadata: {name: a, annotations: {refloat.dev/expires: ` + canary + `}}}`}, "warning: *is not a date"},
	} {
		if _, got := keyFindings(t, lint.Input{Objects: objectsOf(t, test.objects...), Now: expiryDay}); !matchesLines(got, test.want) {
			t.Errorf("%s: got %q, want %q", name, got, test.want)
		}
	}
	objects := objectsOf(t, webhook(old.PEM, "", ""))
	for days, want := range map[int]string{-31: "", -30: "warning: *expires on 2031-03-01", -1: "warning", 0: "error"} {
		report, got := keyFindings(t, lint.Input{Objects: objects, Now: expiryDay.AddDate(0, 0, days)})
		if e := report.Expiries; !matchesLines(got, want) || len(e) != 1 || e[0].Severity != lint.Error || !e[0].At.Equal(expiryDay) {
			t.Errorf("day %d: got %q, want %q; expiries %+v", days, got, want, e)
		}
	}
	if report, got := keyFindings(t, lint.Input{Objects: objects}); got != "" || len(report.Expiries) > 0 {
		t.Errorf("without a date: %q, %+v", got, report.Expiries)
	}
}

// A certificate that a chart generates is new in each rebuild. One next to it is not.
func TestGeneratedCertificatesDoNotExpire(t *testing.T) {
	files := fstest.MapFS{
		"chart/Chart.yaml": {Data: []byte("apiVersion: v2\nname: web\nversion: 1.0.0\n")},
		"chart/templates/a.yaml": {Data: []byte(`apiVersion: v1
kind: Secret
metadata: {name: tls, namespace: default}
stringData:
  fixed.crt: ` + strconv.Quote(certtest.CA(t, "ca", expiryDay).PEM) + `
  generated.crt: {{ (genCAWithKey "ca" 1 (genPrivateKey "ecdsa")).Cert | quote }}
`)},
	}
	dir := t.TempDir()
	if err := os.CopyFS(dir, files); err != nil {
		t.Fatal(err)
	}
	snapshot, err := git.Directory(dir)
	if err != nil {
		t.Fatal(err)
	}
	result, err := gitops.Expand(t.Context(), snapshot, []string{"chart"}, gitops.Options{})
	if err != nil {
		t.Fatal(err)
	}
	report, _ := keyFindings(t, lint.Input{Objects: result.Objects, Units: result.Units, Now: expiryDay})
	if e := report.Expiries; len(e) != 1 || e[0].Subject != "certificate in Secret default/tls (fixed.crt)" {
		t.Errorf("expiries %+v", e)
	}
}

func TestSealingKeys(t *testing.T) {
	read := func(name string) []byte {
		content, err := os.ReadFile("../sealedsecrets/testdata/" + name)
		if err != nil {
			t.Fatal(err)
		}
		return content
	}
	var sealed []string
	for _, name := range []string{"first.json", "second.json"} {
		var list []json.RawMessage
		if err := json.Unmarshal(read(name), &list); err != nil {
			t.Fatal(err)
		}
		for _, one := range list {
			sealed = append(sealed, string(one))
		}
	}
	key := func(name, file string, labels map[string]string) gitops.BootstrapSecret {
		return gitops.BootstrapSecret{Kind: "Secret", Namespace: "kube-system", Name: name, Labels: labels, Data: map[string][]byte{"tls.key": read(file)}}
	}
	active := map[string]string{sealedsecrets.KeyLabel: "active"}
	first, second := key("sealed-secrets-key", "first.key", nil), key("backup", "second.key", active)
	inGit := func(value string) string {
		return `{apiVersion: v1, kind: Secret, metadata: {name: a, namespace: kube-system, labels: {` + sealedsecrets.KeyLabel + `: active}}, stringData: {tls.key: ` + strconv.Quote(value) + `}}`
	}
	controller := func(namespace string) string {
		return `{apiVersion: apps/v1, kind: Deployment, metadata: {name: a, namespace: ` + namespace + `},
			spec: {template: {spec: {containers: [{name: a, image: "bitnami/sealed-secrets-controller:1", args: [--key-prefix, own]}]}}}}`
	}
	type given = []gitops.BootstrapSecret
	for name, test := range map[string]struct {
		given given
		more  []string
		want  string
	}{
		"all keys":          {given{first, second}, nil, ""},
		"only the first":    {given{first}, nil, "error: the backup has 1 sealing key and cannot open *2 more objects (shop/second-cluster-wide, shop/second-namespace-wide, shop/second-strict)"},
		"second is in Git":  {given{first}, []string{inGit(string(read("second.key")))}, ""},
		"one is encrypted":  {given{first}, []string{inGit("ENC[AES256_GCM,data:AA]")}, "warning: *that lint cannot read"},
		"only its name":     {given{{Kind: "Secret", Namespace: "kube-system", Name: "sealed-secrets-key"}}, nil, ""},
		"not a key":         {given{key("sealed-secrets-key", "README", nil)}, nil, "warning: *has no RSA private key"},
		"label was lost":    {given{first, key("sealed-secrets-keyabcde", "second.key", nil)}, nil, "warning: the controller does not load"},
		"named by a flag":   {given{first, key("own", "second.key", nil)}, []string{controller("kube-system")}, ""},
		"another namespace": {given{first, second}, []string{controller("other")}, "warning: *namespace of the controller\nwarning"},
		"renamed":           {given{first, second}, []string{strings.ReplaceAll(sealed[0], "first-strict", "renamed")}, "error: *2 sealing keys and cannot open SealedSecret.bitnami.com shop/renamed"},
	} {
		in := lint.Input{Objects: objectsOf(t, append(test.more, sealed...)...), Given: test.given, BootstrapSecrets: gitops.IDs(test.given)}
		if _, got := keyFindings(t, in); !matchesLines(got, test.want) {
			t.Errorf("%s: got %q, want %q", name, got, test.want)
		}
	}
	const want = "warning: the license in SealedSecret.bitnami.com shop/first-strict (license) expired on 2031-03-01"
	if _, got := keyFindings(t, lint.Input{Objects: objectsOf(t, sealed[0]), Given: given{first}, Now: expiryDay}); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestSOPSRecipients(t *testing.T) {
	identity, err := age.GenerateX25519Identity()
	if err != nil {
		t.Fatal(err)
	}
	ours, theirs := "age: [{recipient: "+identity.Recipient().String()+"}]", "age: [{recipient: age1other}], pgp: [{fp: abcdef0123456789}]"
	given := []gitops.BootstrapSecret{{Kind: "Secret", Namespace: "a", Name: "keys", Data: map[string][]byte{"a.agekey": []byte(identity.String())}}}
	for metadata, want := range map[string]string{
		ours:                          "",
		theirs:                        "error: *(one of: age1other, PGP key ABCDEF0123456789)",
		"kms: [{arn: 'arn:aws:kms'}]": "error: *Refloat cannot use AWS KMS key arn:aws:kms",
		"key_groups: [{" + ours + "}, {" + theirs + "}]":                                      "error: *1 more of its 2 key groups; one of: age1other, PGP",
		"shamir_threshold: 2, key_groups: [{" + ours + "}, {" + theirs + "}, {" + ours + "}]": "",
	} {
		in := lint.Input{Objects: objectsOf(t, `{apiVersion: v1, kind: Secret, metadata: {name: a}, sops: {mac: a, `+metadata+`}}`), Given: given, BootstrapSecrets: gitops.IDs(given)}
		if _, got := keyFindings(t, in); !matchesLines(got, want) {
			t.Errorf("%s: got %q, want %q", metadata, got, want)
		}
		in.OpaqueSecrets = []manifests.ID{{Kind: "Secret", Namespace: "a", Name: "other"}}
		if _, got := keyFindings(t, in); !matchesLines(got, strings.Replace(want, "error", "warning", 1)) {
			t.Errorf("%s, with an unknown Secret: got %q", metadata, got)
		}
	}
}
