package loss_test

import (
	"encoding/json"
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

// broken marks an object whose text is invalid.
const broken = "broken"

// resource parses an object from "group/version Kind namespace/name" and YAML.
func resource(object string, details ...func(*unstructured.Unstructured)) *unstructured.Unstructured {
	f := strings.Fields(object)
	u := &unstructured.Unstructured{Object: map[string]any{}}
	u.SetAPIVersion(f[0])
	u.SetKind(f[1])
	namespace, name, found := strings.Cut(f[2], "/")
	if !found {
		namespace, name = "", f[2]
	}
	u.SetNamespace(namespace)
	u.SetName(name)
	u.Object["metadata"].(map[string]any)["uid"] = "uid-of-" + object
	u.Object["metadata"].(map[string]any)["creationTimestamp"] = yesterday
	for _, d := range details {
		d(u)
	}
	return u
}

// by adds an entry to managedFields.
func by(manager, fields string) func(*unstructured.Unstructured) {
	return byAt(manager, "Update", yesterday, fields)
}

func byAt(manager, operation, at, fields string) func(*unstructured.Unstructured) {
	return func(u *unstructured.Unstructured) {
		var raw map[string]any
		if err := json.Unmarshal([]byte(fields), &raw); err != nil {
			u.Object[broken] = err.Error()
			return
		}
		meta := u.Object["metadata"].(map[string]any)
		entries, _ := meta["managedFields"].([]any)
		meta["managedFields"] = append(entries, map[string]any{
			"manager": manager, "operation": operation, "time": at, "apiVersion": u.GetAPIVersion(), "fieldsType": "FieldsV1", "fieldsV1": raw,
		})
	}
}

const someData = `{"f:data":{"f:a":{}}}`

func content(text string) func(*unstructured.Unstructured) {
	return func(u *unstructured.Unstructured) {
		var more map[string]any
		if err := yaml.Unmarshal([]byte(text), &more); err != nil {
			u.Object[broken] = err.Error()
			return
		}
		merge(u.Object, more)
	}
}

func merge(into, from map[string]any) {
	for k, v := range from {
		below, isMap := v.(map[string]any)
		if have, ok := into[k].(map[string]any); ok && isMap {
			merge(have, below)
			continue
		}
		into[k] = integers(v)
	}
}

// integers converts numbers to the types that a server response contains.
func integers(v any) any {
	switch x := v.(type) {
	case float64:
		return int64(x)
	case map[string]any:
		for k := range x {
			x[k] = integers(x[k])
		}
	case []any:
		for i := range x {
			x[i] = integers(x[i])
		}
	}
	return v
}

func kubectl(u *unstructured.Unstructured) { by("kubectl-create", someData)(u) }

func label(key, value string) func(*unstructured.Unstructured) {
	return content(fmt.Sprintf("metadata: {labels: {%q: %q}}", key, value))
}

func annotation(key, value string) func(*unstructured.Unstructured) {
	return content(fmt.Sprintf("metadata: {annotations: {%q: %q}}", key, value))
}

func owner(kind string, controller bool) func(*unstructured.Unstructured) {
	return content(fmt.Sprintf("metadata: {ownerReferences: [{apiVersion: apps/v1, kind: %s, name: web, uid: u, controller: %t}]}", kind, controller))
}

// bound binds a claim.
func bound(u *unstructured.Unstructured) {
	content("spec: {volumeName: pv-" + u.GetName() + "}\nstatus: {phase: Bound}")(u)
}

func volumeOf(claim, spec string, details ...func(*unstructured.Unstructured)) *unstructured.Unstructured {
	namespace, name, _ := strings.Cut(claim, "/")
	u := resource("v1 PersistentVolume pv-"+namespace+"-"+name, append([]func(*unstructured.Unstructured){
		by("kube-controller-manager", `{"f:spec":{"f:claimRef":{}}}`), annotation("pv.kubernetes.io/provisioned-by", "ebs.csi.aws.com"),
		content("spec: " + spec), content(fmt.Sprintf("spec: {capacity: {storage: 1Gi}, claimRef: {namespace: %s, name: %s}}\nstatus: {phase: Bound}", namespace, name)),
	}, details...)...)
	return u
}

// podWith adds a hostPath volume, in YAML, and defines how the container mounts it.
func podWith(hostPath, mount string) func(*unstructured.Unstructured) {
	return content(fmt.Sprintf("spec: {template: {spec: {volumes: [{name: data, hostPath: %s}], containers: [{name: main, volumeMounts: [{name: data, %s}]}]}}}", hostPath, mount))
}

const (
	deleted  = "{persistentVolumeReclaimPolicy: Delete, csi: {driver: ebs.csi.aws.com, volumeHandle: vol-1}}"
	retained = "{persistentVolumeReclaimPolicy: Retain, csi: {driver: ebs.csi.aws.com, volumeHandle: vol-2}}"
	onNode   = "{persistentVolumeReclaimPolicy: Retain, hostPath: {path: /data}}"
	unknown  = "{persistentVolumeReclaimPolicy: Retain, csi: {driver: directpv-min-io, volumeHandle: vol-4}}"
	named    = "{persistentVolumeReclaimPolicy: Retain, csi: {driver: ebs.csi.aws.com, volumeHandle: vol-5}}"
	rook     = "{persistentVolumeReclaimPolicy: Retain, csi: {driver: storage.rbd.csi.ceph.com, volumeHandle: vol-6, volumeAttributes: {clusterID: storage}}}"
	nfs      = "{persistentVolumeReclaimPolicy: Retain, csi: {driver: nfs.csi.k8s.io, volumeHandle: vol-7, volumeAttributes: {server: %q, share: /}}}"
	smb      = "{persistentVolumeReclaimPolicy: Retain, csi: {driver: smb.csi.k8s.io, volumeHandle: vol-8, volumeAttributes: {source: %q}}}"
	inTree   = "{persistentVolumeReclaimPolicy: Retain, nfs: {server: %q, path: /}}"
	longhorn = "{persistentVolumeReclaimPolicy: Retain, csi: {driver: driver.longhorn.io, volumeHandle: vol-3}}"
	pvc      = "v1 PersistentVolumeClaim "
	rbac     = "rbac.authorization.k8s.io/v1 "
	velero   = "velero.io/v1 "
	snap     = "snapshot.storage.k8s.io/v1 "
)
