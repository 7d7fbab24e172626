// Command build runs the code of "flux build kustomization NAME --recursive --dry-run". The flux
// command cannot be built from its module, which lacks the manifests that it embeds.
package main

import (
	"errors"
	"flag"
	"fmt"
	"log"
	"path/filepath"
	"time"

	"github.com/fluxcd/flux2/v2/internal/build"
	"github.com/fluxcd/pkg/ssa/utils"
)

func main() {
	name := flag.String("name", "flux-system", "name of the Kustomization in namespace flux-system")
	file := flag.String("kustomization-file", "", "file with the Kustomization")
	path := flag.String("path", "", "directory to build")
	repo := flag.String("repo", ".", "directory of GitRepository flux-system/flux-system")
	flag.Parse()
	dir, noDir := filepath.Abs(*path)
	root, noRoot := filepath.Abs(*repo)
	check(errors.Join(noDir, noRoot))
	builder, err := build.NewBuilder(*name, dir, build.WithKustomizationFile(*file), build.WithNamespace("flux-system"),
		build.WithDryRun(true), build.WithRecursive(true), build.WithTimeout(time.Hour),
		build.WithLocalSources(map[string]string{"GitRepository/flux-system/flux-system": root}))
	check(err)
	objects, err := builder.Build()
	check(err)
	text, err := utils.ObjectsToYAML(objects)
	check(err)
	fmt.Print(text)
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
