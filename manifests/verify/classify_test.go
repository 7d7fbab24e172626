package verify

import (
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/manifests"
)

// situation is a live object that is not in the repository, with its expected class.
type situation struct {
	name  string
	stray stray
	want  Class
}

func one(name, object string, want Class, details ...func(*stray)) situation {
	s := situation{name: name, stray: stray{id: id(object)}, want: want}
	for _, d := range details {
		d(&s.stray)
	}
	return s
}

func by(managers ...string) func(*stray) { return func(s *stray) { s.managers = managers } }

func label(pairs ...string) func(*stray) {
	return func(s *stray) { s.labels = pairsOf(pairs) }
}

func bound(account string) func(*stray) {
	return func(s *stray) {
		s.subjects = []map[string]any{{"kind": "ServiceAccount", "namespace": "kube-system", "name": account}}
	}
}

func role(name string) func(*stray) { return func(s *stray) { s.role = name } }

func annotation(pairs ...string) func(*stray) {
	return func(s *stray) { s.annotations = pairsOf(pairs) }
}

func pairsOf(pairs []string) map[string]string {
	out := map[string]string{}
	for i := 0; i+1 < len(pairs); i += 2 {
		out[pairs[i]] = pairs[i+1]
	}
	return out
}

const (
	rbac = ".rbac.authorization.k8s.io "
	flux = "kustomize.toolkit.fluxcd.io"

	accountOfToken = "kubernetes.io/service-account.name"
)

// corpus contains typical live objects, each next to one that only looks similar.
var corpus = []situation{
	one("made by hand", "ConfigMap shop/mine", Extra, by("kubectl-create")),
	one("without any record", "ConfigMap shop/mine", Extra),
	one("extra namespace", "Namespace mine", Extra, by("kubectl-create")),
	one("made by hand in kube-system", "ConfigMap kube-system/mine", Extra, by("kubectl-create")),
	one("applied by an earlier commit", "Deployment.apps shop/old", Extra, by("refloat", "kube-controller-manager")),
	one("made by an operator", "Secret shop/operator-key", Extra, by("manager")),
	one("bootstrap Secret", "Secret shop/bootstrap", Expected, by("refloat")),
	one("access by label", "ClusterRoleBinding.rbac.authorization.k8s.io refloat:applier", Expected, label(keys.LabelAccess, "true")),
	one("account of a user", "ServiceAccount kube-system/refloat-user-a", Expected, label(keys.LabelAccess, "true")),
	one("account of a user elsewhere", "ServiceAccount shop/refloat-user-a", Extra, label(keys.LabelAccess, "true"), by("kubectl")),
	one("binding of a user", "RoleBinding"+rbac+"shop/refloat-user-a.1", Expected, label(keys.LabelAccess, "true"), bound("refloat-user-a"), role("ClusterRole/view")),
	one("another role of a user", "RoleBinding"+rbac+"shop/refloat-user-a.1", Extra, label(keys.LabelAccess, "true"), bound("refloat-user-a"), role("ClusterRole/admin")),
	one("a Role of that name", "RoleBinding"+rbac+"shop/refloat-user-a.1", Extra, label(keys.LabelAccess, "true"), bound("refloat-user-a"), role("Role/view")),
	one("the role in all namespaces", "ClusterRoleBinding"+rbac+"refloat-user-a.1", Extra, label(keys.LabelAccess, "true"), bound("refloat-user-a"), role("ClusterRole/view")),
	one("binding of a user for another", "RoleBinding"+rbac+"shop/refloat-user-a.1", Extra, label(keys.LabelAccess, "true"), bound("default"), role("ClusterRole/view")),
	one("label of an access on what is none", "Secret shop/x", Extra, label(keys.LabelAccess, "true")),
	one("bootstrap Secret by label", "Secret shop/x", Expected, label(keys.LabelBootstrapSecret, "true")),

	one("endpoints of a service", "Endpoints shop/web", Derived),
	one("endpoints of nothing", "Endpoints shop/other", Extra, by("kubectl-create")),
	one("endpoints of the API server", "Endpoints default/kubernetes", System),
	one("slice of a service", "EndpointSlice.discovery.k8s.io shop/web-x", Derived, label(serviceOfSlice, "web")),
	one("slice of nothing", "EndpointSlice.discovery.k8s.io shop/y", Extra, label(serviceOfSlice, "gone"), by("kubectl")),
	one("slice without a service", "EndpointSlice.discovery.k8s.io shop/z", Extra, by("kubectl")),

	one("token", "Secret shop/t", System, annotation(accountOfToken, "robot"), by("kube-controller-manager")),
	one("token created by hand", "Secret shop/t", Extra, annotation(accountOfToken, "robot"), by("kubectl-create", "kube-controller-manager")),
	one("helm release", "Secret shop/sh.helm.release.v1.x.v1", Derived, label("owner", "helm")),
	one("helm release in a ConfigMap", "ConfigMap shop/sh.helm.release.v1.x.v1", Derived, label("owner", "helm")),
	one("labeled like a helm release", "Secret shop/x", Extra, label("owner", "helm"), by("kubectl")),
	one("certificate's secret", "Secret shop/tls", Derived, annotation("cert-manager.io/certificate-name", "web")),
	one("CA of cert-manager's webhook", "Secret certs/webhook-ca", Derived, label("app.kubernetes.io/managed-by", "cert-manager-webhook"), by("webhook")),
	one("copy of that CA", "Secret shop/ca", Extra, label("app.kubernetes.io/managed-by", "cert-manager-webhook"), by("kubectl-create")),
	one("first password of Argo CD", "Secret argocd/argocd-initial-admin-secret", Derived, by("argocd-server")),
	one("first password of Argo CD, by hand", "Secret argocd/argocd-initial-admin-secret", Extra, by("kubectl-create")),
	one("certificate that is gone", "Secret shop/tls", Extra, annotation("cert-manager.io/certificate-name", "gone")),

	one("claim of a set", "PersistentVolumeClaim shop/data-my-db-0", Derived),
	one("claim with a dashed name", "PersistentVolumeClaim shop/the-data-my-db-12", Derived),
	one("claim of another namespace", "PersistentVolumeClaim other/data-my-db-0", Extra),
	one("claim without ordinal", "PersistentVolumeClaim shop/data-my-db", Extra),
	one("provisioned volume", "PersistentVolume pvc-1", Derived, annotation(provisionedBy, "x")),
	one("volume bound by the controller", "PersistentVolume v", Derived, annotation(boundByController, "yes")),
	one("volume by hand", "PersistentVolume mine", Extra, by("kubectl-create")),
	one("content of a snapshot", "VolumeSnapshotContent.snapshot.storage.k8s.io snapcontent-72d9a349-aacd-42d2-a240-d775650d2455", Derived),
	one("content by hand", "VolumeSnapshotContent.snapshot.storage.k8s.io mine", Extra),

	one("Flux inventory", "ConfigMap shop/else", Derived, label(flux+"/name", "apps", flux+"/namespace", "flux-system")),
	one("Flux object of a Kustomization that is gone", "ConfigMap shop/else", Extra, label(flux+"/name", "gone", flux+"/namespace", "flux-system")),
	one("Argo CD object", "ConfigMap shop/else", Derived, annotation(trackingID, "guestbook:/ConfigMap:shop/else")),
	one("Argo CD annotation, copied", "ConfigMap shop/copy", Extra, annotation(trackingID, "guestbook:/ConfigMap:shop/else")),
	one("Argo CD application that is gone", "ConfigMap shop/else", Extra, annotation(trackingID, "gone:/ConfigMap:shop/else")),
	one("identity of Cilium", "CiliumIdentity.cilium.io 1234", Derived),
	one("block of Calico", "IPAMBlock.crd.projectcalico.org 10-0-0-0-26", Derived),
	one("policy of Calico", "NetworkPolicy.crd.projectcalico.org shop/mine", Extra, by("kubectl")),
	one("authority of Istio", "ConfigMap shop/istio-ca-root-cert", Derived, label("istio.io/config", "true"), by("pilot-discovery")),

	one("default account", "ServiceAccount shop/default", System),
	one("another account", "ServiceAccount shop/mine", Extra),
	one("controller's account", "ServiceAccount kube-system/job-controller", System),
	one("account by hand in kube-system", "ServiceAccount kube-system/mine", Extra, by("kubectl-create")),
	one("root certificate", "ConfigMap shop/kube-root-ca.crt", System),
	one("bootstrap role", "ClusterRole"+rbac+"admin", System, label(bootstrapping, "rbac-defaults")),
	one("system role", "ClusterRole"+rbac+"system:x", System),
	one("system binding by hand", "ClusterRoleBinding"+rbac+"system:stranger", Extra, by("kubectl-create")),
	one("label of an access with another name", "ClusterRoleBinding"+rbac+"mine", Extra, label(keys.LabelAccess, "true")),
	one("access for another user", "ClusterRoleBinding"+rbac+"refloat-prober", Extra, label(keys.LabelAccess, "true"), func(s *stray) {
		s.subjects = []map[string]any{{"kind": "User", "name": "stranger"}}
	}),
	one("label of a bootstrap Secret on a binding", "ClusterRoleBinding"+rbac+"mine", Extra, label(keys.LabelBootstrapSecret, "true")),
	one("role of kubeadm", "ClusterRoleBinding"+rbac+"kubeadm:node-autoapprove-bootstrap", System, by("kubeadm")),
	one("role by hand", "ClusterRole"+rbac+"mine", Extra, by("kubectl-create")),
	one("node", "Node n1", System, by("whoever")),
	one("CSI node", "CSINode.storage.k8s.io n1", System),
	one("attachment", "VolumeAttachment.storage.k8s.io csi-1", System),
	one("kubernetes service", "Service default/kubernetes", System),
	one("service by hand in default", "Service default/mine", Extra, by("kubectl-expose")),
	one("system namespace", "Namespace kube-system", System),
	one("automatic API service", "APIService.apiregistration.k8s.io v1.", System, label(autoManaged, "onstart")),
	one("API service by hand", "APIService.apiregistration.k8s.io v1.mine", Extra, by("kubectl")),
	one("flow schema", "FlowSchema.flowcontrol.apiserver.k8s.io probes", System, annotation(autoUpdated, "true")),
	one("flow schema by hand", "FlowSchema.flowcontrol.apiserver.k8s.io mine", Extra, by("kubectl")),
	one("priority class", "PriorityClass.scheduling.k8s.io system-node-critical", System),
	one("priority class by hand", "PriorityClass.scheduling.k8s.io system-mine", Extra, by("kubectl")),
	one("service range", "ServiceCIDR.networking.k8s.io kubernetes", System),
	one("simulated storage", "StorageClass.storage.k8s.io standard", System, func(s *stray) { s.provisioner = simulatedProvisioner }),
	one("other storage", "StorageClass.storage.k8s.io fast", Extra, func(s *stray) { s.provisioner = "x" }),
	one("coredns, upgraded by Cluster API", "Deployment.apps kube-system/coredns", System, by("kubeadm", "manager", "kube-controller-manager")),
	one("kube-proxy", "DaemonSet.apps kube-system/kube-proxy", System, by("kubeadm", "kube-controller-manager")),
	one("configuration of kubeadm", "ConfigMap kube-system/kubeadm-config", System, by("manager")),
	one("coredns elsewhere", "Deployment.apps shop/coredns", Extra, by("kubectl-create")),
	one("cluster info", "ConfigMap kube-public/cluster-info", System, by("kubeadm")),
	one("bootstrap token", "Secret kube-system/bootstrap-token-abcdef", System, by("manager")),
	one("static pod", "Pod kube-system/etcd-n1", System, annotation(mirrorPod, "x"), by("kubelet")),
	one("pod by hand", "Pod shop/debug", Extra, by("kubectl-run", "kubelet")),
	one("add-on of a distribution", "DaemonSet.apps kube-system/node-agent", System, label("addonmanager.kubernetes.io/mode", "Reconcile")),
	one("by a component", "ConfigMap kube-system/x", System, by("kube-apiserver")),
	one("touched by hand as well", "ConfigMap kube-system/x", Extra, by("kube-apiserver", "kubectl-edit")),
	one("trust bundle", "ClusterTrustBundle.certificates.k8s.io kubernetes.io:kube-apiserver-serving:abc", System),
}

// TestClassifyCorpus also measures precision (how many of the objects classified as extra are
// extra) and recall (how many of the extra objects are classified as extra).
func TestClassifyCorpus(t *testing.T) {
	known := map[manifests.ID]bool{}
	for _, s := range []string{"Service shop/web", "StatefulSet.apps shop/my-db", "ServiceAccount shop/robot",
		"Certificate.cert-manager.io shop/web", "Kustomization." + flux + " flux-system/apps", "Application.argoproj.io argocd/guestbook"} {
		known[id(s)] = true
	}
	wanted := map[manifests.ID]bool{UserRole("shop", "ClusterRole/view"): true, id("Secret shop/bootstrap"): true}
	var called, are, both float64
	for _, s := range corpus {
		got, reason := classify(s.stray, newMakers(nil, known, nil), wanted)
		if got != s.want {
			t.Errorf("%s: %s is %s (%s), want %s", s.name, s.stray.id, got, reason, s.want)
		}
		if reason == "" {
			t.Errorf("%s: no reason", s.name)
		}
		if got == Extra {
			called++
		}
		if s.want == Extra {
			are++
			if got == Extra {
				both++
			}
		}
	}
	t.Logf("%d situations: precision %.2f, recall %.2f", len(corpus), both/called, both/are)
	if len(corpus) < 40 {
		t.Errorf("only %d situations", len(corpus))
	}
}

// Many operators create their CRDs when they start, without an owner reference.
func TestCRDsOfOperators(t *testing.T) {
	object := func(text string) *unstructured.Unstructured {
		return &unstructured.Unstructured{Object: parse(t, text)}
	}
	crd := func(name, manager string) *unstructured.Unstructured {
		return object(`{"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition",
			"metadata":{"name":"` + name + `","managedFields":[{"manager":"` + manager + `"},{"manager":"kube-apiserver"}]}}`)
	}
	rendered := []manifests.Object{
		{Unstructured: object(`{"apiVersion":"example.com/v1","kind":"Greeter","metadata":{"name":"a"}}`)},
		{Unstructured: object(`{"apiVersion":"shop.example/v1","kind":"Cart","metadata":{"name":"a"}}`)},
		{Unstructured: crd("carts.shop.example", "")},
		{Unstructured: object(`{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"a"},
			"spec":{"template":{"spec":{"containers":[{"image":"quay.io/cilium/operator-generic:v1"}]}}}}`)},
	}
	for name, test := range map[string]struct {
		crd, manager string
		want         Class
	}{
		"the repository uses the group":    {"greeters.example.com", "greeter", Derived},
		"the repository has the operator":  {"ciliumnodes.cilium.io", "cilium-operator-generic", Derived},
		"by hand":                          {"greeters.example.com", "kubectl-create", Extra},
		"from an earlier commit":           {"greeters.example.com", manifests.FieldManager, Extra},
		"the repository defines the group": {"orders.shop.example", "manager", Extra},
		"an unrelated group":               {"things.other.example", "manager", Extra},
	} {
		var got Class
		listing := &Listing{Each: func(l Live) { got = l.Class }}
		Classify([]*unstructured.Unstructured{crd(test.crd, test.manager)}, rendered, Options{Listing: listing})
		if got != test.want {
			t.Errorf("%s: %s is %q, want %s", name, test.crd, got, test.want)
		}
	}
}
