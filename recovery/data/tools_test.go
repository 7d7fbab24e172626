//go:build e2e

package data

import (
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

// act lets the stand-in of each tool of the repository take one step.
func (s *site) act() {
	s.acting.Lock()
	defer s.acting.Unlock()
	standIns := map[string]func(){"Schedule": s.velero, "Cluster": s.cloudNativePG, "ReplicationSource": s.volSync, "VolumeSnapshotClass": s.snapshotter}
	for kind, standIn := range standIns {
		if slices.ContainsFunc(s.plan.sources, func(source *source) bool { return source.GetKind() == kind }) {
			standIn()
		}
	}
}

// replace changes statuses of testdata/statuses.yaml. With null for that of a volume, Velero skips the volume.
func (s *site) replace(statuses string) {
	var changed map[string]map[string]any
	must(s.t, yaml.Unmarshal([]byte(statuses), &changed))
	for name, status := range changed {
		s.statuses[name] = status
	}
}

// replay merges a status into an object, and more fields into that.
func (s *site) replay(u *unstructured.Unstructured, name string, more ...string) {
	status := map[string]any{}
	for field, value := range s.statuses[name] {
		status[field] = value
	}
	for pair := range slices.Chunk(more, 2) {
		status[pair[0]] = pair[1]
	}
	u.Object["status"] = status
	s.check(s.direct.patch(s.t.Context(), u, map[string]any{"status": status}))
}

func fresh(all []*unstructured.Unstructured) []*unstructured.Unstructured {
	return slices.DeleteFunc(all, func(u *unstructured.Unstructured) bool { return u.Object["status"] != nil })
}

// forAnotherCluster returns a copy that can be created.
func forAnotherCluster(u *unstructured.Unstructured) *unstructured.Unstructured {
	u = u.DeepCopy()
	u.SetUID("")
	u.SetResourceVersion("")
	return u
}

// wantQuiet is called when a tool reads data. It fails if a pod with a volume could still write.
func (s *site) wantQuiet(claim string) {
	for _, pod := range s.list(podKind) {
		if pod.GetNamespace() == "my-shop" && pod.GetLabels()["app"] != "" && (claim == "" || slices.Contains(claimsOf(pod), claim)) {
			s.t.Errorf("pod %s exists during the backup", pod.GetName())
		}
	}
}

func claimsOf(pod *unstructured.Unstructured) []string {
	return kinds.Path("spec.volumes.persistentVolumeClaim.claimName").Strings(pod.Object)
}

func (s *site) velero() {
	for _, location := range s.list(locationKind) {
		switch status := nested.Map(location.Object, "status"); {
		case status == nil:
			s.replay(location, "location")
		case status["phase"] == "Available" && status["lastSyncedTime"] == nil:
			for _, u := range s.bucket {
				s.create(u)
			}
			s.replay(location, "bucket read")
		}
	}
	for _, backup := range fresh(s.list(backupKind)) {
		s.veleroBackUp(backup)
	}
	for _, restore := range fresh(s.list(restoreKind)) {
		s.veleroRestore(restore)
	}
}

// veleroBackUp copies only the volumes of running pods, as Velero does.
func (s *site) veleroBackUp(backup *unstructured.Unstructured) {
	s.wantQuiet("")
	selector := labels.SelectorFromSet(nested.StringMap(backup.Object, "spec", "labelSelector", "matchLabels"))
	for _, pod := range s.list(podKind) {
		if selector.Matches(labels.Set(pod.GetLabels())) && nested.String(pod.Object, "status", "phase") == "Running" &&
			slices.Contains(nested.Strings(backup.Object, "spec", "includedNamespaces"), pod.GetNamespace()) {
			for _, claim := range claimsOf(pod) {
				s.create(s.copyOf(backup.GetName(), claim))
			}
		}
	}
	s.replay(backup, "backup")
	s.bucket = append(s.bucket, forAnotherCluster(backup))
}

// copyOf puts a PodVolumeBackup into the bucket.
func (s *site) copyOf(backup, claim string) *unstructured.Unstructured {
	u := parse(volumeBackupKind, `metadata: {namespace: my-velero, name: %[1]s-%[2]s, labels: {velero.io/backup-name: %[1]s},
		annotations: {velero.io/pvc-name: %[2]s}}, spec: {pod: {namespace: my-shop, name: of-%[2]s}, volume: data, tags: {backup: %[1]s}}`, backup, claim)
	if u.Object["status"] = s.statuses["volume backup"]; s.statuses["volume backup"] == nil {
		u.SetAnnotations(nil) // it is of another volume of the pod
		u.Object["status"] = map[string]any{"phase": "Completed"}
	}
	s.bucket = append(s.bucket, u)
	return u
}

func (s *site) veleroRestore(restore *unstructured.Unstructured) {
	name, modifier := restore.GetName(), nested.String(restore.Object, "spec", "resourceModifier", "name")
	if !slices.ContainsFunc(s.list(configMapKind), func(u *unstructured.Unstructured) bool { return u.GetName() == modifier }) {
		s.t.Errorf("the Restore has no resource modifier")
	}
	for _, copied := range s.list(volumeBackupKind) {
		if nested.String(copied.Object, "spec", "tags", "backup") != nested.String(restore.Object, "spec", "backupName") {
			continue
		}
		claim := object(claimKind, "my-shop", copied.GetAnnotations()["velero.io/pvc-name"]) // the Restore has no claims
		s.create(parse(podKind, `metadata: {namespace: my-shop, name: %s, labels: {refloat.dev/data: %s}},
			spec: {containers: [{name: idle, image: velero/velero}]}`, claim.GetName(), name))
		for _, live := range s.list(claimKind) {
			if live.GetName() == claim.GetName() && s.statuses["volume restore"] != nil {
				fill := parse(volumeRestoreKind, `metadata: {namespace: my-velero, name: %[1]s-%[2]s,
					labels: {velero.io/restore-name: %[1]s, velero.io/pvc-uid: %[3]q}}`, name, live.GetName(), live.GetUID())
				fill.Object["status"] = s.statuses["volume restore"]
				s.create(fill)
			}
		}
	}
	s.replay(restore, "restore")
}

func (s *site) cloudNativePG() {
	for _, db := range s.list(databaseKind) {
		if db.Object["status"] == nil {
			s.started = append(s.started, recoveryOf(db))
			s.provision(parse(claimKind, `metadata: {namespace: my-shop, name: db-1, labels: {cnpg.io/cluster: db}},
				spec: {storageClassName: my-disks, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}`))
		}
		replica, hibernates := nested.Map(db.Object, "spec", "replica"), db.GetAnnotations()["cnpg.io/hibernation"] == "on"
		switch {
		case hibernates:
			s.replay(db, "hibernated")
		case replica["enabled"] == true || replica["primary"] != replica["self"]:
			s.replay(db, "standby")
		default:
			s.replay(db, "database")
		}
		for _, backup := range fresh(s.list(databaseBackupKind)) {
			if s.wantQuiet(""); hibernates || nested.String(backup.Object, "spec", "method") != "plugin" {
				s.replay(backup, "database backup", "phase", "failed")
			} else {
				s.replay(backup, "database backup")
			}
		}
	}
}

// recoveryOf says where a new database gets its data from.
func recoveryOf(db *unstructured.Unstructured) string {
	bootstrap := nested.Map(db.Object, "spec", "bootstrap")
	for _, external := range nested.Maps(db.Object, "spec", "externalClusters") {
		if external["name"] == nested.String(bootstrap, "recovery", "source") && bootstrap["initdb"] == nil {
			return fmt.Sprint(nested.String(external, "plugin", "parameters", "barmanObjectName"), "/", nested.String(external, "plugin", "parameters", "serverName"))
		}
	}
	return "initdb"
}

// volSync gives the present trigger to a running synchronization when it ends, as VolSync does.
func (s *site) volSync() {
	for _, source := range s.list(replicationKind) {
		trigger, status := nested.String(source.Object, "spec", "trigger", "manual"), nested.Map(source.Object, "status")
		switch {
		case status == nil:
			s.check(s.direct.patch(s.t.Context(), source, map[string]any{"status": map[string]any{"lastSyncStartTime": "2026-12-29T02:40:00Z"}}))
		case status["lastSyncStartTime"] != nil && trigger != "":
			s.replay(source, "synchronization", "lastManualSync", trigger)
		case trigger != "" && trigger != status["lastManualSync"]:
			s.wantQuiet(nested.String(source.Object, "spec", "sourcePVC"))
			s.started = append(s.started, "synchronization")
			s.replay(source, "synchronization", "lastManualSync", trigger)
		}
	}
	for _, destination := range fresh(s.list(destinationKind)) {
		s.replay(destination, "destination", "lastManualSync", nested.String(destination.Object, "spec", "trigger", "manual"))
	}
}

func (s *site) snapshotter() {
	for _, snapshot := range fresh(s.list(snapshotKind)) {
		from := nested.Map(snapshot.Object, "spec", "source")
		if claim := nested.String(from, "persistentVolumeClaimName"); claim != "" {
			s.wantQuiet("")
			s.create(parse(contentKind, `metadata: {name: my-%[1]s}, status: {snapshotHandle: snap-%[1]s}`, claim))
			s.replay(snapshot, "snapshot", "boundVolumeSnapshotContentName", "my-"+claim)
			continue
		}
		for _, content := range s.list(contentKind) {
			to := nested.Map(content.Object, "spec", "volumeSnapshotRef")
			if content.GetName() == from["volumeSnapshotContentName"] && to["name"] == snapshot.GetName() && to["namespace"] == snapshot.GetNamespace() {
				s.replay(snapshot, "snapshot", "boundVolumeSnapshotContentName", content.GetName())
			}
		}
	}
}
