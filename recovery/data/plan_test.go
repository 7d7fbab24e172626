//go:build e2e

package data

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/order"
)

func schedule(name, template string) string {
	return doc(scheduleKind, "metadata: {namespace: my-velero, name: "+name+"}, spec: {template: {"+template+"}}")
}

func annotated(kind schema.GroupVersionKind, namespace, name, annotation string) string {
	return doc(kind, fmt.Sprintf("metadata: {namespace: %q, name: %s, annotations: {%s}}", namespace, name, annotation))
}

// protection returns what each source has to restore.
func protection(p *Plan) string {
	var all []string
	for _, s := range p.sources {
		all = append(all, fmt.Sprint(s.GetName(), p.expectedOf(s)))
	}
	return strings.ReplaceAll(strings.Join(all, " "), "my-shop/", "")
}

func TestFind(t *testing.T) {
	var proofs []string
	for n := range maxProofs + 1 {
		proofs = append(proofs, doc(cronJobKind, fmt.Sprintf("metadata: {name: p%d, annotations: {refloat.dev/proof: a}}, spec: {suspend: true}", n)))
	}
	const none = "the manifests configure no backups"
	for name, test := range map[string]struct {
		files, want, failure string
		more                 []string
	}{
		"the most specific source wins": {files: "writers velero snapshots retained volsync postgres",
			want: "db[db] files[files] nightly[data-cart-0] my-disks[] my-snapshots[]"},
		"excluded namespace": {files: "velero", more: []string{schedule("nightly", "excludedNamespaces: ['*-shop']")}, want: "nightly[]"},
		"other namespace":    {files: "velero", more: []string{schedule("nightly", "includedNamespaces: [blog]")}, want: "nightly[]"},
		"block volume":       {files: "velero snapshots", more: []string{inShop(claimKind, "files", "spec: {volumeMode: Block}")}, want: "nightly[] my-snapshots[files]"},
		"other class":        {files: "snapshots retained", more: []string{inShop(claimKind, "files", "spec: {storageClassName: local}")}, want: "my-disks[] my-snapshots[]"},
		"volume in Git":      {files: "retained", more: []string{inShop(claimKind, "files", "spec: {volumeName: disk}")}, want: "my-disks[]"},
		"default class": {files: "snapshots", want: "my-snapshots[files]", more: []string{inShop(claimKind, "files", "spec: {storageClassName: null}"),
			`{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: my-disks, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}}`}},
		"standby": {files: "postgres standby", want: "db[]"},

		"no source":           {failure: none},
		"deleted snapshots":   {files: "snapshots", more: []string{doc(snapshotClassKind, "metadata: {name: my-snapshots}, deletionPolicy: Delete")}, failure: none},
		"driver in a cluster": {files: "snapshots", more: []string{doc(snapshotClassKind, "metadata: {name: my-snapshots}, driver: rbd.csi.ceph.com")}, failure: none},
		"no archive":          {files: "postgres", more: []string{inShop(databaseKind, "db", "spec: {plugins: null}")}, failure: none},
		"Restore in Git":      {files: "velero", more: []string{inShop(restoreKind, "old", "spec: {}")}, failure: "my-shop/old (all.yaml) would restore a second time"},
		"proof that runs":     {files: "velero proof", more: []string{inShop(cronJobKind, "rows", "spec: {suspend: false}")}, failure: "must be a CronJob with spec.suspend"},
		"proof is a Job":      {files: "velero", more: []string{annotated(jobKind, "a", "b", "refloat.dev/proof: a")}, failure: "must be a CronJob with spec.suspend"},
		"too many proofs":     {files: "velero", more: proofs, failure: "33 CronJobs have the annotation"},
		"incomplete source":   {files: "volsync", more: []string{inShop(replicationKind, "files", "spec: {sourcePVC: null}")}, failure: "cannot read it: no such key: sourcePVC"},
		"wrong type":          {files: "velero", more: []string{schedule("nightly", "includedNamespaces: 1")}, failure: nightly + " (all.yaml): the file of its product cannot read it"},
	} {
		t.Run(name, func(t *testing.T) {
			p, err := Find(repository(t, "shop "+test.files, test.more...))
			if wantFailure(t, err, test.failure); err == nil {
				wantText(t, protection(p), test.want)
			}
		})
	}
}

func TestVolumesOf(t *testing.T) {
	const cart, files, disposable = "data-cart-0[cart]", "files[web report]", "refloat.dev/disposable: a cache"
	for change, want := range map[string]string{
		inShop(statefulSetKind, "cart", "spec: {replicas: 2, ordinals: {start: 9}}"): "data-cart-10[cart] data-cart-9[cart] " + files,
		inShop(statefulSetKind, "cart", "spec: {replicas: 0}"):                       cart + " " + files,
		inShop(statefulSetKind, "cart", "spec: {replicas: -1}"):                      cart + " " + files,
		inShop(claimKind, "data-cart-old", "spec: {}"):                               cart + " data-cart-old[] " + files,
		doc(statefulSetKind, "metadata: {namespace: my-shop, name: cart, uid: a}"):   files, // it is live
		doc(claimKind, "metadata: {namespace: other, name: files}"):                  cart + " " + files + " files[]",
		annotated(claimKind, "my-shop", "files", disposable):                         cart,
		annotated(claimKind, "my-shop", "files", "refloat.dev/disposable: ' '"):      cart + " " + files,
		annotated(namespaceKind, "", "my-shop", disposable):                          "",
	} {
		var objects []*unstructured.Unstructured
		for _, o := range repository(t, "shop writers", change) {
			objects = append(objects, o.Unstructured)
		}
		var got []string
		for _, v := range volumesOf(objects) {
			var users []string
			for _, u := range v.users {
				users = append(users, u.GetName())
			}
			got = append(got, fmt.Sprint(v.claim.GetName(), users))
		}
		wantText(t, strings.Join(got, " "), want)
	}
}

func runs(name, image string) string {
	return inShop(deploymentKind, name, "spec: {template: {spec: {containers: [{name: a, image: "+image+"}]}}}")
}

func TestHeld(t *testing.T) {
	for files, want := range map[string]string{
		"velero":           "CronJob/report Deployment/web PersistentVolumeClaim/data-cart-0 PersistentVolumeClaim/files StatefulSet/cart",
		"volsync":          "CronJob/report Deployment/web PersistentVolumeClaim/files ReplicationSource/files",
		"postgres":         "Cluster/db CronJob/report Deployment/front Deployment/web StatefulSet/cart",
		"postgres standby": "CronJob/report Deployment/front Deployment/web StatefulSet/cart",
	} {
		var got []string
		for id, held := range planOf(t, "shop writers "+files, runs("front", "front"), runs("operator", "ghcr.io/cloudnative-pg/cloudnative-pg")).Held() {
			if held {
				got = append(got, id.Kind+"/"+id.Name)
			}
		}
		slices.Sort(got)
		wantText(t, strings.Join(got, " "), want)
	}
}

func TestCheckOrder(t *testing.T) {
	for wave, want := range map[string]string{"-1": "", "0": "", "1": "the restore needs Deployment.apps my-velero/velero (all.yaml), but that is applied only after"} {
		objects := repository(t, "shop writers velero", annotated(deploymentKind, "my-velero", "velero", fmt.Sprintf("%s: %q", manifests.SyncWave, wave)),
			annotated(namespaceKind, "", "my-velero", manifests.SyncWave+": '-1'"))
		p, err := Find(objects)
		must(t, err)
		graph, err := order.Build(objects, order.Options{KnownKind: func(k schema.GroupVersionKind) (bool, bool) { return true, k.Group == "velero.io" }})
		must(t, err)
		wantFailure(t, p.CheckOrder(graph), want)
	}
}

// The next wave waits for a claim, and the claim for a database whose store is in that wave.
func TestCheckOrderOfSettings(t *testing.T) {
	store := doc(schema.GroupVersionKind{Group: "barmancloud.cnpg.io", Version: "v1", Kind: "ObjectStore"},
		"metadata: {namespace: my-shop, name: archive, annotations: {"+manifests.SyncWave+": '1'}}")
	objects := repository(t, "shop writers velero postgres", store, annotated(databaseKind, "my-shop", "db", manifests.SyncWave+": '1'"))
	p, err := Find(objects)
	must(t, err)
	graph, err := order.Build(objects, order.Options{KnownKind: func(k schema.GroupVersionKind) (bool, bool) {
		return true, strings.HasSuffix(k.Group, "cnpg.io") || k.Group == "velero.io"
	}})
	must(t, err)
	wantFailure(t, p.CheckOrder(graph), "the restore needs ObjectStore.barmancloud.cnpg.io my-shop/archive")
}

func TestInDrill(t *testing.T) {
	const files = "shop writers proof "
	silent := inShop(databaseKind, "db", "spec: {plugins: null}")
	for name, test := range map[string]struct {
		files, drilled, want, without, failure, credentials string
		changes                                             []string
		proofs                                              int
	}{
		"both":           {files: "velero postgres", drilled: "velero postgres", changes: []string{silent}, want: "db[db] nightly[data-cart-0 files]", proofs: 1},
		"still archives": {files: "postgres", drilled: "postgres", failure: "it would write to the archive of the real database"},
		"omitted":        {files: "velero", without: nightly},
		"no credentials": {files: "velero", drilled: "velero", credentials: "other", without: nightly},
		"exclusive":      {files: "volsync snapshots", drilled: "volsync snapshots", want: "my-snapshots[data-cart-0]", without: replication, proofs: 1},
		"standby":        {files: "postgres standby", drilled: "postgres standby", without: database},
	} {
		t.Run(name, func(t *testing.T) {
			p := planOf(t, files+test.files)
			in, err := p.InDrill(repository(t, files+test.drilled, test.changes...), []string{"my-shop", cmp.Or(test.credentials, "my-velero")})
			if wantFailure(t, err, test.failure); err == nil {
				wantText(t, protection(in), test.want)
				wantText(t, strings.Join(p.Without(in), ", "), test.without)
				wantText(t, len(in.proofs), fmt.Sprint(test.proofs))
			}
		})
	}
}

func TestWhyNot(t *testing.T) {
	owned := func(kind schema.GroupVersionKind, owner, phase string) *unstructured.Unstructured {
		return parse(kind, "metadata: {namespace: my-shop, name: files, ownerReferences: [{kind: %q, name: a, controller: %t}]}, status: {phase: %s}", owner, owner != "", phase)
	}
	const notRestored = "the next cluster would not restore from it"
	moved := doc(locationKind, "metadata: {namespace: my-velero, name: default}, spec: {objectStorage: {bucket: other}}")
	velero, standby := Successor{Plan: planOf(t, "shop velero")}, planOf(t, "shop postgres standby")
	for name, test := range map[string]struct {
		files, want string
		next        Successor
		claim, user *unstructured.Unstructured
	}{
		"restored":         {files: "velero", next: velero, user: owned(podKind, "ReplicaSet", "Running"), claim: owned(claimKind, "StatefulSet", "Bound")},
		"no plan":          {files: "velero", want: notRestored},
		"other tool":       {files: "volsync", next: velero, want: notRestored},
		"other bucket":     {files: "velero", next: Successor{Plan: planOf(t, "shop velero", moved)}, want: notRestored},
		"existing cluster": {files: "velero", next: Successor{Plan: velero.Plan, Exists: true}, want: notRestored},
		"promoted":         {files: "postgres", next: Successor{Plan: standby, Promotes: true, Exists: true}, claim: owned(claimKind, "Cluster", "Bound")},
		"not promoted":     {files: "postgres", next: Successor{Plan: standby}, want: notRestored},
		"not in Git":       {files: "snapshots", next: Successor{Plan: planOf(t, "snapshots")}, want: "only claims that the repository has are restored"},
		"claim of operator": {files: "velero", next: velero, claim: owned(claimKind, "Kafka", "Bound"),
			want: "the claim belongs to Kafka a, which Refloat cannot stop"},
		"workload of operator": {files: "velero", next: velero, user: owned(statefulSetKind, "Prometheus", "none"),
			want: "Prometheus a uses the volume, and Refloat cannot stop it"},
		"bare pod":  {files: "velero", next: velero, user: owned(podKind, "", "Running"), want: "pod files uses the volume, and Refloat cannot stop it"},
		"DaemonSet": {files: "velero", next: velero, user: owned(podKind, "DaemonSet", "Pending"), want: "pod files uses the volume, and Refloat cannot stop it"},
		"ended pod": {files: "velero", next: velero, user: owned(podKind, "", "Succeeded")},
		"unfilled": {files: "velero", next: Successor{Plan: velero.Plan, Unfilled: true}, user: owned(podKind, "ReplicaSet", "Running"),
			want: "the restore of this cluster did not end, so it gets no backup, but a pod uses the volume"},
	} {
		v := &volume{claim: test.claim, source: planOf(t, "shop "+test.files).sources[0]}
		if v.claim == nil {
			v.claim = object(claimKind, "my-shop", "files")
		}
		if test.user != nil {
			v.users = append(v.users, test.user)
		}
		if got := whyNot(v, test.next); got != test.want {
			t.Errorf("%s: %q, want %q", name, got, test.want)
		}
	}
}

func TestDescribe(t *testing.T) {
	kept, lost := planOf(t, "shop writers volsync postgres").Describe()
	wantText(t, strings.Join(kept, "; "), "claim my-shop/files is kept by "+replication+"; "+database+" is kept by its archive")
	wantText(t, strings.Join(lost, "; "), "no backup tool of the repository keeps claim my-shop/data-cart-0")
	_, lost = planOf(t, "shop velero postgres", inShop(databaseKind, "db", "spec: {plugins: null}")).Describe()
	wantText(t, strings.Join(lost, "; "), database+" has no archive that a run can restore")
}

func TestReader(t *testing.T) {
	for spec, want := range map[string]string{
		"{}": "0 [DAC_OVERRIDE]",
		"{securityContext: {runAsNonRoot: true}}":                                              "1000 []",
		"{securityContext: {runAsUser: 5}}":                                                    "5 []",
		"{securityContext: {runAsUser: 5}, containers: [{securityContext: {runAsUser: 999}}]}": "999 []",
	} {
		got := reader(nested.Map(parse(podKind, "spec: %s", spec).Object, "spec"))
		wantText(t, fmt.Sprint(got["runAsUser"], " ", nested.Strings(got, "capabilities", "add")), want)
	}
}
