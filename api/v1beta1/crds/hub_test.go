package crds

import (
	"testing"

	"sigs.k8s.io/yaml"
)

func TestHubRules(t *testing.T) {
	rules, err := RulesOf("RecoveryPlan")
	if err != nil {
		t.Fatal(err)
	}
	const access, argo, hook = "secretRef: {name: hub}, ", "type: ArgoCD, namespace: argocd, objectName: dev, ", "type: Hook, url: 'https://example.com', "
	for hub, valid := range map[string]bool{
		access + "type: OCM, objectName: a, ": true, access + "type: OCM, objectName: a.b, ": false,
		access + argo: true, access + "type: OCM, ": true, hook: true, access + hook: true,
		argo: false, access: false, access + "type: Hook, url: 'http://example.com', ": false,
		access + argo + "import: None, ": false, access + "type: Flux, ": false,
	} {
		var spec map[string]any
		if err := yaml.Unmarshal([]byte("{source: {url: 'https://example.com/a.git'}, cluster: {name: dev, path: a}, state: [{path: b}], hubs: [{"+hub+"name: hub}]}"), &spec); err != nil {
			t.Fatal(err)
		}
		if errs := rules.Broken(t.Context(), spec, nil); valid != (len(errs) == 0) {
			t.Errorf("%s: valid is %t, but the errors are %v", hub, valid, errs)
		}
	}
}
