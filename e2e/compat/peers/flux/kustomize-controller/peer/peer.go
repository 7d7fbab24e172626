// Package peer calls the packages of kustomize-controller in the order of its reconciler, whose
// methods are not exported.
package peer

import (
	"bytes"
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"

	api "github.com/fluxcd/kustomize-controller/api/v1"
	"github.com/fluxcd/kustomize-controller/internal/decryptor"
	"github.com/fluxcd/pkg/kustomize"
	"github.com/fluxcd/pkg/kustomize/filesys"
	"github.com/fluxcd/pkg/ssa"
	"github.com/fluxcd/pkg/ssa/normalize"
	"github.com/fluxcd/pkg/ssa/utils"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/kustomize/api/krusty"
	"sigs.k8s.io/kustomize/api/resmap"
	"sigs.k8s.io/kustomize/api/types"
)

// Objects returns what the controller applies for a Kustomization whose source is in root.
func Objects(ctx context.Context, c client.Client, k *api.Kustomization, root string) ([]*unstructured.Unstructured, error) {
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(k)
	if err != nil {
		return nil, err
	}
	plain, dir := unstructured.Unstructured{Object: content}, filepath.Join(root, filepath.Join("/", k.Spec.Path))
	action, err := kustomize.NewGenerator(root, plain).WriteFile(dir, kustomize.WithSaveOriginalKustomization())
	if err != nil {
		return nil, err
	}
	text, err := render(ctx, c, k, plain, root, dir)
	if err := errors.Join(err, kustomize.CleanDirectory(dir, action)); err != nil {
		return nil, err
	}
	objects, err := utils.ReadObjects(bytes.NewReader(text))
	if err != nil {
		return nil, err
	}
	ssa.NewResourceManager(c, nil, ssa.Owner{Group: api.GroupVersion.Group}).SetOwnerLabels(objects, k.Name, k.Namespace)
	err = normalize.UnstructuredList(objects)
	if common := k.Spec.CommonMetadata; common != nil {
		utils.SetCommonMetadata(objects, common.Labels, common.Annotations)
	}
	if slices.ContainsFunc(objects, decryptor.IsEncryptedSecret) {
		return nil, errors.New("a Secret is still encrypted")
	}
	return objects, err
}

func render(ctx context.Context, c client.Client, k *api.Kustomization, plain unstructured.Unstructured, root, dir string) ([]byte, error) {
	keys, remove, err := decryptor.New(c, k, decryptor.WithRoot(root))
	if err != nil {
		return nil, err
	}
	defer remove()
	if err := errors.Join(keys.ImportKeys(ctx), keys.DecryptSources(dir)); err != nil {
		return nil, err
	}
	built, err := build(root, dir)
	if err != nil {
		return nil, err
	}
	for _, each := range built.Resources() {
		if _, err = keys.DecryptResource(each); err == nil && k.Spec.PostBuild != nil {
			_, err = kustomize.SubstituteVariables(ctx, c, plain, each, kustomize.SubstituteWithStrict(true),
				kustomize.SubstituteWithAlways(k.GetSubstituteStrategy() == api.SubstituteStrategyAlways))
		}
		if err == nil {
			_, err = built.Replace(each)
		}
		if err != nil {
			return nil, err
		}
	}
	return built.AsYaml()
}

// build runs kustomize. Flux parses the schema of Kubernetes again for each build, which is too slow
// for thousands of random cases. These have a marker file, and no schemas of their own.
func build(root, dir string) (resmap.ResMap, error) {
	if _, err := os.Stat(filepath.Join(root, ".random")); err != nil {
		return kustomize.SecureBuild(root, dir, false)
	}
	files, err := filesys.MakeFsOnDiskSecure(root)
	if err != nil {
		return nil, err
	}
	options := &krusty.Options{LoadRestrictions: types.LoadRestrictionsNone, PluginConfig: types.DisabledPluginConfig()}
	return krusty.MakeKustomizer(options).Run(files, dir)
}
