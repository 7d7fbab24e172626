package main

import (
	"context"
	"path/filepath"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/e2e/testenv/fluxpeer"
)

// fluxChain returns how long kustomize-controller takes until the last Kustomization is ready. The time
// starts when all of its inputs exist. The installation of its definitions and its start are not
// included. dir is for a kubeconfig.
func fluxChain(ctx context.Context, p *fluxpeer.Controller, config *rest.Config, dir string, files map[string]string, definitions []*unstructured.Unstructured) (took time.Duration, err error) {
	c, err := client.NewWithWatch(config, client.Options{})
	if err != nil {
		return 0, err
	}
	if err := p.Install(ctx, c); err != nil {
		return 0, err
	}
	artifact, stop, err := fluxpeer.ServeArtifact(ctx, files)
	if err != nil {
		return 0, err
	}
	defer stop()
	kubeconfig := filepath.Join(dir, "flux.kubeconfig")
	if err := clientcmd.WriteToFile(kubeconfigOf(config), kubeconfig); err != nil {
		return 0, err
	}
	err = p.Run(ctx, kubeconfig, func(ctx context.Context) error {
		if err := fluxpeer.CreateSource(ctx, c, definitions[0], artifact); err != nil {
			return err
		}
		for _, d := range definitions[1:] {
			if err := c.Create(ctx, d); err != nil {
				return err
			}
		}
		started := time.Now()
		err := fluxpeer.Await(ctx, c, definitions[1].GroupVersionKind(), "Ready", len(definitions)-1)
		took = time.Since(started)
		return err
	})
	return took, err
}
