package testenv

import "testing"

func TestDefinitionsHaveOnlyTheStorageVersion(t *testing.T) {
	definitions, err := CoreDefinitions()
	if err != nil {
		t.Fatal(err)
	}
	names := map[string]bool{}
	for _, d := range definitions {
		names[d.Name] = true
		if len(d.Spec.Versions) != 1 || !d.Spec.Versions[0].Storage || !d.Spec.Versions[0].Served {
			t.Errorf("%s: want one version, served and stored", d.Name)
		}
		if d.Spec.Conversion != nil && d.Spec.Conversion.Webhook != nil {
			t.Errorf("%s wants a conversion webhook, which does not run", d.Name)
		}
	}
	for _, name := range []string{"clusters.cluster.x-k8s.io", "machinedeployments.cluster.x-k8s.io", "clusterclasses.cluster.x-k8s.io"} {
		if !names[name] {
			t.Errorf("%s is missing", name)
		}
	}
}
