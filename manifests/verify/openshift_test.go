package verify

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/manifests"
)

const (
	gizmoSubscription = "apiVersion: operators.coreos.com/v1alpha1, kind: Subscription, metadata: {name: s, namespace: ops}, spec: {name: gizmo}\n"
	// csvOf takes the package and the version.
	csvOf = "apiVersion: operators.coreos.com/v1alpha1, kind: ClusterServiceVersion, metadata: {name: %[1]s.%[2]s, namespace: ops, " +
		"labels: {operators.coreos.com/%[1]s.ops: ''}, managedFields: [{manager: catalog}]}\n"
)

// objectsIn reads one object from each line.
func objectsIn(t *testing.T, lines string) (all []manifests.Object) {
	t.Helper()
	for line := range strings.Lines(lines) {
		u := &unstructured.Unstructured{}
		if err := yaml.Unmarshal([]byte("{"+line+"}"), u); err != nil {
			t.Fatalf("%s: %v", line, err)
		}
		all = append(all, manifests.Object{Unstructured: u})
	}
	return all
}

func TestObjectsOfUsersOnOpenShift(t *testing.T) {
	const (
		owned = "apiVersion: v1, kind: Secret, metadata: {name: x, namespace: ops, managedFields: [{manager: %s}], " +
			"labels: {olm.owner: gizmo.v1, olm.owner.kind: ClusterServiceVersion, olm.owner.namespace: ops}}"
		binding = "apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: '%s', managedFields: [{manager: %s}]}"
		setting = "apiVersion: v1, kind: Secret, metadata: {name: x, namespace: openshift-config, managedFields: [{manager: %s}]}"
		reader  = "apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: %s-auth-reader, namespace: kube-system, managedFields: [{manager: olm.install}]}"
		version = "apiVersion: config.openshift.io/v1, kind: ClusterVersion, metadata: {name: version}\n"
	)
	for name, test := range map[string]struct {
		object string
		want   Class
	}{
		"written by OLM":                 {fmt.Sprintf(owned, "olm"), Derived},
		"applied by OLM":                 {fmt.Sprintf(owned, "olm.install"), Derived},
		"for the webhook of an operator": {fmt.Sprintf(reader, "gizmo-service") + "\n" + fmt.Sprintf(binding, "gizmo-service-system:auth-delegator", "olm.install"), Derived},
		"for an unknown webhook":         {fmt.Sprintf(reader, "other-service"), Extra},
		"an operator of OpenShift":       {fmt.Sprintf(setting, "cluster-etcd-operator"), System},
		"another operator":               {fmt.Sprintf(setting, "ansible-operator"), Extra},
		"oc on Windows":                  {fmt.Sprintf(binding, "system:image-puller", "oc.exe"), Extra},
		"copied with Helm":               {fmt.Sprintf(owned, "helm"), Extra},
		"copied with a script":           {fmt.Sprintf(owned, "OpenAPI-Generator"), Extra},
		"a subscribed operator":          {fmt.Sprintf(csvOf, "gizmo", "v2"), Derived},
		"without its Subscription":       {fmt.Sprintf(csvOf, "other", "v1"), Extra},
		"oc adm policy add-scc":          {fmt.Sprintf(binding, "system:openshift:scc:anyuid", "oc"), Extra},
		"oc adm policy add-role":         {fmt.Sprintf(binding, "system:image-puller", "oc"), Extra},
		"the default SCC's binding":      {fmt.Sprintf(binding, "system:openshift:scc:restricted-v2", "cluster-version-operator"), System},
	} {
		var live []*unstructured.Unstructured
		for _, o := range objectsIn(t, version+fmt.Sprintf(csvOf, "gizmo", "v1")+test.object) {
			live = append(live, o.Unstructured)
		}
		classified := map[manifests.ID]Live{}
		Classify(live, objectsIn(t, gizmoSubscription), Options{Listing: &Listing{Each: func(l Live) { classified[l.ID] = l }}})
		if l := classified[objectsIn(t, test.object)[0].ID()]; l.Class != test.want {
			t.Errorf("%s: %s (%s), want %s", name, l.Class, l.Reason, test.want)
		}
	}
}

func TestImageOfATrigger(t *testing.T) {
	const config = "apiVersion: apps.openshift.io/v1, kind: DeploymentConfig, metadata: {name: a, namespace: a}, spec: {" +
		"triggers: [{imageChangeParams: {containerNames: [web]%s}}], template: {spec: {containers: [{name: proxy, image: %[2]s}, {name: web, image: %[2]s}]}}}"
	git, live := objectsIn(t, fmt.Sprintf(config, "", "a"))[0], objectsIn(t, fmt.Sprintf(config, ", lastTriggeredImage: b", "b"))[0]
	if found := diff(git.Object, live.Object, ignoredIn(git, nil)); len(found) != 1 || !slices.Contains(found[0].path, "[0]") {
		t.Errorf("%v, want only the image of the proxy", found)
	}
}
