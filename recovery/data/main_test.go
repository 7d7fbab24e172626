//go:build e2e

package data

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	jsonpatch "github.com/evanphx/json-patch/v5"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/manifests"
)

var plane *testenv.Plane

func TestMain(m *testing.M) { os.Exit(testenv.Main(m, &plane, testenv.Options{Nodes: 1})) }

// now is shortly after the start of the recorded backup.
var now = time.Date(2026, 12, 29, 2, 43, 0, 0, time.UTC)

var (
	locationKind       = schema.FromAPIVersionAndKind("velero.io/v1", "BackupStorageLocation")
	scheduleKind       = schema.FromAPIVersionAndKind("velero.io/v1", "Schedule")
	backupKind         = schema.FromAPIVersionAndKind("velero.io/v1", "Backup")
	volumeBackupKind   = schema.FromAPIVersionAndKind("velero.io/v1", "PodVolumeBackup")
	restoreKind        = schema.FromAPIVersionAndKind("velero.io/v1", "Restore")
	volumeRestoreKind  = schema.FromAPIVersionAndKind("velero.io/v1", "PodVolumeRestore")
	databaseKind       = schema.FromAPIVersionAndKind("postgresql.cnpg.io/v1", "Cluster")
	databaseBackupKind = schema.FromAPIVersionAndKind("postgresql.cnpg.io/v1", "Backup")
	archiveKind        = schema.FromAPIVersionAndKind("barmancloud.cnpg.io/v1", "ObjectStore")
	replicationKind    = schema.FromAPIVersionAndKind("volsync.backube/v1alpha1", "ReplicationSource")
	destinationKind    = schema.FromAPIVersionAndKind("volsync.backube/v1alpha1", "ReplicationDestination")
	snapshotKind       = schema.FromAPIVersionAndKind("snapshot.storage.k8s.io/v1", "VolumeSnapshot")
	snapshotClassKind  = schema.FromAPIVersionAndKind("snapshot.storage.k8s.io/v1", "VolumeSnapshotClass")
	contentKind        = schema.FromAPIVersionAndKind("snapshot.storage.k8s.io/v1", "VolumeSnapshotContent")
	diskKind           = schema.FromAPIVersionAndKind("v1", "PersistentVolume")
	daemonSetKind      = schema.FromAPIVersionAndKind("apps/v1", "DaemonSet")

	customKinds = []schema.GroupVersionKind{
		locationKind, scheduleKind, backupKind, volumeBackupKind, restoreKind, volumeRestoreKind, databaseKind,
		databaseBackupKind, archiveKind, replicationKind, destinationKind, snapshotKind, snapshotClassKind, contentKind,
	}
)

// defineKinds creates CRDs that accept any fields. Without a status subresource, one write can replay a status.
var defineKinds = sync.OnceValue(func() error {
	ctx := context.Background()
	c, err := Connect(plane.Config, clocktesting.NewFakePassiveClock(now))
	for _, kind := range customKinds {
		plural, _ := meta.UnsafeGuessKindToResource(kind)
		scope, crd := "Namespaced", &unstructured.Unstructured{}
		if kind == snapshotClassKind || kind == contentKind {
			scope = "Cluster"
		}
		if err == nil {
			err = yaml.Unmarshal(fmt.Appendf(nil, `{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition,
				metadata: {name: %s, annotations: {api-approved.kubernetes.io: unapproved}},
				spec: {group: %s, scope: %s, names: {kind: %s, plural: %s}, versions: [{name: %s, served: true, storage: true,
				schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}`,
				plural.GroupResource(), kind.Group, scope, kind.Kind, plural.Resource, kind.Version), crd)
			err = cmp.Or(err, c.create(ctx, crd))
		}
	}
	if err != nil {
		return err
	}
	return c.await(ctx, time.Minute, func(v *view) (string, error) {
		for _, kind := range customKinds {
			if v.list(query{kind: kind}); v.unserved {
				return kind.Kind, nil
			}
		}
		return "", nil
	})
})

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// wantFailure expects an Error with this text, or no error if the text is empty.
func wantFailure(t *testing.T, err error, want string) {
	t.Helper()
	if _, final := errors.AsType[*Error](err); want == "" && err != nil || want != "" && (!final || !strings.Contains(err.Error(), want)) {
		t.Fatalf("error: %v\nwant:  %q", err, want)
	}
}

func wantText(t *testing.T, got any, want string) {
	t.Helper()
	if fmt.Sprint(got) != want {
		t.Errorf("\ngot:  %v\nwant: %s", got, want)
	}
}

// parse returns an object of a kind. The text is YAML in flow style, without the outer braces.
func parse(kind schema.GroupVersionKind, format string, args ...any) *unstructured.Unstructured {
	u := &unstructured.Unstructured{}
	if err := yaml.Unmarshal([]byte(doc(kind, fmt.Sprintf(format, args...))), u); err != nil {
		u.SetName(err.Error()) // no test expects such an object, and the API server refuses it
	}
	return u
}

func doc(kind schema.GroupVersionKind, fields string) string {
	return fmt.Sprintf("{apiVersion: %s, kind: %s, %s}", kind.GroupVersion(), kind.Kind, fields)
}

// inShop returns a document for repository.
func inShop(kind schema.GroupVersionKind, name, fields string) string {
	return doc(kind, "metadata: {namespace: my-shop, name: "+name+"}, "+fields)
}

// repository returns the objects of some files in testdata, and of more documents. An object that comes a second
// time is a merge patch.
func repository(t *testing.T, files string, more ...string) (all []manifests.Object) {
	t.Helper()
	var documents []string
	for name := range strings.FieldsSeq(files) {
		text, err := os.ReadFile("testdata/" + name + ".yaml")
		must(t, err)
		documents = append(documents, strings.Split(string(text), "\n---\n")...)
	}
	for _, document := range append(documents, more...) {
		raw, err := yaml.YAMLToJSON([]byte(document))
		o := manifests.Object{Unstructured: &unstructured.Unstructured{}, Origin: manifests.Origin{File: "all.yaml"}}
		must(t, cmp.Or(err, o.UnmarshalJSON(raw)))
		i := slices.IndexFunc(all, func(other manifests.Object) bool { return other.ID() == o.ID() })
		if i < 0 {
			all = append(all, o)
			continue
		}
		before, err := all[i].MarshalJSON()
		must(t, err)
		merged, err := jsonpatch.MergePatch(before, raw)
		must(t, cmp.Or(err, all[i].UnmarshalJSON(merged)))
	}
	return all
}

func planOf(t *testing.T, files string, more ...string) *Plan {
	t.Helper()
	p, err := Find(repository(t, files, more...))
	must(t, err)
	return p
}
