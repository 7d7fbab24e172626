//go:build e2e

package hub

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	authenticationv1 "k8s.io/api/authentication/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

func TestCheck(t *testing.T) {
	apply(t, clusterSecret("checked", ours, "https://old"),
		`{apiVersion: v1, kind: Secret, metadata: {name: checked-flux, namespace: default, annotations: {`+ours+`}}, stringData: {value: old}}`)
	flux := request(t, v1beta1.Hub{Name: "flux", Type: "Flux", Namespace: "default", ObjectName: "checked-flux"})
	for name, r := range map[string]Request{"checked": argo(t, "checked"), "checked-flux": flux} {
		before := readSecret(t, "default", name)
		if got, err := Check(t.Context(), r); err != nil || got != (Checked{}) || readSecret(t, "default", name).ResourceVersion != before.ResourceVersion {
			t.Errorf("%s: %+v, %v; want no finding and no change", name, got, err)
		}
		succeeds(t, r, v1beta1.CallDetach)
		if got, err := Check(t.Context(), r); err != nil || got != (Checked{Detached: true}) {
			t.Errorf("%s, detached: %+v, %v", name, got, err)
		}
	}
}

func TestCheckFindsMissingRights(t *testing.T) {
	const rbac = "apiVersion: rbac.authorization.k8s.io/v1"
	apply(t, clusterSecret("read-only", ours, "https://old"), `{apiVersion: v1, kind: ServiceAccount, metadata: {name: reader, namespace: default}}`,
		`{`+rbac+`, kind: ClusterRole, metadata: {name: reader}, rules: [{apiGroups: ["*"], resources: ["*"], verbs: [get, list]}]}`,
		`{`+rbac+`, kind: ClusterRoleBinding, metadata: {name: reader}, roleRef: {kind: ClusterRole, name: reader}, subjects: [{kind: ServiceAccount, name: reader, namespace: default}]}`)
	token, err := kubernetes.NewForConfigOrDie(plane.Config).CoreV1().ServiceAccounts("default").CreateToken(t.Context(), "reader", &authenticationv1.TokenRequest{}, metav1.CreateOptions{})
	must(t, err)
	reader := rest.AnonymousClientConfig(plane.Config)
	reader.BearerToken = token.Status.Token
	secret, managed := argo(t, "read-only"), request(t, v1beta1.Hub{Name: "acm", Type: "OCM", ObjectName: "new", Labels: map[string]string{ocmClusterSet: "europe"}})
	secret.Kubeconfig, managed.Kubeconfig = kubeconfigOf(t, reader), kubeconfigOf(t, reader)

	eventually(t, func() error { // until the role is in force
		if _, err := Check(t.Context(), secret); recovery.AsFault(err) == nil || !strings.Contains(err.Error(), "may not update secrets read-only in default;") {
			return errors.Join(errors.New("want a refusal of the update"), err)
		}
		return nil
	})
	const want = "may not update managedclusters new, create managedclusters, update managedclusters/accept new, " +
		"create managedclustersets/join europe, create secrets in new, update secrets auto-import-secret in new;"
	if got, err := Check(t.Context(), managed); err != nil || !strings.Contains(fmt.Sprint(got.NoRegister), want) {
		t.Errorf("%+v, %v; want %q", got, err, want)
	}
}

func TestJoinRights(t *testing.T) {
	for _, c := range []struct{ from, to, want string }{
		{"default", "europe", "default europe"},
		{"", "europe", "europe"},
		{"europe", "europe", ""},
		{"europe", "", ""},
	} {
		var sets []string
		for _, r := range joinRights(&metav1.ObjectMeta{Labels: map[string]string{ocmClusterSet: c.from}}, c.to) {
			sets = append(sets, r.Name)
		}
		if got := strings.Join(sets, " "); got != c.want {
			t.Errorf("from %q to %q: %q, want %q", c.from, c.to, got, c.want)
		}
	}
}
