package unpulled

import (
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/health"
	"github.com/refloat-dev/refloat/manifests/health/pods"
)

// The objects whose names start with "needs" need the first one.
const objectList = `
- {apiVersion: apps/v1, kind: Deployment, metadata: {name: operator, namespace: a}, spec: {template: {metadata: {labels: {app: o}}, spec: {serviceAccountName: o}}}}
- {apiVersion: v1, kind: Service, metadata: {name: o, namespace: a}, spec: {selector: {app: o}}}
- {apiVersion: v1, kind: Service, metadata: {name: o, namespace: b}, spec: {selector: {app: o}}}
- {apiVersion: apiregistration.k8s.io/v1, kind: APIService, metadata: {name: needs-backend}, spec: {service: {name: o, namespace: a}}}
- {apiVersion: apiregistration.k8s.io/v1, kind: APIService, metadata: {name: other}, spec: {service: {name: o, namespace: b}}}
- {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: o}, roleRef: {kind: ClusterRole, name: o}, subjects: [{kind: ServiceAccount, name: o, namespace: a}]}
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata: {name: o}
  rules:
  - {apiGroups: [cert-manager.io], resources: [certificates/status], verbs: [patch]}
  - {apiGroups: [example.com], resources: ['*'], verbs: [get]}
  - {apiGroups: ['*'], resources: ['*'], verbs: ['*']}
- {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: c}, spec: {group: cert-manager.io, names: {kind: Certificate, plural: certificates}}}
- {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: w}, spec: {group: example.com, names: {kind: Widget, plural: widgets}}}
- {apiVersion: cert-manager.io/v1, kind: Certificate, metadata: {name: needs-operator, namespace: b}, spec: {secretName: tls}}
- {apiVersion: example.com/v1, kind: Widget, metadata: {name: other, namespace: b}}
- {apiVersion: v1, kind: Pod, metadata: {name: needs-secret, namespace: b}, spec: {volumes: [{secret: {secretName: tls}}]}}
- {apiVersion: v1, kind: Pod, metadata: {name: other, namespace: b}, spec: {volumes: [{secret: {secretName: tls, optional: true}}]}}
`

func TestSet(t *testing.T) {
	var list []map[string]any
	if err := yaml.Unmarshal([]byte(objectList), &list); err != nil {
		t.Fatal(err)
	}
	var objects []manifests.Object
	for _, fields := range list {
		objects = append(objects, manifests.Object{Unstructured: &unstructured.Unstructured{Object: fields}})
	}
	s, images := New(objects), []string{"r/a:1", "r/b@sha256:00"}
	if added := s.Add(0, pods.Finding{Cause: pods.ImageNotFound, Unpulled: images}); added != nil {
		t.Errorf("an image that does not exist excuses %v", added)
	}
	s.Add(0, pods.Finding{Cause: pods.ImageNotPulled, Unpulled: images})
	for i, o := range objects {
		needs := i == 0 || strings.HasPrefix(o.GetName(), "needs")
		for live, excused := range map[health.Status]bool{
			health.Progressing: needs, health.NotReported: needs, health.Healthy: o.GetName() == "needs-backend", health.Failed: false, health.Missing: false,
		} {
			a := s.Assess(i, health.Assessment{Status: live})
			if (a.Status == health.NotProvable) != excused || slices.Equal(s.Images(i), images) != needs {
				t.Errorf("%s, %s: %+v", o.ID(), live, a)
			}
		}
	}
}
