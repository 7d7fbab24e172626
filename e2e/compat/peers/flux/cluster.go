package main

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"strings"

	helmapi "github.com/fluxcd/helm-controller/api/v2"
	helm "github.com/fluxcd/helm-controller/peer"
	kustomizeapi "github.com/fluxcd/kustomize-controller/api/v1"
	kustomize "github.com/fluxcd/kustomize-controller/peer"
	sourceapi "github.com/fluxcd/source-controller/api/v1"
	source "github.com/fluxcd/source-controller/peer"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// cluster stands in for the API server. Its keys have the form "Kind namespace/name".
type cluster struct {
	client.Client
	input
	temp    string
	objects map[string]*object
	units   map[string]*unit
	order   []string
	current *unit
}

// unit is the last reconciliation of a Kustomization or HelmRelease.
type unit struct {
	read    map[string]*object
	objects []*object
	err     error
}

func (c *cluster) apply(objects []*object) {
	for _, o := range objects {
		key := o.GetKind() + " " + o.GetNamespace() + "/" + o.GetName()
		group := o.GroupVersionKind().Group
		if c.objects[key] == nil && (group == kustomizeapi.GroupVersion.Group || group == helmapi.GroupVersion.Group) {
			c.order = append(c.order, key)
		}
		c.objects[key] = o
	}
}

func (c *cluster) read(key string) *object {
	c.current.read[key] = c.objects[key]
	return c.objects[key]
}

// Get implements client.Client.
func (c *cluster) Get(_ context.Context, key client.ObjectKey, into client.Object, _ ...client.GetOption) error {
	kind := reflect.TypeOf(into).Elem().Name()
	if o := c.read(kind + " " + key.String()); o != nil {
		return convert(o, into)
	}
	return apierrors.NewNotFound(schema.GroupResource{Resource: kind}, key.Name)
}

func convert(o *object, into any) error {
	return runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, into)
}

// settle reconciles the units until their inputs no longer change.
func (c *cluster) settle(ctx context.Context) (a answer) {
	const rounds = 10
	for range rounds {
		for i := 0; i < len(c.order); i++ {
			if key := c.order[i]; c.units[key] == nil || c.stale(c.units[key]) {
				u := &unit{read: map[string]*object{}}
				c.current, c.units[key] = u, u
				if u.objects, u.err = c.reconcile(ctx, c.read(key)); u.err == nil {
					c.apply(u.objects)
				}
				if i == 0 {
					u.read = nil // the entry is applied once
				}
			}
		}
	}
	for _, key := range c.order {
		switch u := c.units[key]; {
		case errors.Is(u.err, source.ErrRemote):
			a.Skipped = append(a.Skipped, key)
		case u.err != nil:
			a.Errors = append(a.Errors, key+": "+strings.ReplaceAll(u.err.Error(), c.temp, ""))
		default:
			for _, o := range u.objects {
				a.Objects = append(a.Objects, applied{key, o})
			}
		}
	}
	return a
}

func (c *cluster) stale(u *unit) bool {
	for key, was := range u.read {
		if !reflect.DeepEqual(was, c.objects[key]) {
			return true
		}
	}
	return false
}

func (c *cluster) reconcile(ctx context.Context, o *object) ([]*object, error) {
	if o.GetKind() == helmapi.HelmReleaseKind {
		return c.install(ctx, o)
	}
	k := &kustomizeapi.Kustomization{}
	if err := convert(o, k); err != nil || k.Spec.Suspend || k.Spec.KubeConfig != nil {
		return nil, err
	}
	root, err := c.artifact(k.Spec.SourceRef.Kind, cmp.Or(k.Spec.SourceRef.Namespace, k.Namespace), k.Spec.SourceRef.Name)
	if err != nil {
		return nil, err
	}
	return kustomize.Objects(ctx, c, k, root)
}

func (c *cluster) install(ctx context.Context, o *object) ([]*object, error) {
	release := &helmapi.HelmRelease{}
	if err := convert(o, release); err != nil || release.Spec.Suspend || release.Spec.KubeConfig != nil {
		return nil, err
	}
	if release.Spec.Chart == nil {
		return nil, source.ErrRemote
	}
	spec, archive := release.Spec.Chart.Spec, filepath.Join(c.temp, "chart.tgz")
	root, err := c.artifact(spec.SourceRef.Kind, cmp.Or(spec.SourceRef.Namespace, release.Namespace), spec.SourceRef.Name)
	if err == nil {
		err = source.Package(ctx, root, archive, sourceapi.HelmChartSpec{
			Chart:                    spec.Chart,
			ReconcileStrategy:        spec.ReconcileStrategy,
			ValuesFiles:              spec.ValuesFiles,
			IgnoreMissingValuesFiles: spec.IgnoreMissingValuesFiles,
		})
	}
	if err != nil {
		return nil, err
	}
	return helm.Objects(ctx, c, release, archive)
}

// artifact returns a directory with the files of a source, if that is the compared repository.
func (c *cluster) artifact(kind, namespace, name string) (string, error) {
	var url, ignore string
	if o := c.read(kind + " " + namespace + "/" + name); o != nil {
		url, _, _ = unstructured.NestedString(o.Object, "spec", "url")
		ignore, _, _ = unstructured.NestedString(o.Object, "spec", "ignore")
	}
	if kind != sourceapi.GitRepositoryKind || name != "flux-system" && (url == "" || url != c.URL) {
		return "", source.ErrRemote
	}
	dir := filepath.Join(c.temp, fmt.Sprintf("%.4x", sha256.Sum256([]byte(ignore))))
	if _, err := os.Stat(dir); err == nil {
		return dir, nil
	}
	return dir, source.Copy(c.Dir, dir, ignore)
}
