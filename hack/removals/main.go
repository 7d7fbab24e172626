// Command removals writes the tables of what the releases of Kubernetes remove, and of their kinds and fields.
// It downloads the source of each release as Go modules, and compares the releases. It compiles none of them.
//
// To renew the tables, add the new release to releases, change builtin.Oldest and builtin.Newest, and run
// go run ./hack/removals.
package main

import (
	"archive/zip"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"strings"
	"time"
)

// releases has one version of each minor release, without gaps. The last one may be a prerelease.
var releases = []string{
	"1.23.17", "1.24.17", "1.25.0", "1.26.0", "1.27.16", "1.28.15", "1.29.6", "1.30.14", "1.31.14",
	"1.32.13", "1.33.13", "1.34.4", "1.35.12", "1.36.3", "1.37.3", "1.38.0-rc.0",
}

// modules are the modules under k8s.io that define feature gates or flags.
var modules = []string{"kubernetes", "apiserver", "apiextensions-apiserver", "component-base", "controller-manager", "cloud-provider"}

func main() {
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, "removals:", err)
		os.Exit(1)
	}
}

func run() error {
	ctx, cancel := context.WithTimeout(context.Background(), time.Hour)
	defer cancel()
	var all []release
	for _, version := range releases {
		r, err := load(ctx, version)
		if err != nil {
			return fmt.Errorf("read Kubernetes %s: %w", version, err)
		}
		all = append(all, r)
	}
	return errors.Join(
		os.WriteFile("manifests/kinds/removals/generated.tsv", []byte(table(all)), 0o644),
		os.WriteFile("manifests/kinds/builtin/kinds.txt", []byte(kindsTable(supported(all))), 0o644),
		os.WriteFile("manifests/check/validate/fields.txt", []byte(fieldsTable(supported(all))), 0o644))
}

// load downloads and reads one release.
func load(ctx context.Context, version string) (release, error) {
	source := tree{}
	for _, name := range modules {
		module := "k8s.io/" + name + "@v0" + strings.TrimPrefix(version, "1")
		if name == "kubernetes" {
			module = "k8s.io/kubernetes@v" + version
		}
		archive, err := download(ctx, module)
		if err != nil {
			return release{}, err
		}
		defer archive.Close() //nolint:errcheck // it is only read
		if source[name], err = fs.Sub(archive, module); err != nil {
			return release{}, err
		}
	}
	return read(version, source)
}

func download(ctx context.Context, module string) (*zip.ReadCloser, error) {
	cmd := exec.CommandContext(ctx, "go", "mod", "download", "-json", module)
	cmd.Dir = os.TempDir() // outside of our module, so that go.sum stays as it is
	// The command also fails for a module that needs a newer Go, after it has downloaded it.
	out, failed := cmd.Output()
	var answer struct{ Zip, Sum, Error string }
	if err := json.Unmarshal(out, &answer); err != nil || answer.Zip == "" || answer.Sum == "" {
		return nil, fmt.Errorf("download %s: %s: %w", module, answer.Error, errors.Join(failed, err))
	}
	return zip.OpenReader(answer.Zip)
}
