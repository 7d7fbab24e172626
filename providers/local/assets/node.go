package assets

import (
	"cmp"
	"context"
	"fmt"
)

var nodeBundle = bundle{"kubelet and kube-proxy", "kubernetes-node", []Name{Kubelet, KubeProxy}}

// kubeletRecipe builds kube-proxy into the same program.
var kubeletRecipe = recipe{
	name: Kubelet, files: embedded("kubernetes"), target: "./kubelet",
	module: "k8s.io/kubernetes", version: KubernetesVersion, stamps: kubernetesStamps(), cost: "1 to 3 minutes",
}

var nodeRecipes = []recipe{
	{
		name: CoreDNS, files: embedded("kubernetes"), target: "./coredns",
		module: "github.com/coredns/coredns", version: "v1.13.2", cost: "a minute",
		image: "coredns/coredns:v1.13.2", inImage: "coredns",
	},
	{
		name: Pause, files: embedded("kubernetes"), target: "./pause", version: "v3", cost: "5 seconds",
		image: "pause:3.10", inImage: "pause",
	},
}

// node returns the programs of a node for a control plane of this version.
func (f finder) node(ctx context.Context, version string) (programs map[Name]string, err error) {
	f.bundle, f.Version = nodeBundle, version
	pinned := version == KubernetesVersion
	switch {
	case f.Dir == "" && f.From != nil && (!pinned || !f.isBuilt(kubeletRecipe)) && f.readyMade(ctx) != "":
		programs = f.components(version)
	case !pinned:
		return nil, cmp.Or(ctx.Err(), fmt.Errorf("the kubelet %s cannot be downloaded, and only %s can be built. Use --kubernetes-version %[2]s",
			version, KubernetesVersion))
	default:
		both, err := f.find(ctx, kubeletRecipe)
		if err != nil {
			return nil, err
		}
		programs = map[Name]string{Kubelet: both, KubeProxy: both}
	}
	for _, r := range nodeRecipes {
		if programs[r.name], err = f.find(ctx, r); err != nil {
			return nil, err
		}
	}
	return programs, nil
}
