package main

import (
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// elsewhere installs in another namespace, on a cluster that serves the kind of OpenShift's policies.
func (s site) elsewhere() {
	moved := strings.NewReplacer("refloat-system", "recovery")
	controller := moved.Replace(siteController)
	s.refloat(exitFailed, "needs a namespace of its own", "install --image r:4 -n default")
	s.refloat(exitFailed, "namespace recovery does not exist", "install --image r:4 -n recovery")
	s.create("{apiVersion: v1, kind: Namespace, metadata: {name: recovery}}")
	s.create(`{apiVersion: v1, kind: PersistentVolume, metadata: {name: second}, spec: {storageClassName: disk, accessModes: [ReadWriteOnce], capacity: {storage: 10Gi}, hostPath: {path: /second}}}`)
	s.create(`{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: securitycontextconstraints.security.openshift.io},
spec: {group: security.openshift.io, scope: Cluster, names: {kind: SecurityContextConstraints, plural: securitycontextconstraints},
versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}`)
	s.create("{apiVersion: security.openshift.io/v1, kind: SecurityContextConstraints, metadata: {name: restricted-v2}}")

	s.refloat(0, "kubectl exec -n recovery", "install --image r:4 -n recovery")
	s.refloat(exitFailed, "the controller runs in namespace recovery", "install -n refloat-system")
	s.refloat(0, "dry run: 0 objects would change", "install --dry-run")
	s.gone(siteController)
	s.has(moved.Replace(sitePolicy))
	security, _, _ := unstructured.NestedMap(s.has(controller, "--act-as-accounts-in=recovery").Object, "spec", "template", "spec", "securityContext")
	for _, field := range []string{"runAsUser", "runAsGroup", "fsGroup"} {
		if security[field] != nil {
			s.Errorf("the pod sets %s, which OpenShift assigns", field)
		}
	}

	s.refloat(0, "Refloat is removed", "uninstall")
	s.gone(controller)
	s.gone(moved.Replace(sitePolicy))
	s.has(moved.Replace(siteClaim))
}
