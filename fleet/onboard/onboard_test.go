package onboard

import (
	"cmp"
	"errors"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clocktesting "k8s.io/utils/clock/testing"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/capi/fake"
	"github.com/refloat-dev/refloat/e2e/support/gittest"
)

func TestSettingsOfTheRepository(t *testing.T) {
	repo := gittest.NewRepo(t)
	repo.Commit(map[string]string{".refloat.yaml": `
clusters: [{name: prod, state: [{path: other}]}, {name: dev, state: [{path: root, valuesFiles: [dev.yaml]}]}]
assume: {secrets: [shop/prod-kubeconfig], kinds: [{group: example.com, kind: Widget}]}
`})
	d := &Draft{Plan: &v1beta1.RecoveryPlan{}}
	d.Plan.Spec.Source.URL, d.Plan.Spec.Cluster.Name = "file://"+repo.Git("rev-parse", "--show-toplevel"), "dev"
	New(nil, "fleet", Options{}).fromRepository(t.Context(), d)
	plan, err := d.YAML()
	if text := string(plan); err != nil || !strings.Contains(text, "- dev.yaml") || !strings.Contains(text, "kind: Widget") || strings.Contains(text, "other") {
		t.Errorf("%v:\n%s", err, plan)
	}
	// A commit must not choose which Secrets leave the management cluster.
	if len(d.Plan.Spec.BootstrapSecrets) > 0 || !strings.Contains(strings.Join(d.Notes, "\n"), "assumes Secret shop/prod-kubeconfig") {
		t.Errorf("the Secrets are %v, and the notes %q", d.Plan.Spec.BootstrapSecrets, d.Notes)
	}
}

func TestAdoptChecksTheStoredPlan(t *testing.T) {
	for name, test := range map[string]struct {
		plan            string
		cluster, state  string
		options         Options
		password        string // in the Secret of the plan; the repository is public without one
		adopt           bool
		stored, adopted bool
	}{
		"it is complete":             {cluster: "dev", state: "apps", adopt: true, stored: true, adopted: true},
		"it has another name":        {plan: "shop", cluster: "dev", state: "apps", adopt: true, stored: true, adopted: true},
		"its repository is private":  {cluster: "dev", state: "apps", password: "right", adopt: true, stored: true, adopted: true},
		"its password is wrong":      {cluster: "dev", state: "apps", password: "wrong", adopt: true, stored: true},
		"it has a wrong path":        {cluster: "dev", state: "typo", adopt: true, stored: true},
		"it is for another cluster":  {cluster: "prod", state: "apps", adopt: true},
		"the user asks for a draft":  {cluster: "dev", state: "apps"},
		"the user gives other paths": {cluster: "dev", state: "apps", adopt: true, options: Options{State: []string{"apps"}}},
	} {
		t.Run(name, func(t *testing.T) {
			management := fake.New(t, fake.Options{Clock: clocktesting.NewFakePassiveClock(time.Unix(0, 0))})
			files := map[string]string{"apps/README.md": "", "cluster/dev/README.md": ""}
			for _, src := range fake.Sources("dev") {
				document, err := yaml.Marshal(src.Object.Object)
				src.Object.SetNamespace("fleet")
				if err := errors.Join(err, management.Store.Create(t.Context(), src.Object)); err != nil {
					t.Fatal(err)
				}
				files["cluster/all.yaml"] += "---\n" + string(document)
			}
			repo := gittest.NewRepo(t)
			repo.Commit(files)
			plan := &v1beta1.RecoveryPlan{Namespace: "fleet", Name: cmp.Or(test.plan, "dev"), Spec: v1beta1.RecoveryPlanSpec{
				Source:  v1beta1.GitSource{URL: "file://" + repo.Git("rev-parse", "--show-toplevel")},
				Cluster: v1beta1.ClusterTemplate{Name: test.cluster, Path: "cluster"},
				State:   []v1beta1.StatePath{{Path: test.state}},
			}}
			if test.password != "" {
				server := gittest.NewServer(t, map[string]*gittest.Repo{"fleet.git": repo})
				server.RequireBasic("git", "right")
				secret := &corev1.Secret{Namespace: "fleet", Name: "git", Data: map[string][]byte{
					"username": []byte("git"), "password": []byte(test.password), "ca.crt": server.CA(),
				}}
				if err := management.Store.Create(t.Context(), secret); err != nil {
					t.Fatal(err)
				}
				plan.Spec.Source = v1beta1.GitSource{URL: server.URL("fleet.git"), SecretRef: &v1beta1.LocalSecretReference{Name: "git"}}
			}
			if err := management.Store.Create(t.Context(), plan); err != nil {
				t.Fatal(err)
			}
			d, err := New(management.Store, "fleet", test.options).Import(t.Context(), "dev", test.adopt)
			cluster := &clusterv1.Cluster{Namespace: "fleet", Name: "dev"}
			if err := errors.Join(err, management.Store.Get(t.Context(), client.ObjectKeyFromObject(cluster), cluster)); err != nil {
				t.Fatal(err)
			}
			adopted := cluster.Annotations[keys.AnnotationAdopt] != "" && cluster.Annotations[keys.AnnotationPlan] == plan.Name
			if d.Stored != test.stored || adopted != test.adopted {
				t.Errorf("stored is %v, and adopted %v. Missing: %q", d.Stored, adopted, d.Missing)
			}
		})
	}
}

func TestAnEncryptedSecretNeedsABootstrapSecret(t *testing.T) {
	for missing, secrets := range [][]v1beta1.BootstrapSecret{{{}}, nil} {
		d := &Draft{Plan: &v1beta1.RecoveryPlan{Spec: v1beta1.RecoveryPlanSpec{BootstrapSecrets: secrets}}}
		secret := &unstructured.Unstructured{}
		content := `{apiVersion: v1, kind: Secret, data: {token: "ENC[AES256_GCM,data:AA==,type:str]"}, sops: {mac: x, version: 3.9.0}}`
		if err := yaml.Unmarshal([]byte(content), &secret.Object); err != nil {
			t.Fatal(err)
		}
		if sealed, err := (withoutKeys{draft: d}).Object(secret); !sealed || err != nil || len(d.Missing) != missing {
			t.Errorf("with %d bootstrap Secrets: %t, %v, missing %q", len(secrets), sealed, err, d.Missing)
		}
	}
}
