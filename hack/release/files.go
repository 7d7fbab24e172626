package main

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/mod/semver"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/deploy"
	"github.com/refloat-dev/refloat/deploy/chart"
)

// checkVersion refuses versions that Helm, krew or a registry would refuse.
func (r release) checkVersion() error {
	if r.version == "" || semver.Canonical(r.version) != r.version {
		return fmt.Errorf("version %q is not like v1.2.3; tag the commit, or set VERSION", r.version)
	}
	return nil
}

func (r release) baseName(p platform) string { return fmt.Sprintf("refloat_%s_%s", r.version, p) }

func (r release) license() (file, error) {
	data, err := os.ReadFile(filepath.Join(r.source, "LICENSE"))
	return file{"LICENSE", 0o644, data}, err
}

// writeFiles writes all files to publish with a release.
func (r release) writeFiles() error {
	packed, err := r.chart()
	if err != nil {
		return err
	}
	platforms, err := r.platforms()
	if err != nil {
		return err
	}
	files, err := r.downloads(platforms)
	if err != nil {
		return err
	}
	manifests, err := r.manifests()
	if err != nil {
		return err
	}
	files = append(files, packed, manifests)
	var subjects []subject
	var checksums []byte
	for _, f := range files {
		digest := f.digest()
		subjects = append(subjects, subject{f.name, map[string]string{"sha256": digest}})
		checksums = fmt.Appendf(checksums, "%s  %s\n", digest, f.name)
	}
	provenance, err := json.Marshal(r.provenance("release", subjects, platforms...))
	if err != nil {
		return err
	}
	dir := filepath.Join(r.out, "release")
	if err := os.RemoveAll(dir); err != nil {
		return err
	}
	return write(dir, append(files, file{"checksums.txt", 0o644, checksums}, file{"provenance.intoto.json", 0o644, provenance})...)
}

func write(dir string, files ...file) error {
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	for _, f := range files {
		if err := os.WriteFile(filepath.Join(dir, f.name), f.data, 0o644); err != nil {
			return err
		}
		fmt.Println(filepath.Join(dir, f.name))
	}
	return nil
}

// downloads returns an archive and an SBOM for each platform, and the krew manifest that lists the archives.
func (r release) downloads(platforms []platform) ([]file, error) {
	common, err := r.commonFiles()
	if err != nil {
		return nil, err
	}
	var files []file
	var entries []object
	for _, p := range platforms {
		content := slices.Clone(common)
		for _, program := range p.programs {
			content = append(content, program.file)
		}
		archive := file{name: r.baseName(p) + ".tar.gz"}
		if archive.data, err = r.archive(content); err != nil {
			return nil, err
		}
		sbom, err := json.MarshalIndent(r.sbom(p), "", " ")
		if err != nil {
			return nil, err
		}
		files = append(files, archive, file{name: r.baseName(p) + ".spdx.json", data: sbom})
		entries = append(entries, object{
			"selector": object{"matchLabels": object{"os": p.os, "arch": p.arch}}, "bin": "refloat",
			"uri": project + "/releases/download/" + r.version + "/" + archive.name, "sha256": archive.digest(),
		})
	}
	krew, err := yaml.Marshal(object{
		"apiVersion": "krew.googlecontainertools.github.com/v1alpha2", "kind": "Plugin", "metadata": object{"name": "refloat"},
		"spec": object{
			"version": r.version, "homepage": project, "platforms": entries, "shortDescription": "Rebuild clusters from Git with Cluster API",
			"description": "Refloat deletes and rebuilds Cluster API clusters from Git, on a schedule or\nafter a failure, and verifies that they match the repository.\n",
		},
	})
	return append(files, file{name: "refloat.yaml", data: krew}), err
}

// commonFiles returns the files that the archives of all platforms have.
func (r release) commonFiles() ([]file, error) {
	license, err := r.license()
	if err != nil {
		return nil, err
	}
	files := []file{license}
	for _, shell := range []string{"bash", "fish", "zsh"} {
		name := "completions/refloat." + shell
		data, err := os.ReadFile(filepath.Join(r.programs, name))
		if err != nil {
			return nil, err
		}
		files = append(files, file{name, 0o644, data})
	}
	return files, nil
}

func (r release) manifests() (file, error) {
	objects, err := deploy.Objects(deploy.Options{Image: r.repository + ":" + r.version, AnyProvider: true})
	if err != nil {
		return file{}, err
	}
	data, err := deploy.YAML(objects)
	return file{name: "install.yaml", data: data}, err
}

func (r release) chart() (file, error) {
	if err := r.checkVersion(); err != nil {
		return file{}, err
	}
	content, err := chart.Files(r.version, r.repository)
	if err != nil {
		return file{}, err
	}
	var files []file
	for _, name := range slices.Sorted(maps.Keys(content)) {
		files = append(files, file{"refloat/" + name, 0o644, content[name]})
	}
	data, err := r.archive(files)
	return file{name: "refloat-" + strings.TrimPrefix(r.version, "v") + ".tgz", data: data}, err
}

func (r release) writeChart() error {
	packed, err := r.chart()
	if err != nil {
		return err
	}
	return write(r.out, packed)
}
