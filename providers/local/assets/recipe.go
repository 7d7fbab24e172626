package assets

import (
	"bytes"
	"crypto/sha256"
	_ "embed"
	"encoding/hex"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/rogpeppe/go-internal/txtar"

	"github.com/refloat-dev/refloat/internal/sortedmap"
)

//go:generate go run ../../../hack/recipegen ../../.. recipes.txtar

//go:embed recipes.txtar
var recipes []byte

// recipe has the inputs of one program.
type recipe struct {
	name Name
	// files are the module files, by name.
	files map[string][]byte
	// target is the main package.
	target string
	// module and version are what the built program reports. Without a module, they are not checked.
	module, version string
	// stamps are the variables that contain the version.
	stamps map[string]string
	// edits are changes to dependencies for this build.
	edits []edit
	// cost is the duration of the first build on two cores, for users.
	cost string
	// image is the official image with its tag, and inImage the path of the program in it.
	image, inImage string
	// optional programs are built only with Options.Kubeadm.
	optional bool
}

// all lists the recipes in build order. The two with the most common packages come first.
var all = []recipe{
	{
		name: ClusterAPICore, files: embedded("main"), target: "sigs.k8s.io/cluster-api/core",
		module: "sigs.k8s.io/cluster-api", version: clusterAPIVersion,
		edits: []edit{loopbackWebhooks},
		cost:  "2 to 4 minutes",
		image: "cluster-api/cluster-api-controller:" + clusterAPIVersion, inImage: "manager",
	},
	{
		name: Kwok, files: embedded("main"), target: "sigs.k8s.io/kwok/cmd/kwok",
		module: "sigs.k8s.io/kwok", version: "v0.8.0",
		cost:  "1 to 2 minutes",
		image: "kwok/kwok:v0.8.0", inImage: "usr/local/bin/kwok",
	},
	{
		name: Kubernetes, files: embedded("kubernetes"), target: ".",
		module: "k8s.io/kubernetes", version: KubernetesVersion,
		stamps: kubernetesStamps(),
		cost:   "5 to 8 minutes",
	},
	provider(KubeadmBootstrap, "sigs.k8s.io/cluster-api", "bootstrap/kubeadm"),
	provider(KubeadmControlPlane, "sigs.k8s.io/cluster-api", "controlplane/kubeadm"),
	provider(DevInfrastructure, "sigs.k8s.io/cluster-api/test", "infrastructure/docker", loopbackClusters...),
}

var etcdRecipe = recipe{
	name: etcd, files: embedded("kubernetes"), target: "go.etcd.io/etcd/server/v3",
	module: "go.etcd.io/etcd/server/v3", version: "v3.6.8", cost: "a minute",
	image: "etcd:3.6.8-0", inImage: "usr/local/bin/etcd",
}

const clusterAPIVersion = "v1.14.4"

// provider returns the recipe of a provider of the Cluster API project.
func provider(name Name, module, dir string, edits ...edit) recipe {
	return recipe{
		name: name, files: embedded("main"), target: module + "/" + dir, module: module, version: clusterAPIVersion,
		edits: append([]edit{loopbackWebhooks}, edits...), cost: "a minute", optional: true,
	}
}

// kubernetesStamps returns variables that a plain build leaves empty. Clients refuse a server
// without them.
func kubernetesStamps() map[string]string {
	parts := strings.SplitN(strings.TrimPrefix(KubernetesVersion, "v"), ".", 3)
	stamps := map[string]string{}
	for _, pkg := range []string{"k8s.io/component-base/version", "k8s.io/client-go/pkg/version"} {
		stamps[pkg+".gitVersion"] = KubernetesVersion
		stamps[pkg+".gitMajor"] = parts[0]
		stamps[pkg+".gitMinor"] = parts[1]
		stamps[pkg+".gitTreeState"] = "clean"
	}
	return stamps
}

// sharesPackages reports whether the program is built with the module versions of Refloat itself.
func (r recipe) sharesPackages() bool {
	return bytes.HasPrefix(r.files["go.mod"], []byte("module github.com/refloat-dev/refloat\n"))
}

// ldflags returns the flags in a fixed order, because they are part of the key.
func (r recipe) ldflags() string {
	flags := []string{"-s", "-w"}
	for name, value := range sortedmap.All(r.stamps) {
		flags = append(flags, "-X", name+"="+value)
	}
	return strings.Join(flags, " ")
}

// embedded returns the files of one folder of recipes.txtar.
func embedded(folder string) map[string][]byte {
	files := map[string][]byte{}
	for _, f := range txtar.Parse(recipes).Files {
		if name, ok := strings.CutPrefix(f.Name, folder+"/"); ok {
			files[name] = f.Data
		}
	}
	return files
}

// key identifies the result of building the recipe with a toolchain.
func (r recipe) key(toolchain string) string {
	h := sha256.New()
	part := func(data []byte) {
		fmt.Fprintf(h, "%d:", len(data))
		h.Write(data)
	}
	for name, content := range sortedmap.All(r.files) {
		part([]byte(name))
		part(bytes.TrimSpace(content))
	}
	for _, s := range []string{toolchain, r.target, r.ldflags()} {
		part([]byte(s))
	}
	for _, e := range r.edits {
		for _, s := range []string{e.module, e.file, e.old, e.new} {
			part([]byte(s))
		}
	}
	return hex.EncodeToString(h.Sum(nil))[:20]
}

// unpack writes the recipe's files into dir.
func (r recipe) unpack(dir string) error {
	for name, data := range r.files {
		path := filepath.Join(dir, name)
		if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, data, 0o600)); err != nil {
			return fmt.Errorf("unpack the module files of %s: %w", r.name, err)
		}
	}
	return nil
}
