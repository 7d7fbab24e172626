package gitops

import (
	"context"
	"errors"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/source/chart"
	"github.com/refloat-dev/refloat/manifests/source/git"
)

// RenderDirectory renders one path with plain files, a kustomization or a chart, and expands no
// definitions. A chart gets the name release. Secrets are decrypted with the keys in the bootstrap
// Secrets. Other encrypted objects are an error, because messages may quote them.
func RenderDirectory(ctx context.Context, snap *git.Snapshot, path, release string, o Options) (*render.Result, error) {
	keys, decrypts := withKeysOf(o.BootstrapSecrets), o.Decrypt == nil
	if decrypts {
		o.Decrypt = keys
	}
	o.Decrypt = onlySecrets{o.Decrypt}
	charts := newCharts(Options{Options: o.Options, Sources: o.Sources, KubeVersion: o.KubeVersion}, nil)
	o.Inflate = newDriver(snap, o, charts).inflate
	var result *render.Result
	var err error
	if dir := cleaned(path); chart.IsChart(snap.FS, dir) {
		result, err = renderChart(ctx, snap, dir, release, o.Options, charts)
	} else {
		result, err = render.Render(ctx, snap, []string{path}, o.Options)
	}
	if err == nil && decrypts {
		err = keys.opened(result.Objects)
	}
	return result, err
}

func renderChart(
	ctx context.Context,
	snap *git.Snapshot,
	dir, release string,
	o render.Options,
	charts *Charts,
) (*render.Result, error) {
	made, err := charts.Render(ctx, directoryRequest(snap, dir, release, o.DefaultNamespace))
	if err != nil {
		return nil, errorAt(manifests.Origin{File: dir}, err)
	}
	result := &render.Result{Warnings: made.Warnings}
	for _, each := range made.Objects {
		each.Unstructured = &unstructured.Unstructured{Object: render.Substitute(each.Object, o.Variables).(map[string]any)}
		if _, err := o.Decrypt.Object(each.Unstructured); err != nil {
			return nil, errorAt(each.Origin, err)
		}
		result.Objects = append(result.Objects, each)
	}
	result.Digest, err = render.Digest(result.Objects)
	return result, err
}

type onlySecrets struct{ render.Decrypter }

// Object implements render.Decrypter.
func (d onlySecrets) Object(u *unstructured.Unstructured) (bool, error) {
	if render.Sealed(u.Object) && u.GetKind() != "Secret" {
		return false, errors.New("is encrypted with SOPS, which this path allows only for the data of Secrets; move the values to a Secret")
	}
	return d.Decrypter.Object(u)
}
