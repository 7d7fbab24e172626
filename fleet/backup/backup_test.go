package backup

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"filippo.io/age"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/manifests/verify/attestation"
)

const uidPrefix = "00000000-0000-0000-0000-00000000000"

// fleet is an old management cluster. @1 is short for a UID. The kept objects come first.
const fleet = `
{apiVersion: v1, kind: Namespace, metadata: {name: fleet, uid: "@0"}}
{apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster, metadata: {name: dev, namespace: fleet, uid: "@1", annotations: {refloat.dev/incarnation: "@1/system", provider.example/id: "@1"}}, spec: {controlPlaneEndpoint: {host: dev.example.com, port: 443}}}
{apiVersion: v1, kind: Secret, metadata: {name: owned, namespace: fleet, uid: "@2", ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster, name: dev, uid: "@1"}, {apiVersion: v1, kind: Pod, name: gone, uid: "@f"}]}}
{apiVersion: refloat.dev/v1beta1, kind: RecoveryPlan, metadata: {name: dev, namespace: fleet, uid: "@3", generation: 4, annotations: {refloat.dev/changed-by: ana}}, spec: {source: {url: "https://git.example.com/a", ref: {branch: main}, secretRef: {name: git}}, cluster: {name: dev, path: c}, state: [{path: s}]}, status: {active: {plan: dev, cluster: dev, epoch: 2}}}
{apiVersion: refloat.dev/v1beta1, kind: RecoveryRun, metadata: {name: old, namespace: fleet, uid: "@4", finalizers: [refloat.dev/run]}, spec: {planRef: {name: dev}, operation: Teardown, requestedBy: ana}}
{apiVersion: refloat.dev/v1beta1, kind: RecoverySchedule, metadata: {name: nights, namespace: fleet, uid: "@5"}, spec: {planSelector: {matchLabels: {a: b}}, timeZone: UTC, rebuild: {cron: "0 8 * * *"}}}
{apiVersion: v1, kind: Secret, metadata: {name: git, namespace: fleet, uid: "@6"}, data: {password: Y2FuYXJ5}}
{apiVersion: v1, kind: Secret, metadata: {name: dev-ca, namespace: fleet, uid: "@7"}}
{apiVersion: refloat.dev/v1beta1, kind: ClusterRecord, metadata: {name: dev, namespace: fleet, uid: "@8"}, spec: {holder: {name: old, uid: "@4"}, incarnation: {uid: "@1", rebuilt: {commit: abc, at: "2020-01-01T00:00:00Z"}}, active: {plan: dev, cluster: dev, epoch: 2}}}
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: refloat-dev, namespace: fleet, uid: "@9"}}
{apiVersion: v1, kind: Secret, metadata: {name: unrelated, namespace: fleet, uid: "@a"}}`

const kept = 9

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func parse(t *testing.T, lines string) (objects []*object) {
	t.Helper()
	for line := range strings.Lines(strings.ReplaceAll(strings.TrimSpace(lines), "@", uidPrefix)) {
		raw, err := yaml.YAMLToJSON([]byte(line))
		must(t, err)
		o := &object{}
		must(t, o.UnmarshalJSON(raw))
		objects = append(objects, o)
	}
	return objects
}

// dying fails every write after the first few, like a killed process.
type dying struct {
	client.WithWatch
	left *atomic.Int32
}

var errKilled = errors.New("killed")

func (d dying) Create(ctx context.Context, o client.Object, options ...client.CreateOption) error {
	if d.left.Add(-1) < 0 {
		return errKilled
	}
	return d.WithWatch.Create(ctx, o, options...)
}

func (d dying) Update(ctx context.Context, o client.Object, options ...client.UpdateOption) error {
	if d.left.Add(-1) < 0 {
		return errKilled
	}
	return d.WithWatch.Update(ctx, o, options...)
}

// TestRestore restores a backup on a real API server, interrupted several times.

func TestMismatch(t *testing.T) {
	node := func(machine string) corev1.Node {
		return corev1.Node{
			Annotations: map[string]string{"cluster.x-k8s.io/machine": machine},
			Spec:        corev1.NodeSpec{ProviderID: "id-" + machine},
		}
	}
	const machine = `{apiVersion: cluster.x-k8s.io/v1beta2, kind: Machine, metadata: {name: a}, spec: {providerID: id-a}}`
	for _, test := range []struct {
		machine string
		nodes   []corev1.Node
		says    string
	}{
		{machine, []corev1.Node{node("a"), node("")}, ""},
		{machine, []corev1.Node{node("b")}, "has no node"},
		{machine, []corev1.Node{node("a"), node("b")}, "not in the backup"},
		{strings.Replace(machine, "providerID", "version", 1), nil, "being created"},
	} {
		if got := mismatch(parse(t, test.machine), test.nodes, false); !strings.Contains(got, test.says) || (got == "") != (test.says == "") {
			t.Errorf("got %q, want %q", got, test.says)
		}
	}
}

// TestFiles checks that only the key opens a backup, and that its author is checked.
func TestFiles(t *testing.T) {
	key, err := age.GenerateX25519Identity()
	must(t, err)
	other, err := age.GenerateX25519Identity()
	must(t, err)
	b := &Backup{Format: format, Objects: parse(t, fleet)}
	signer, author := signingKeys(t)
	forger, _ := signingKeys(t)
	file, err := b.Seal(t.Context(), signer, []age.Recipient{key.Recipient()})
	must(t, err)
	forged, err := b.Seal(t.Context(), forger, []age.Recipient{key.Recipient()})
	must(t, err)
	for name, c := range map[string]struct {
		file   []byte
		author *attestation.VerifyingKey
		key    age.Identity
		says   string
	}{
		"the right keys":  {file, author, key, ""},
		"another age key": {file, author, other, "can decrypt"},
		"truncated":       {file[:len(file)-1], author, key, "damaged"},
		"another author":  {forged, author, key, "not signed with the key"},
		"any author":      {forged, nil, key, ""},
	} {
		opened, err := Open(t.Context(), bytes.NewReader(c.file), c.author, c.key)
		if (err == nil) != (c.says == "") || err != nil && !strings.Contains(err.Error(), c.says) || err == nil && len(opened.Objects) != len(b.Objects) {
			t.Errorf("%s: %v, want %q", name, err, c.says)
		}
	}
}

func signingKeys(t *testing.T) (*attestation.SigningKey, *attestation.VerifyingKey) {
	public, private, err := ed25519.GenerateKey(nil)
	must(t, err)
	privateDER, err := x509.MarshalPKCS8PrivateKey(private)
	must(t, err)
	publicDER, err := x509.MarshalPKIXPublicKey(public)
	must(t, err)
	signer, err := attestation.ParseSigningKey(pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: privateDER}))
	must(t, err)
	author, err := attestation.ParseVerifyingKey(pem.EncodeToMemory(&pem.Block{Type: "PUBLIC KEY", Bytes: publicDER}))
	must(t, err)
	return signer, author
}

func TestChurnCostsOnlyItsNamespace(t *testing.T) {
	reads := 0
	objects, unsettled, err := settle(func() ([]*object, error) {
		reads++
		return parse(t, fmt.Sprintf(`
{apiVersion: v1, kind: Secret, metadata: {name: a, namespace: calm, uid: "@0"}}
{apiVersion: v1, kind: Secret, metadata: {name: a, namespace: late, uid: "@%d"}}
{apiVersion: refloat.dev/v1beta1, kind: Hold, metadata: {name: a, namespace: busy, uid: "@%d"}}`, min(reads, 3), reads)), nil
	})
	if err != nil || len(objects) != 3 || !slices.Equal(unsettled, []string{"busy"}) {
		t.Errorf("objects %v, unsettled %v, error %v", objects, unsettled, err)
	}
}

// TestPausedStaysPaused checks that a restore does not undo what a user paused.
func TestPausedStaysPaused(t *testing.T) {
	b := &Backup{Objects: parse(t, `{apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster, metadata: {name: a, annotations: {refloat.dev/paused-by-restore: "true"}}, spec: {paused: true}}`)}
	objects, _, err := prepare(b, "ana")
	must(t, err)
	if unpause(objects[0]) || !isPaused(objects[0]) {
		t.Error("the Cluster was unpaused")
	}
}

func TestAnnotatedClusterIsNotReportedAsManaged(t *testing.T) {
	b := &Backup{Objects: parse(t, `{apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster, metadata: {name: a, annotations: {cluster.x-k8s.io/paused: ""}}}`)}
	objects, _, err := prepare(b, "ana")
	must(t, err)
	if got := (&Management{}).problem(t.Context(), b, b.Objects[0], objects[0]); !strings.Contains(got, "cluster.x-k8s.io/paused") {
		t.Errorf("the problem is %q", got)
	}
}

func TestOldServerWithAnUnknownCertificateAnswers(t *testing.T) {
	server := httptest.NewTLSServer(http.NotFoundHandler())
	defer server.Close()
	if !(&Management{}).OldAnswers(t.Context(), &Backup{Source: Source{Server: server.URL}}) {
		t.Error("the running server was not noticed")
	}
}

// TestSecretsOfHubs checks that a backup has the access to hubs, and the Secrets of a hub on the
// management cluster only if they have the label.
func TestSecretsOfHubs(t *testing.T) {
	all := parse(t, `
{apiVersion: refloat.dev/v1beta1, kind: RecoveryPlan, metadata: {name: dev, namespace: fleet, uid: "@0"}, spec: {hubs: [{name: a, secretRef: {name: access}, type: ArgoCD, namespace: argocd, objectName: dev}, {name: b, type: Hook, secretRef: {name: hook}}]}}
{apiVersion: v1, kind: Secret, metadata: {name: access, namespace: fleet, uid: "@1"}}
{apiVersion: v1, kind: Secret, metadata: {name: hook, namespace: fleet, uid: "@2"}}
{apiVersion: v1, kind: Secret, metadata: {name: labeled, namespace: argocd, uid: "@3", labels: {clusterctl.cluster.x-k8s.io/move: ""}}}
{apiVersion: v1, kind: Secret, metadata: {name: dev, namespace: argocd, uid: "@4"}}`)
	if got := choose(all, kinds{all[0].GroupVersionKind(): true}); !slices.Equal(got, all[:4]) {
		t.Errorf("chose %v", got)
	}
}
