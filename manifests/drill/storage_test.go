package drill_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/manifests/drill"
)

const realVolumes = `{apiVersion: v1, kind: PersistentVolume, metadata: {name: data}, spec: {storageClassName: "", csi: {driver: efs.csi.aws.com, volumeHandle: fs-1}, persistentVolumeReclaimPolicy: Delete}}
---
{apiVersion: v1, kind: PersistentVolume, metadata: {name: node}, spec: {storageClassName: local, hostPath: {path: /x}}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: claim, namespace: a}, spec: {storageClassName: "", volumeName: data, resources: {}}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: other, namespace: a}, spec: {storageClassName: fast, resources: {}}}
---
{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db, namespace: a}, spec: {template: {spec: {containers: [{name: c, image: db}]}}, volumeClaimTemplates: [{metadata: {name: d}, spec: {storageClassName: "", resources: {}}}]}}
---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: files, namespace: a}, spec: {template: {spec: {containers: [{name: c, image: files}], volumes: [{name: share, nfs: {server: nfs.example.com, path: /}}, {name: s, csi: {driver: secrets-store.csi.k8s.io}}]}}}}
---
{apiVersion: snapshot.storage.k8s.io/v1, kind: VolumeSnapshotContent, metadata: {name: snap}, spec: {deletionPolicy: Delete, source: {snapshotHandle: snap-1}}}`

// TestRealDataIsNotMounted checks that a drill neither mounts real data nor deletes it during
// the cleanup.
func TestRealDataIsNotMounted(t *testing.T) {
	r := drilled(t, realVolumes, drill.Options{})
	if find(r, "PersistentVolume", "data") != nil || find(r, "PersistentVolume", "node") == nil {
		t.Errorf("volumes: %v", r.Changes)
	}
	for kind, want := range map[string]string{
		"PersistentVolumeClaim claim": `{"resources":{}}`, "PersistentVolumeClaim other": `{"resources":{},"storageClassName":"fast"}`,
		"StatefulSet db":             `"volumeClaimTemplates":[{"metadata":{"name":"d"},"spec":{"resources":{}}}]`,
		"Deployment files":           `"volumes":[{"emptyDir":{},"name":"share"},{"csi":{"driver":"secrets-store.csi.k8s.io"},"name":"s"}]`,
		"VolumeSnapshotContent snap": `"deletionPolicy":"Retain"`,
	} {
		k, name, _ := strings.Cut(kind, " ")
		if spec := jsonOf(t, find(r, k, name).Object["spec"]); !strings.Contains(spec, want) {
			t.Errorf("%s: %s, want %s", kind, spec, want)
		}
	}
	if before, after := dump(t, parse(t, realVolumes)), parse(t, realVolumes); true {
		if _, err := drill.Apply(after, nil, drill.Options{}); err != nil || dump(t, after) != before {
			t.Errorf("the given objects were changed: %v", err)
		}
	}
	kept := drilled(t, realVolumes, drill.Options{Overrides: []drill.Override{{Kind: "PersistentVolume", Action: drill.Keep, Reason: "a copy"}}})
	if find(kept, "PersistentVolume", "data") == nil || find(kept, "PersistentVolumeClaim", "claim").Object["spec"].(map[string]any)["volumeName"] != "data" {
		t.Errorf("the plan allows it: %v", kept.Changes)
	}
}

// TestSharesOfPods checks that inline volumes are only mounted if the driver creates a new one
// for each pod.
func TestSharesOfPods(t *testing.T) {
	for driver, real := range map[string]bool{
		"nfs.csi.k8s.io": true, "smb.csi.k8s.io": true, "file.csi.azure.com": true, "gcsfuse.csi.storage.gke.io": true, "efs.csi.aws.com": true, "unknown.example": true, `""`: true,
		"secrets-store.csi.k8s.io": false, "csi.cert-manager.io": false, "spiffe.csi.cert-manager.io": false, "csi.spiffe.io": false,
	} {
		t.Run(driver, func(t *testing.T) {
			in := deployment("d", `{containers: [{name: c, image: x}], volumes: [{name: v, csi: {driver: `+driver+`, volumeAttributes: {share: /x}}}]}`)
			r := drilled(t, in, drill.Options{})
			if spec := jsonOf(t, find(r, "Deployment", "d").Object); strings.Contains(spec, `"csi"`) == real || strings.Contains(spec, "emptyDir") != real || changed(r, "Storage") != real {
				t.Errorf("%s; changes %v", spec, r.Changes)
			}
			kept := drilled(t, in, drill.Options{Overrides: []drill.Override{{Kind: "Deployment", Action: drill.Keep, Reason: "a copy"}}})
			if spec := jsonOf(t, find(kept, "Deployment", "d").Object); !strings.Contains(spec, `"csi"`) {
				t.Errorf("the plan allows it: %s", spec)
			}
		})
	}
}

// TestClassesOfOneShare checks that storage classes are omitted unless their driver is known to
// create empty volumes.
func TestClassesOfOneShare(t *testing.T) {
	const claims = `
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: p, namespace: a}, spec: {storageClassName: c, resources: {}}}
---
{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db, namespace: a}, spec: {template: {spec: {containers: [{name: c, image: db}], volumes: [{name: e, ephemeral: {volumeClaimTemplate: {spec: {storageClassName: c}}}}]}}, volumeClaimTemplates: [{metadata: {name: d}, spec: {storageClassName: c}}]}}`
	for provisioner, real := range map[string]bool{
		"nfs.csi.k8s.io": true, "efs.csi.aws.com": true, "file.csi.azure.com": true, "cluster.local/nfs-subdir-external-provisioner": true, "x": true,
		"ebs.csi.aws.com": false, "rook-ceph.rbd.csi.ceph.com": false, "rancher.io/local-path": false,
	} {
		t.Run(provisioner, func(t *testing.T) {
			in := `{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: c}, provisioner: ` + provisioner + `}` + claims
			r := drilled(t, in, drill.Options{})
			if left := find(r, "StorageClass", "c") == nil; left != real {
				t.Errorf("left out: %v; changes %v", left, r.Changes)
			}
			for kind, name := range map[string]string{"PersistentVolumeClaim": "p", "StatefulSet": "db"} {
				if spec := jsonOf(t, find(r, kind, name).Object); strings.Contains(spec, `"storageClassName":"c"`) == real {
					t.Errorf("%s claims %s", kind, spec)
				}
			}
			kept := drilled(t, in, drill.Options{Overrides: []drill.Override{{Kind: "StorageClass", Action: drill.Keep, Reason: "a share for drills"}}})
			if find(kept, "StorageClass", "c") == nil || changed(kept, "Storage") {
				t.Errorf("the plan allows it: %v", kept.Changes)
			}
		})
	}
}

func TestActing(t *testing.T) {
	const cronJob = "{apiVersion: batch/v1, kind: CronJob, metadata: {name: %s, namespace: a}, spec: {suspend: %t, jobTemplate: {spec: {template: {spec: {containers: [{image: x}]}}}}}}\n---\n"
	in := fmt.Sprintf(cronJob, "charge", false) + fmt.Sprintf(cronJob, "idle", true) + deployment("web", "{containers: [{name: c, image: x}]}")
	if got := drill.Acting(parse(t, in)); !slices.Equal(got, []string{"CronJob.batch a/charge"}) {
		t.Errorf("these act: %v", got)
	}
}

// TestWhatNoGuardReaches checks the refusals for the network of nodes, and for a class without a substitute.
func TestWhatNoGuardReaches(t *testing.T) {
	const class = "{apiVersion: storage.k8s.io/v1, kind: StorageClass, provisioner: x, metadata: {name: nas, annotations: {storageclass.kubernetes.io/is-default-class: '%t'}}}"
	for in, refusal := range map[string]string{
		deployment("d", "{hostNetwork: true, containers: [{name: c, image: keepalived}]}"):                                                                           "network of its nodes",
		deployment("d", "{hostNetwork: true, containers: [{name: c, image: prometheus/node-exporter}]}"):                                                             "",
		deployment("d", "{hostNetwork: true, containers: [{name: c, image: node-exporter}, {name: s3, image: x, env: [{name: AWS_SECRET_ACCESS_KEY}]}]}"):            "cloud credentials",
		"{apiVersion: v1, kind: Pod, metadata: {name: d, namespace: a, annotations: {k8s.v1.cni.cncf.io/networks: lan}}, spec: {containers: [{name: c, image: x}]}}": "k8s.v1.cni.cncf.io/networks",
		fmt.Sprintf(class, true): "has no substitute",
		fmt.Sprintf(class, false) + "\n---\n{apiVersion: example.com/v1, kind: Database, metadata: {name: a, namespace: a}, spec: {storage: {storageClass: nas}}}": "has no substitute",
	} {
		if _, err := drill.Apply(parse(t, in), nil, drill.Options{}); (err == nil) != (refusal == "") || !strings.Contains(fmt.Sprint(err), refusal) {
			t.Errorf("%s: %v, want %q", in, err, refusal)
		}
	}
}
