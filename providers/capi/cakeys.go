package capi

import (
	"bytes"
	"context"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/secret"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/sortedmap"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/providers/capi/template"
)

// CAKeys has the CA keys and other keys of a cluster, by purpose (ca, etcd, proxy, sa), each with
// the data of its Secret. A new cluster with these keys is trusted like the old one.
type CAKeys map[string]map[string][]byte

// identityParts are the purposes of the keys. Those that are not optional must exist. The client
// certificate for an external etcd comes first, because the CA of such an etcd has no key here.
var identityParts = []struct {
	purpose  secret.Purpose
	optional bool
}{
	{secret.APIServerEtcdClient, true},
	{secret.ClusterCA, false},
	{secret.EtcdCA, true},
	{secret.FrontProxyCA, true},
	{secret.ServiceAccount, false},
}

// maxIdentity is the maximum size of one Secret with CA keys. A key and a certificate take a few
// KiB.
const maxIdentity = 128 << 10

// CAKeys reads the keys of an incarnation that are deleted with it. Secrets that a user created
// have another type than Cluster API's. They remain, so they are not included. If the provider has
// no such Secrets, CAKeys returns a RefusedError.
func (c *Catalog) CAKeys(ctx context.Context, inc Incarnation) (CAKeys, error) {
	found, etcdElsewhere := CAKeys{}, false
	for _, p := range identityParts {
		held, err := c.identitySecret(ctx, inc.Namespace, inc.Name, string(p.purpose))
		if err != nil {
			return nil, err
		}
		if held == nil && p.optional {
			continue
		}
		etcdElsewhere = etcdElsewhere || p.purpose == secret.APIServerEtcdClient
		needs := needed(p.purpose, etcdElsewhere)
		switch {
		case held == nil || !complete(held.Data, needs):
			return nil, refusedf(v1beta1.ReasonCAKeysUnknown,
				"cannot keep the CA keys of Cluster %s: Secret %s/%s is missing, or has no %s. "+
					"Only providers with the Secrets of kubeadm can keep them. Fix the Secret, or set spec.cluster.ca of the plan to Rotate",
				inc, inc.Namespace, secret.Name(inc.Name, p.purpose), strings.Join(needs, " and "))
		case sizeOf(held.Data) > maxIdentity:
			return nil, refusedf(v1beta1.ReasonCAKeysUnknown,
				"Secret %s/%s has more than %d KiB, the maximum for CA keys", held.Namespace, held.Name, maxIdentity>>10)
		case held.Type == clusterv1.ClusterSecretType:
			found[string(p.purpose)] = held.Data
		}
	}
	return found, nil
}

// Fingerprint returns the SHA-256 of the certificate of the cluster's CA; empty if the keys have none.
func (id CAKeys) Fingerprint() string {
	return Fingerprint(id[string(secret.ClusterCA)][secret.TLSCrtDataName])
}

// Fingerprint returns the SHA-256 of the first certificate in PEM, as tools show it; empty for
// anything else.
func Fingerprint(certificate []byte) string {
	block, _ := pem.Decode(certificate)
	if block == nil || block.Type != "CERTIFICATE" {
		return ""
	}
	if _, err := x509.ParseCertificate(block.Bytes); err != nil {
		return ""
	}
	return text.Digest(block.Bytes)
}

// needed returns the required data keys of a part.
func needed(purpose secret.Purpose, etcdElsewhere bool) []string {
	if purpose == secret.EtcdCA && etcdElsewhere {
		return []string{secret.TLSCrtDataName}
	}
	return []string{secret.TLSCrtDataName, secret.TLSKeyDataName}
}

func complete(data map[string][]byte, needs []string) bool {
	return !slices.ContainsFunc(needs, func(key string) bool { return len(data[key]) == 0 })
}

func sizeOf(data map[string][]byte) int {
	n := 0
	for _, value := range data {
		n += len(value)
	}
	return n
}

// identitySecret returns the Secret for a purpose, or nil.
func (c *Catalog) identitySecret(ctx context.Context, namespace, cluster, purpose string) (*corev1.Secret, error) {
	held := &corev1.Secret{}
	key := types.NamespacedName{Namespace: namespace, Name: secret.Name(cluster, secret.Purpose(purpose))}
	err := c.reader.Get(ctx, key, held)
	if apierrors.IsNotFound(err) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("read Secret %s: %w", key, err)
	}
	return held, nil
}

// Fits returns an error if a Secret with other keys uses the name of one from the CA keys, and
// would remain after the incarnation is deleted.
func (c *Checks) Fits(ctx context.Context, inc Incarnation, id CAKeys) error {
	line := c.catalog.lineage(inc)
	for purpose, data := range sortedmap.All(id) {
		live, err := c.catalog.identitySecret(ctx, inc.Namespace, inc.Name, purpose)
		if err != nil {
			return err
		}
		if live == nil || maps.EqualFunc(live.Data, data, bytes.Equal) {
			continue
		}
		stays, err := line.stays(ctx, live)
		if err != nil {
			return err
		}
		if stays {
			return conflict(live)
		}
	}
	return nil
}

// stays reports whether a Secret remains after the incarnation is deleted.
func (l *lineage) stays(ctx context.Context, live *corev1.Secret) (stays bool, err error) {
	about := &metav1.PartialObjectMetadata{ObjectMeta: live.ObjectMeta}
	item := itemOf(about, corev1.SchemeGroupVersion.WithKind("Secret"))
	item.Owned, err = l.goes(ctx, about)
	return !item.Goes() && !item.Abandoned(), err
}

func conflict(s *corev1.Secret) error {
	return refusedf(v1beta1.ReasonCAKeysConflict,
		"Secret %s/%s exists with other keys than the kept ones; delete it", s.Namespace, s.Name)
}

// WithCAKeys returns the manifests with the Secrets of the CA keys. They are created before the
// Cluster, so that the control plane provider finds them. An existing Secret with the same data is
// kept. One with other data is a RefusedError.
func (c *Catalog) WithCAKeys(ctx context.Context, m *template.Manifests, id CAKeys, stamp Stamp) (*template.Manifests, error) {
	out := *m
	out.Others = slices.Clone(m.Others)
	for purpose, data := range sortedmap.All(id) {
		live, err := c.identitySecret(ctx, m.Namespace, m.Name, purpose)
		if err != nil {
			return nil, err
		}
		mine, err := standsFor(live, data, stamp)
		if err != nil {
			return nil, err
		}
		if live != nil && !mine {
			continue
		}
		src, err := identitySource(m, purpose, data)
		if err != nil {
			return nil, err
		}
		out.Others = slices.Insert(out.Others, 0, src)
	}
	return &out, nil
}

// standsFor returns an error if an existing Secret blocks that of a CA key, and reports whether
// this run created it.
func standsFor(live *corev1.Secret, part map[string][]byte, stamp Stamp) (mine bool, err error) {
	switch {
	case live == nil:
		return false, nil
	case live.DeletionTimestamp != nil:
		return false, notReadyf(v1beta1.ReasonConflict, "Secret %s/%s is being deleted", live.Namespace, live.Name)
	case !maps.EqualFunc(live.Data, part, bytes.Equal):
		return false, conflict(live)
	}
	found, _ := stampOf(live.Annotations)
	return found.Run == stamp.Run, nil
}

func identitySource(m *template.Manifests, purpose string, data map[string][]byte) (template.Source, error) {
	made := &corev1.Secret{Type: clusterv1.ClusterSecretType, Data: data}
	made.Namespace, made.Name = m.Namespace, secret.Name(m.Name, secret.Purpose(purpose))
	made.Labels = map[string]string{clusterv1.ClusterNameLabel: m.Name}
	made.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("Secret"))
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(made)
	if err != nil {
		return template.Source{}, fmt.Errorf("convert Secret %s: %w", client.ObjectKeyFromObject(made), err)
	}
	return template.Source{Object: &unstructured.Unstructured{Object: content}, From: "the CA keys of the previous cluster"}, nil
}
