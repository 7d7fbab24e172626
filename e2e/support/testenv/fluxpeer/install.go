package fluxpeer

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"net"
	"net/http"
	"os"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"
)

// Install creates the objects that the controller needs to start, and waits until they are served.
func (p *Controller) Install(ctx context.Context, c client.WithWatch) error {
	text, err := os.ReadFile(p.definition)
	if err != nil {
		return err
	}
	kustomizations := &unstructured.Unstructured{}
	if err := yaml.Unmarshal(text, &kustomizations.Object); err != nil {
		return fmt.Errorf("read %s: %w", p.definition, err)
	}
	objects := []*unstructured.Unstructured{
		{Object: map[string]any{"apiVersion": "v1", "kind": "Namespace", "metadata": map[string]any{"name": Namespace}}},
		kustomizations,
		sourceDefinition("GitRepository", "gitrepositories"),
		sourceDefinition("OCIRepository", "ocirepositories"),
		sourceDefinition("Bucket", "buckets"),
	}
	for _, o := range objects {
		if err := c.Create(ctx, o); client.IgnoreAlreadyExists(err) != nil {
			return err
		}
	}
	for _, gvk := range []schema.GroupVersionKind{
		{Group: "kustomize.toolkit.fluxcd.io", Version: "v1", Kind: "Kustomization"},
		{Group: sourceGroup, Version: "v1", Kind: "GitRepository"},
		{Group: sourceGroup, Version: "v1", Kind: "OCIRepository"},
		{Group: sourceGroup, Version: "v1", Kind: "Bucket"},
	} {
		// There is no event when an established kind is served.
		err := wait.PollUntilContextTimeout(ctx, 50*time.Millisecond, time.Minute, true, func(ctx context.Context) (bool, error) {
			return c.List(ctx, listOf(gvk)) == nil, nil
		})
		if err != nil {
			return fmt.Errorf("%s is not served: %w", gvk, err)
		}
	}
	return nil
}

const sourceGroup = "source.toolkit.fluxcd.io"

// sourceDefinition returns a minimal definition of a kind, for a controller that only reads its
// objects. The program that writes them is not needed here.
func sourceDefinition(kind, plural string) *unstructured.Unstructured {
	return &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
		"metadata": map[string]any{"name": plural + "." + sourceGroup},
		"spec": map[string]any{
			"group": sourceGroup, "scope": "Namespaced",
			"names": map[string]any{"kind": kind, "listKind": kind + "List", "plural": plural},
			"versions": []any{map[string]any{
				"name": "v1", "served": true, "storage": true, "subresources": map[string]any{"status": map[string]any{}},
				"schema": map[string]any{"openAPIV3Schema": map[string]any{"type": "object", "x-kubernetes-preserve-unknown-fields": true}},
			}},
		},
	}}
}

// CreateSource creates the source with the status that source-controller would write.
func CreateSource(ctx context.Context, c client.Client, definition *unstructured.Unstructured, artifact map[string]any) error {
	if err := c.Create(ctx, definition); err != nil {
		return err
	}
	definition.Object["status"] = map[string]any{
		"observedGeneration": definition.GetGeneration(),
		"artifact":           artifact,
		"conditions": []any{map[string]any{
			"type": "Ready", "status": "True", "reason": "Succeeded", "message": "stored artifact",
			"lastTransitionTime": artifact["lastUpdateTime"], "observedGeneration": definition.GetGeneration(),
		}},
	}
	return c.Status().Update(ctx, definition)
}

// ServeArtifact serves files as source-controller serves a commit.
func ServeArtifact(ctx context.Context, files map[string]string) (artifact map[string]any, stop func(), err error) {
	content, err := archive(files)
	if err != nil {
		return nil, nil, err
	}
	listener, err := (&net.ListenConfig{}).Listen(ctx, "tcp", "127.0.0.1:0")
	if err != nil {
		return nil, nil, err
	}
	const name = "/gitrepository/flux-system/fleet/latest.tar.gz"
	mux := http.NewServeMux()
	mux.HandleFunc("GET "+name, func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write(content) })
	server := &http.Server{Handler: mux, ReadHeaderTimeout: time.Minute}
	go func() { _ = server.Serve(listener) }()
	return map[string]any{
		"url": "http://" + listener.Addr().String() + name, "path": name[1:],
		"revision":       "main@sha1:0123456789abcdef0123456789abcdef01234567",
		"digest":         fmt.Sprintf("sha256:%x", sha256.Sum256(content)),
		"lastUpdateTime": metav1.Now().UTC().Format(time.RFC3339),
		"size":           int64(len(content)),
	}, func() { _ = server.Close() }, nil
}

func archive(files map[string]string) ([]byte, error) {
	var b bytes.Buffer
	compressed := gzip.NewWriter(&b)
	w := tar.NewWriter(compressed)
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if err := w.WriteHeader(&tar.Header{Name: name, Mode: 0o600, Size: int64(len(files[name]))}); err != nil {
			return nil, err
		}
		if _, err := w.Write([]byte(files[name])); err != nil {
			return nil, err
		}
	}
	err := errors.Join(w.Close(), compressed.Close())
	return b.Bytes(), err
}

func listOf(gvk schema.GroupVersionKind) *unstructured.UnstructuredList {
	list := &unstructured.UnstructuredList{}
	list.SetGroupVersionKind(gvk.GroupVersion().WithKind(gvk.Kind + "List"))
	return list
}
