package gitops

import (
	"encoding/base64"
	"fmt"
	"testing"

	"github.com/refloat-dev/refloat/manifests"
)

const (
	sopsText = "ENC[AES256_GCM,data:c2VjcmV0,iv:AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=,tag:AAAAAAAAAAAAAAAAAAAAAA==,type:str]"
	sopsFile = "password: " + sopsText + "\nsops:\n  mac: " + sopsText + "\n"
)

func holding(kind, metadata, body string) files {
	return files{"s/a.yaml": fmt.Sprintf("apiVersion: v1\nkind: %s\nmetadata: {name: a, namespace: x%s}\n%s\n", kind, metadata, body)}
}

func TestEncryptedValuesAreNeverApplied(t *testing.T) {
	encoded := func(text string) string { return base64.StdEncoding.EncodeToString([]byte(text)) }
	for field, repo := range map[string]files{
		"stringData.password": holding("Secret", "", "stringData: {password: '"+sopsText+"'}"),
		"data.password":       holding("Secret", "", "data: {password: "+encoded(sopsText)+"}"),
		"data.url":            holding("ConfigMap", "", "data: {url: 'postgres://shop:"+sopsText+"@db'}"),
		"spec.containers.env.value": holding("Pod", "",
			"spec: {containers: [{name: a, image: a, env: [{name: A, value: '"+sopsText+"'}]}]}"),
	} {
		refused(t, repo, Options{}, "s", "s/a.yaml:1: ", field+" is still encrypted")
		if r := expanded(t, repo, Options{Mode: Lint}, "s"); len(r.Faults) != 1 {
			t.Errorf("%s without keys: faults %v", field, r.Faults)
		}
	}
	generated := files{"s/kustomization.yaml": "secretGenerator: [{name: a, namespace: x, files: [f.yaml]}]", "s/f.yaml": sopsFile}
	refused(t, generated, Options{}, "s", "data[f.yaml]")
	env := files{"s/kustomization.yaml": "secretGenerator: [{name: a, namespace: x, envs: [f.env]}]", "s/f.env": "A=" + sopsText + "\nsops_mac=" + sopsText + "\n"}
	refused(t, env, Options{}, "s", "data.A is still encrypted")
	expanded(t, env, Options{Mode: Sandbox}, "s")
	if r := expanded(t, generated, Options{Mode: Lint}, "s"); len(r.Faults) > 0 {
		t.Errorf("a key may decrypt the file: %v", r.Faults)
	}
}

func TestWhatMayStayEncrypted(t *testing.T) {
	for _, repo := range []files{
		holding("Secret", ", annotations: {kustomize.toolkit.fluxcd.io/decrypt: Disabled}", fmt.Sprintf("stringData: {f: %q}", sopsFile)),
		holding("ConfigMap", "", "data: {help: 'values look like ENC[AES256_GCM,data:...]'}"),
		{"s/a.yaml": "apiVersion: isindir.github.com/v1alpha3\nkind: SopsSecret\nmetadata: {name: a, namespace: x}\n" + sopsFile},
	} {
		same(t, "warnings", manifests.Lines(expanded(t, repo, Options{}, "s").Warnings))
	}
	warned(t, expanded(t, holding("ConfigMap", "", fmt.Sprintf("data: {f: %q}", sopsFile)), Options{}, "s"), "is applied as it is")
}
