package verify

import (
	"fmt"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

// In Kubernetes 1.36, kubectl apply owns the defaults of the objects that it creates.
func TestDefaultsAreNotSetByHand(t *testing.T) {
	parse := func(text string) *unstructured.Unstructured {
		u := &unstructured.Unstructured{}
		if err := yaml.Unmarshal([]byte("{apiVersion: v1, kind: Service, "+text+"}"), u); err != nil {
			t.Fatal(err)
		}
		return u
	}
	live := parse(`spec: {sessionAffinity: None, ports: [{port: 80, protocol: TCP, name: web}]}, metadata: {
  annotations: {kubectl.kubernetes.io/last-applied-configuration: '{"apiVersion":"v1","spec":{"ports":[{"port":80,"name":"web"}]}}'},
  managedFields: [{manager: kubectl-client-side-apply, fieldsType: FieldsV1,
    fieldsV1: {"f:spec": {"f:sessionAffinity": {}, "f:ports": {'k:{"port":80,"protocol":"TCP"}': {"f:port": {}, "f:protocol": {}, "f:name": {}}}}}}]}`)
	found := setByHand(parse("spec: {ports: [{port: 80}]}").Object, live.Object, live.GetManagedFields(), nil, uses{}, 5)
	if len(found) != 1 || fmt.Sprint(found[0].path) != "[spec ports [0] name]" {
		t.Errorf("%+v, want only the name of the port", found)
	}
}
