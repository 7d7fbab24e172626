package loss_test

import (
	"fmt"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/loss"
	"github.com/refloat-dev/refloat/manifests/verify"
)

var rules = loss.Rules{Now: now, Backups: map[manifests.ID]loss.Backup{
	claimID("shop", "data-db-7"): {By: nightly},
	claimID("shop", "data-db-8"): {By: nightly, WhyNot: "it is paused"},
	claimID("saved", "data"):     {By: nightly, Address: "https://s3.example.com"},
	claimID("near", "data"):      {By: nightly, Address: "http://minio.velero.svc:9000"},
}}

const nightly = "Schedule velero/nightly"

func claimID(namespace, name string) manifests.ID {
	return manifests.ID{Kind: "PersistentVolumeClaim", Namespace: namespace, Name: name}
}

// now is the time of the evaluation. Most objects were created the day before.
var now = time.Date(2026, 6, 2, 12, 0, 0, 0, time.UTC)

const (
	yesterday = "2026-06-01T12:00:00Z"
	recently  = "2026-06-02T11:00:00Z"
)

// situation is a live object, or an object that affects others, with its expected class.
type situation struct {
	name string
	live *unstructured.Unstructured
	// want is the class of the object. data is the class of its volume, and is empty if it is
	// not a volume.
	want, data loss.Class
	what       loss.What // the default is Object
}

func it(name, object string, want loss.Class, details ...func(*unstructured.Unstructured)) situation {
	u := resource(object, details...)
	return situation{name: name, live: u, want: want}
}

// changed is an object that is recreated without its manual changes.
func changed(name, object string, details ...func(*unstructured.Unstructured)) situation {
	s := it(name, object, loss.Lost, details...)
	s.what = loss.Fields
	return s
}

func (s situation) holding(data loss.Class) situation {
	s.data = data
	return s
}

// applied is the managedFields entry of an earlier commit.
var applied = byAt("refloat", "Apply", yesterday, `{"f:spec":{}}`)

// corpus contains typical live objects, each next to one that only looks similar.
var corpus = []situation{
	it("made by hand", "v1 ConfigMap shop/mine", loss.Lost, kubectl),
	it("without any record", "v1 ConfigMap shop/unknown", loss.Lost),
	it("made by an operator without owner", "v1 Secret shop/operator-key", loss.Lost, by("manager", someData)),
	it("made in kube-system", "v1 ConfigMap kube-system/mine", loss.Lost, kubectl),
	it("namespace by hand", "v1 Namespace mine", loss.Lost, by("kubectl-create", `{"f:metadata":{"f:labels":{}}}`)),
	it("what every namespace has, in it", "v1 ServiceAccount mine/default", loss.Kubernetes),
	it("the authority, in it", "v1 ConfigMap mine/kube-root-ca.crt", loss.Kubernetes, by("kube-controller-manager", someData)),
	it("definition by hand", "apiextensions.k8s.io/v1 CustomResourceDefinition widgets.example.com", loss.Lost, by("kubectl-client-side-apply", `{"f:spec":{}}`)),
	it("instance by hand", "example.com/v1 Widget shop/mine", loss.Lost, by("kubectl", `{"f:spec":{"f:size":{}}}`)),
	it("role by hand", rbac+"ClusterRole admins", loss.Lost, by("kubectl-create", `{"f:rules":{}}`)),
	it("binding in the system's name", rbac+"ClusterRoleBinding system:mine", loss.Lost, by("kubectl-create", `{"f:subjects":{}}`)),
	it("pod by hand", "v1 Pod shop/debug", loss.Lost, by("kubectl-run", `{"f:spec":{"f:containers":{}}}`)),
	it("release of Helm by hand", "apps/v1 Deployment shop/by-helm", loss.Lost, by("helm", `{"f:spec":{"f:replicas":{}}}`)),
	it("record of that release", "v1 Secret shop/sh.helm.release.v1.x.v1", loss.Derived, by("helm", someData), label("owner", "helm")),
	it("job by hand", "batch/v1 Job shop/once", loss.Lost, by("kubectl-create", `{"f:spec":{"f:template":{}}}`)),
	it("job of a CronJob started by hand", "batch/v1 Job shop/now", loss.Derived, by("kubectl-create", `{"f:spec":{"f:template":{}}}`), owner("CronJob", true)),
	it("being deleted", "v1 ConfigMap shop/going", loss.Derived, kubectl, content(`metadata: {deletionTimestamp: "2026-06-02T11:59:00Z", finalizers: [x.example.com/y]}`)),

	it("in Git", "v1 ConfigMap shop/in-git", loss.InGit, byAt("refloat", "Apply", yesterday, someData)),
	it("in Git, applied by Flux", "apps/v1 Deployment shop/web", loss.InGit, byAt("kustomize-controller", "Apply", yesterday, `{"f:spec":{}}`)),
	it("taken out of Git", "v1 ConfigMap shop/removed", loss.InGit, byAt("refloat", "Apply", yesterday, someData)),
	it("taken out of Git, by Flux", "v1 ConfigMap shop/removed-by-flux", loss.InGit, byAt("kustomize-controller", "Apply", yesterday, someData)),
	it("taken out of Git and drained", "apps/v1 Deployment shop/drained", loss.InGit, byAt("refloat", "Apply", yesterday, `{"f:spec":{}}`), by("refloat-drain", `{"f:spec":{"f:replicas":{}}}`)),
	it("a bootstrap Secret of an earlier plan without its label", "v1 Secret shop/old-bootstrap", loss.Lost, byAt("refloat-bootstrap-secrets", "Apply", yesterday, someData)),
	it("taken out of Git and edited since", "v1 ConfigMap shop/kept", loss.Lost, byAt("refloat", "Apply", yesterday, someData), by("kubectl-edit", `{"f:data":{"f:b":{}}}`)),
	it("updated under our name, not applied", "v1 ConfigMap shop/forged", loss.Lost, by("refloat", someData)),

	it("pod of a workload", "v1 Pod shop/web-x", loss.Derived, by("kube-controller-manager", `{"f:spec":{}}`), owner("ReplicaSet", true)),
	it("pod of a workload, labeled by hand", "v1 Pod shop/web-y", loss.Derived, by("kube-controller-manager", `{"f:spec":{}}`), by("kubectl-label", `{"f:metadata":{"f:labels":{"f:a":{}}}}`), owner("ReplicaSet", true)),
	it("made by hand and tied to an owner", "v1 ConfigMap shop/tied", loss.Lost, kubectl, owner("Deployment", false)),
	it("made by a controller and tied to an owner", "v1 Secret shop/tied-too", loss.Derived, by("manager", someData), owner("Deployment", false)),
	changed("made by a controller, edited by hand", "v1 ConfigMap shop/tuned", by("manager", someData), by("kubectl-edit", `{"f:data":{"f:b":{}}}`), owner("Deployment", true)),
	it("endpoints of a service", "v1 Endpoints shop/web-svc", loss.Derived, by("kube-controller-manager", `{"f:subsets":{}}`)),
	it("endpoints by hand", "v1 Endpoints shop/outside", loss.Lost, by("kubectl-create", `{"f:subsets":{}}`)),
	it("service by hand", "v1 Service shop/web-svc", loss.Lost, by("kubectl-expose", `{"f:spec":{"f:ports":{}}}`)),
	it("token of an account", "v1 Secret shop/token", loss.Kubernetes, by("kube-controller-manager", someData), annotation("kubernetes.io/service-account.name", "robot")),
	it("token of an account by hand", "v1 Secret shop/my-token", loss.Lost, by("kubectl-create", `{"f:type":{}}`), by("kube-controller-manager", someData), annotation("kubernetes.io/service-account.name", "robot")),
	it("account by hand", "v1 ServiceAccount shop/robot", loss.Lost, by("kubectl-create", `{"f:metadata":{}}`)),
	it("certificate by hand", "cert-manager.io/v1 Certificate shop/web", loss.Lost, by("kubectl", `{"f:spec":{}}`)),
	it("its secret", "v1 Secret shop/tls", loss.Derived, by("cert-manager", someData), annotation("cert-manager.io/certificate-name", "web")),

	it("first password of Argo CD", "v1 Secret argocd/argocd-initial-admin-secret", loss.Derived, by("argocd-server", someData)),
	it("repository added in Argo CD", "v1 Secret argocd/repo-1", loss.Lost, by("argocd-server", someData)),

	it("bootstrap Secret of the plan", "v1 Secret shop/bootstrap", loss.InGit, byAt("refloat", "Apply", yesterday, someData), label("refloat.dev/bootstrap-secret", "true")),
	it("the hooks that are done", "v1 ConfigMap kube-system/refloat-hooks", loss.InGit, byAt("refloat-hook-0123456789abcdef", "Apply", yesterday, someData), label("refloat.dev/bootstrap-secret", "true")),
	it("only labeled as a bootstrap Secret", "v1 Secret shop/no-bootstrap", loss.Lost, kubectl, label("refloat.dev/bootstrap-secret", "true")),
	changed("bootstrap Secret changed by hand", "v1 Secret shop/bootstrap-2", byAt("refloat", "Apply", yesterday, someData), by("kubectl-patch", `{"f:data":{"f:b":{}}}`), label("refloat.dev/bootstrap-secret", "true")),

	it("node", "v1 Node n1", loss.Kubernetes, by("kubelet", `{"f:status":{}}`)),
	it("cordoned node", "v1 Node n2", loss.Kubernetes, by("kubectl-cordon", `{"f:spec":{"f:unschedulable":{}}}`)),
	it("kube-system", "v1 Namespace kube-system", loss.Kubernetes, by("kube-apiserver", `{"f:metadata":{}}`)),
	changed("namespace of Kubernetes labeled by hand", "v1 Namespace kube-public", by("kubectl-label", `{"f:metadata":{"f:labels":{"f:a":{}}}}`)),
	changed("default account with a pull secret", "v1 ServiceAccount shop/default", by("kubectl-patch", `{"f:imagePullSecrets":{"k:{\"name\":\"r\"}":{}}}`)),
	changed("default account changed, without a record", "v1 ServiceAccount saved/default", content("imagePullSecrets: [{name: r}]")),
	it("DNS as installed", "v1 ConfigMap kube-system/coredns", loss.Kubernetes, by("kubectl-client-side-apply", someData)),
	changed("proxy applied by hand over what kubeadm made", "v1 ConfigMap kube-system/kube-proxy", by("kubeadm", `{"f:data":{".":{}}}`), by("kubectl-client-side-apply", someData)),
	changed("DNS edited by hand", "apps/v1 Deployment kube-system/coredns", by("kubeadm", `{"f:spec":{}}`), by("kubectl-edit", `{"f:spec":{"f:replicas":{}}}`)),
	it("DNS restarted by hand", "apps/v1 DaemonSet kube-system/kube-proxy", loss.Kubernetes, by("kubectl-rollout", `{"f:spec":{"f:template":{"f:metadata":{"f:annotations":{"f:kubectl.kubernetes.io/restartedAt":{}}}}}}`)),

	it("declared disposable", "v1 ConfigMap shop/scratch", loss.Disposable, kubectl, annotation("refloat.dev/disposable", "only a try")),
	it("declared without a reason", "v1 ConfigMap shop/scratch-2", loss.Lost, kubectl, annotation("refloat.dev/disposable", " ")),
	it("a disposable namespace", "v1 Namespace preview", loss.Disposable, kubectl, annotation("refloat.dev/disposable", "a preview")),
	it("in a disposable namespace", "v1 Secret preview/any", loss.Disposable, kubectl),

	it("in a scheduled backup, which no run restores", "v1 ConfigMap saved/mine", loss.Lost, kubectl),
	it("record of that backup", velero+"Backup velero/fresh", loss.Derived, by("velero-server", `{"f:spec":{}}`),
		content(`{spec: {storageLocation: s3, includedNamespaces: [saved]}, status: {phase: Completed, startTimestamp: "2026-06-02T10:00:00Z"}}`)),
	it("schedule by hand", velero+"Schedule velero/nightly", loss.Lost, by("kubectl", `{"f:spec":{}}`)),
	it("location by hand", velero+"BackupStorageLocation velero/s3", loss.Lost, by("kubectl", `{"f:spec":{}}`),
		content(`{spec: {config: {s3Url: "https://s3.example.com"}}, status: {phase: Available}}`)),

	it("left alone by Git, made by hand", "v1 Secret shop/left-alone", loss.Lost, by("kubectl-create", someData)),
	it("left alone by Git since Flux applied it", "v1 ConfigMap shop/left-alone-since", loss.Lost, byAt("kustomize-controller", "Apply", yesterday, someData)),
	it("left alone by Git, made by its owner", "argoproj.io/v1alpha1 Application argocd/generated", loss.Derived, by("argocd-applicationset-controller", `{"f:spec":{}}`), owner("ApplicationSet", true)),
	it("a hook of failures that ran", "batch/v1 Job shop/alarm", loss.InGit, by("argocd-controller", `{"f:spec":{}}`)),

	it("claim in Git", pvc+"shop/data", loss.InGit, bound).holding(loss.Lost),
	it("claim by hand", pvc+"shop/own", loss.Lost, bound, by("kubectl-create", `{"f:spec":{}}`)).holding(loss.Lost),
	it("claim of a StatefulSet", pvc+"shop/data-db-0", loss.Derived, bound, by("kube-controller-manager", `{"f:spec":{}}`)).holding(loss.Lost),
	it("claim that is not bound", pvc+"shop/data-db-1", loss.Derived, content("status: {phase: Pending}")),
	it("claim with an unknown volume", pvc+"shop/data-db-2", loss.Derived, bound).holding(loss.Lost),
	it("claim with Retain", pvc+"shop/data-db-3", loss.Derived, bound).holding(loss.Retained),
	it("claim with Retain whose volume is not in Git", pvc+"shop/data-db-19", loss.Derived, bound).holding(loss.Lost),
	it("claim with Retain on a node", pvc+"shop/data-db-4", loss.Derived, bound).holding(loss.Lost),
	it("claim with Retain in the cluster's own storage", pvc+"shop/data-db-5", loss.Derived, bound).holding(loss.Lost),
	it("claim with Retain in unknown storage", pvc+"shop/data-db-10", loss.Derived, bound).holding(loss.Lost),
	it("claim with Retain in storage that the plan names", pvc+"shop/data-db-11", loss.Derived, bound).holding(loss.Retained),
	it("claim with Retain in Ceph of another namespace", pvc+"shop/data-db-12", loss.Derived, bound).holding(loss.Lost),
	it("claim with Retain on a file server", pvc+"shop/data-db-13", loss.Derived, bound).holding(loss.Retained),
	it("claim with Retain on a Service by name", pvc+"shop/data-db-14", loss.Derived, bound).holding(loss.Lost),
	it("claim with Retain on a Service by address", pvc+"shop/data-db-15", loss.Derived, bound).holding(loss.Lost),
	it("claim with Retain on a Windows share", pvc+"shop/data-db-16", loss.Derived, bound).holding(loss.Retained),
	it("claim with Retain on a share of a Service", pvc+"shop/data-db-17", loss.Derived, bound).holding(loss.Lost),
	it("claim with Retain on a balanced Service", pvc+"shop/data-db-18", loss.Derived, bound).holding(loss.Lost),
	it("file server in the cluster", "v1 Service shop/files", loss.InGit, content(`{spec: {clusterIPs: [10.96.0.7]}, status: {loadBalancer: {ingress: [{ip: 192.0.2.7}]}}}`)),
	it("disposable claim", pvc+"shop/data-db-6", loss.Derived, bound, annotation("refloat.dev/disposable", "a cache")).holding(loss.Disposable),
	it("claim of a pod", pvc+"shop/pod-scratch", loss.Derived, bound, by("kube-controller-manager", `{"f:spec":{}}`), content("metadata: {ownerReferences: [{apiVersion: v1, kind: Pod, name: web-x, uid: u, controller: true}]}")).holding(loss.Derived),
	it("claim in a disposable namespace", pvc+"preview/data", loss.Disposable, bound, by("kubectl-create", `{"f:spec":{}}`)).holding(loss.Disposable),
	it("claim in the last backup", pvc+"shop/data-db-7", loss.Derived, bound).holding(loss.Covered),
	it("claim whose tool is not ready", pvc+"shop/data-db-8", loss.Derived, bound).holding(loss.Lost),
	it("claim with a snapshot that no run restores", pvc+"shop/data-db-9", loss.Derived, bound).holding(loss.Lost),
	it("claim by hand in the last backup", pvc+"saved/data", loss.Covered, bound, by("kubectl-create", `{"f:spec":{}}`)).holding(loss.Covered),
	it("claim by hand in a backup within the cluster", pvc+"near/data", loss.Lost, bound, by("kubectl-create", `{"f:spec":{}}`)).holding(loss.Lost),
	it("record of a copy", velero+"PodVolumeBackup velero/files-1", loss.Derived, by("velero-server", `{"f:spec":{}}`), content("status: {phase: Completed}")),
	it("database on its node", "apps/v1 StatefulSet shop/pg", loss.InGit, podWith("{path: /data/pg}", "")).holding(loss.Lost),
	it("database of an operator on its node", "apps/v1 StatefulSet shop/made-pg", loss.Derived, by("manager", `{"f:spec":{}}`), owner("Postgres", true), podWith("{path: /var/lib/postgresql, type: DirectoryOrCreate}", "")).holding(loss.Lost),
	it("files on a node, by hand", "apps/v1 Deployment shop/samba", loss.Lost, by("kubectl-create", `{"f:spec":{}}`), podWith("{path: /srv/files/}", "")).holding(loss.Lost),
	it("files on a node, of a Rollout", "argoproj.io/v1alpha1 Rollout shop/samba", loss.Lost, by("kubectl-create", `{"f:spec":{}}`), podWith("{path: /srv/files}", "")).holding(loss.Lost),
	it("files on a node that are only read", "apps/v1 Deployment shop/reads", loss.InGit, podWith("{path: /srv/files}", "readOnly: true")),
	it("socket of the runtime", "apps/v1 Deployment shop/socket", loss.InGit, podWith("{path: /data/docker.sock}", "")),
	it("device of a node", "apps/v1 Deployment shop/device", loss.InGit, podWith("{path: /data/disk, type: BlockDevice}", "")),
	it("directory of the system", "apps/v1 Deployment shop/logs", loss.InGit, podWith("{path: /var/log/../log/pods}", "")),
	it("the whole node", "apps/v1 Deployment shop/root", loss.InGit, podWith("{path: /}", "")),
	it("above the system's directories", "apps/v1 Deployment shop/above", loss.InGit, podWith("{path: /var/lib}", "")),
	it("scratch space of pods", "apps/v1 Deployment shop/scratch", loss.InGit, content("spec: {template: {spec: {volumes: [{name: data, emptyDir: {}}], containers: [{name: main, volumeMounts: [{name: data}]}]}}}")),
	it("agent on every node", "apps/v1 DaemonSet shop/agent", loss.InGit, podWith("{path: /data/agent}", "")),
	it("disposable data on a node", "apps/v1 Deployment shop/cache", loss.InGit, podWith("{path: /data/cache}", ""), annotation("refloat.dev/disposable", "a cache")).holding(loss.Disposable),
	it("database outside, in Git", "rds.aws.upbound.io/v1beta1 Instance orders", loss.InGit, applied).holding(loss.Lost),
	it("database outside that stays", "rds.aws.upbound.io/v1beta1 Instance accounts", loss.InGit, applied, content("spec: {deletionPolicy: Orphan}")).holding(loss.Retained),
	it("database outside that was declared disposable", "rds.services.k8s.aws/v1alpha1 DBInstance shop/preview", loss.InGit, applied, annotation("refloat.dev/disposable", "a preview")).holding(loss.Disposable),
	it("database outside, made by its owner", "sql.cnrm.cloud.google.com/v1beta1 SQLInstance shop/made", loss.Derived, by("manager", `{"f:spec":{}}`), owner("Shop", true)).holding(loss.Lost),
	it("bucket outside, by hand", "s3.services.k8s.aws/v1alpha1 Bucket shop/pictures", loss.Lost, by("kubectl", `{"f:spec":{}}`)).holding(loss.Lost),
	it("permission outside", "iam.aws.upbound.io/v1beta1 RolePolicyAttachment reads", loss.InGit, applied),
	it("cluster that the cluster manages", "cluster.x-k8s.io/v1beta2 Cluster shop/edge", loss.InGit, applied).holding(loss.Lost),
	it("machine of Karpenter", "karpenter.sh/v1 NodeClaim general-x7k2p", loss.Derived, by("karpenter", `{"f:spec":{}}`), owner("NodePool", true)),
	it("snapshot by hand", snap+"VolumeSnapshot shop/s7", loss.Lost, by("kubectl", `{"f:spec":{}}`),
		content(`{spec: {source: {persistentVolumeClaimName: data-db-9}}, status: {readyToUse: true, creationTime: "2026-06-02T10:00:00Z", boundVolumeSnapshotContentName: c7}}`)),
	it("its content", snap+"VolumeSnapshotContent c7", loss.Lost, by("kubectl", `{"f:spec":{}}`),
		content(`{spec: {driver: ebs.csi.aws.com, deletionPolicy: Retain}, status: {snapshotHandle: snap-7}}`)),
	it("unused volume created by hand", "v1 PersistentVolume spare", loss.Lost, by("kubectl-create", `{"f:spec":{}}`), content("{spec: "+deleted+", status: {phase: Available}}")),
	it("volume whose claim is gone", "v1 PersistentVolume released", loss.Derived, by("kube-controller-manager", `{"f:spec":{}}`),
		annotation("pv.kubernetes.io/provisioned-by", "ebs.csi.aws.com"),
		content("{spec: {claimRef: {namespace: shop, name: gone, uid: z}}, status: {phase: Released}}"), content("spec: "+retained)).holding(loss.Retained),
}

// volumes returns the volumes of the claims in the corpus.
func volumes() []*unstructured.Unstructured {
	var out []*unstructured.Unstructured
	for claim, spec := range map[string]string{
		"shop/data": deleted, "shop/own": deleted, "shop/data-db-0": deleted, "shop/data-db-3": retained, "shop/data-db-4": onNode,
		"shop/data-db-5": longhorn, "shop/data-db-6": deleted, "shop/pod-scratch": deleted, "preview/data": deleted, "shop/data-db-7": deleted,
		"shop/data-db-10": unknown, "shop/data-db-11": named, "shop/data-db-12": rook,
		"shop/data-db-13": fmt.Sprintf(nfs, "nas.example.com"), "shop/data-db-14": fmt.Sprintf(nfs, "files.shop.svc.cluster.local"), "shop/data-db-15": fmt.Sprintf(inTree, "10.96.0.7"),
		"shop/data-db-16": fmt.Sprintf(smb, "//192.0.2.8/share"), "shop/data-db-17": fmt.Sprintf(smb, "//files.shop/share"), "shop/data-db-18": fmt.Sprintf(nfs, "192.0.2.7"),
		"shop/data-db-19": retained, "near/data": deleted, "shop/data-db-8": deleted, "shop/data-db-9": deleted, "saved/data": deleted,
	} {
		out = append(out, volumeOf(claim, spec))
	}
	return out
}

// committed are the numbers of the claims whose volumes are in the repository.
var committed = []int{3, 4, 5, 10, 11, 12, 13, 14, 15, 16, 17, 18}

// rendered returns the objects of the corpus that are in the repository.
func rendered() []manifests.Object {
	var out []manifests.Object
	for _, o := range []string{"v1 Namespace shop", "v1 ConfigMap shop/in-git", "apps/v1 Deployment shop/web", "apps/v1 StatefulSet shop/db", pvc + "shop/data", "v1 Service shop/files",
		"apps/v1 StatefulSet shop/pg", "apps/v1 Deployment shop/reads", "apps/v1 Deployment shop/socket", "apps/v1 Deployment shop/device", "apps/v1 Deployment shop/logs",
		"apps/v1 Deployment shop/root", "apps/v1 Deployment shop/above", "apps/v1 Deployment shop/scratch", "apps/v1 DaemonSet shop/agent", "apps/v1 Deployment shop/cache"} {
		out = append(out, manifests.Object{Unstructured: resource(o)})
	}
	for _, n := range committed {
		out = append(out, manifests.Object{Unstructured: resource(fmt.Sprint("v1 PersistentVolume pv-shop-data-db-", n))})
	}
	never := &manifests.Rules{Write: manifests.WriteNever}
	hook := &manifests.Rules{Write: manifests.WriteNever, Hook: &manifests.Hook{}}
	return append(out, manifests.Object{Unstructured: resource("v1 Secret shop/left-alone"), Rules: never}, manifests.Object{Unstructured: resource("v1 ConfigMap shop/left-alone-since"), Rules: never},
		manifests.Object{Unstructured: resource("argoproj.io/v1alpha1 Application argocd/generated"), Rules: never},
		manifests.Object{Unstructured: resource("batch/v1 Job shop/alarm"), Rules: hook})
}

func idOf(u *unstructured.Unstructured) manifests.ID { return manifests.IDOf(u) }

// contents returns the corpus, classified by package verify like a live cluster.
func contents(live []*unstructured.Unstructured) loss.Contents {
	c := loss.Contents{ClusterID: "cluster", Managers: []string{"refloat", "kustomize-controller"}}
	expected := []manifests.ID{{Kind: "Secret", Namespace: "shop", Name: "bootstrap"}, {Kind: "Secret", Namespace: "shop", Name: "bootstrap-2"}}
	verify.Classify(live, rendered(), verify.Options{Expected: expected, Listing: &verify.Listing{
		Whole: func(schema.GroupKind, []string) bool { return true }, Each: func(l verify.Live) { c.Live = append(c.Live, l) },
	}})
	return c
}

// TestCorpus evaluates all situations together, like on one cluster. All classes must be
// correct, and the lost items must be complete and exact.
func TestCorpus(t *testing.T) {
	if len(corpus) < 40 {
		t.Fatalf("the corpus has %d cases", len(corpus))
	}
	live := volumes()
	for _, s := range corpus {
		live = append(live, s.live)
	}
	for _, u := range live {
		if why, bad := u.Object[broken]; bad {
			t.Fatalf("%s: %v", idOf(u), why)
		}
	}
	p := loss.Judge(contents(live), rules)
	lost, kept := map[string]loss.Item{}, map[string]loss.Item{}
	for _, i := range p.Lost {
		lost[string(i.What)+" "+i.ID.String()] = i
	}
	for _, i := range p.Volumes {
		kept[i.ID.String()] = i
	}
	for _, s := range corpus {
		id := idOf(s.live).String()
		what := s.what
		if what == "" {
			what = loss.Object
		}
		item, isLost := lost[string(what)+" "+id]
		if isLost != (s.want == loss.Lost) {
			t.Errorf("%s: %s is lost: %t, want %s (%s)", s.name, id, isLost, s.want, item.Reason)
		}
		delete(lost, string(what)+" "+id)
		if s.data == loss.Lost {
			if _, ok := lost["Data "+id]; !ok {
				t.Errorf("%s: the data of %s is not lost: %+v", s.name, id, kept[id])
			}
			delete(lost, "Data "+id)
		} else if kept[id].Class != s.data {
			t.Errorf("%s: the data of %s is %s, want %s (%s)", s.name, id, kept[id].Class, s.data, kept[id].Reason)
		}
	}
	for id, item := range lost {
		t.Errorf("unexpected: %s: %s", id, item.Reason)
	}
	t.Logf("%d situations, %d live objects, %d lost", len(corpus), p.Live, len(p.Lost))
}

// TestCorpusClasses checks the class of items that are not lost, one situation at a time.
func TestCorpusClasses(t *testing.T) {
	everything := volumes()
	for _, s := range corpus {
		everything = append(everything, s.live)
	}
	p := loss.Judge(contents(everything), rules)
	counts := map[loss.Class]int{}
	for _, g := range p.Groups {
		counts[g.Class] += g.Count
	}
	want := map[loss.Class]int{loss.Derived: len(volumes()) - len(committed), loss.InGit: len(committed)}
	for _, s := range corpus {
		want[s.want]++
		if s.data != "" {
			want[s.data]++
		}
	}
	for class, n := range want {
		if counts[class] != n {
			t.Errorf("%s: %d, want %d: %+v", class, counts[class], n, p.Groups)
		}
	}
}
