// Command chart packages the Helm chart, which package deploy/chart assembles from the manifests in
// deploy. The same arguments always give the same bytes.
//
//	chart VERSION IMAGE_REPOSITORY DIRECTORY
package main

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/mod/semver"

	"github.com/refloat-dev/refloat/deploy/chart"
)

func main() {
	if len(os.Args) != 4 {
		fmt.Fprintln(os.Stderr, "usage: chart VERSION IMAGE_REPOSITORY DIRECTORY")
		os.Exit(2)
	}
	path, err := write(os.Args[1], os.Args[2], os.Args[3])
	if err != nil {
		fmt.Fprintln(os.Stderr, "chart:", err)
		os.Exit(1)
	}
	fmt.Println(path)
}

// write returns the path of the archive. It refuses versions that Helm, krew or a registry would refuse.
func write(version, repository, dir string) (string, error) {
	if version == "" || semver.Canonical(version) != version {
		return "", fmt.Errorf("version %q is not like v1.2.3; tag the commit, or set VERSION", version)
	}
	files, err := chart.Files(version, repository)
	if err != nil {
		return "", err
	}
	var packed bytes.Buffer
	compressed := gzip.NewWriter(&packed)
	archive := tar.NewWriter(compressed)
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if err := archive.WriteHeader(&tar.Header{Name: "refloat/" + name, Mode: 0o644, Size: int64(len(files[name]))}); err != nil {
			return "", err
		}
		if _, err := archive.Write(files[name]); err != nil {
			return "", err
		}
	}
	if err := errors.Join(archive.Close(), compressed.Close(), os.MkdirAll(dir, 0o755)); err != nil {
		return "", err
	}
	path := filepath.Join(dir, "refloat-"+strings.TrimPrefix(version, "v")+".tgz")
	return path, os.WriteFile(path, packed.Bytes(), 0o644)
}
