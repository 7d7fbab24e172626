package clusterapi

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/yamldoc"
)

func TestEveryWebhookPointsToThisMachine(t *testing.T) {
	configurations, err := Core.webhooks(Webhook{Port: 1234, CABundle: []byte("bundle")})
	if err != nil {
		t.Fatal(err)
	}
	paths := map[string]string{"MutatingWebhookConfiguration": "/mutate-", "ValidatingWebhookConfiguration": "/validate-"}
	checked := map[string]int{}
	for _, c := range configurations {
		for _, webhook := range nested.Maps(c.Object, "webhooks") {
			checked[c.GetKind()]++
			var config admissionv1.WebhookClientConfig
			if err := nested.Decode(webhook["clientConfig"], &config); err != nil {
				t.Fatal(err)
			}
			local := config.URL != nil && strings.HasPrefix(*config.URL, "https://127.0.0.1:1234"+paths[c.GetKind()])
			if config.Service != nil || !local || string(config.CABundle) != "bundle" {
				t.Errorf("%s: %+v", webhook["name"], config)
			}
		}
	}
	if len(checked) != len(paths) {
		t.Errorf("webhooks by kind: %v; want some of each", checked)
	}
}

func TestEveryEmbeddedObjectIsInstalled(t *testing.T) {
	for _, c := range append([]Controller{Core}, Kubeadm...) {
		all, errAll := yamldoc.ReadAll[unstructured.Unstructured](files, "components/"+string(c.Name)+".yaml")
		definitions, errDefinitions := c.Definitions(Webhook{})
		webhooks, errWebhooks := c.webhooks(Webhook{})
		if err := errors.Join(errAll, errDefinitions, errWebhooks); err != nil {
			t.Fatal(err)
		}
		if len(definitions)+len(webhooks) != len(all) {
			t.Errorf("%s: %d definitions and %d webhook configurations of %d objects", c.Name, len(definitions), len(webhooks), len(all))
		}
	}
}

func TestServingCertificateIsKept(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "webhook")
	first, err := ServingCertificate(dir)
	if err != nil {
		t.Fatal(err)
	}
	second, err := ServingCertificate(dir)
	if err != nil || string(first) != string(second) {
		t.Errorf("the second call created another bundle (%v)", err)
	}
	for _, name := range []string{certFile, keyFile} {
		info, err := os.Stat(filepath.Join(dir, name))
		if err != nil || info.Mode().Perm() != 0o600 {
			t.Errorf("%s: %v, %v; want mode 0600", name, info, err)
		}
	}
}
