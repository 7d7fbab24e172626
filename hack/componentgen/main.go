// Command componentgen copies the definitions and webhook configurations of the Cluster API controllers
// from their modules, into one file for each.
package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"
)

var controllers = []struct{ name, module, dir string }{
	{"cluster-api-core", "sigs.k8s.io/cluster-api", "core"},
	{"kubeadm-bootstrap", "sigs.k8s.io/cluster-api", "bootstrap/kubeadm"},
	{"kubeadm-control-plane", "sigs.k8s.io/cluster-api", "controlplane/kubeadm"},
	{"dev-infrastructure", "sigs.k8s.io/cluster-api/test", "infrastructure/docker"},
}

func main() {
	if err := run(context.Background(), os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(ctx context.Context, args []string) error {
	if len(args) != 1 {
		return errors.New("usage: generate DIR")
	}
	for _, c := range controllers {
		if err := write(ctx, c.module, c.dir, filepath.Join(args[0], c.name+".yaml")); err != nil {
			return err
		}
	}
	return nil
}

func write(ctx context.Context, module, dir, output string) error {
	var found struct{ Dir, Version string }
	out, err := exec.CommandContext(ctx, "go", "mod", "download", "-json", module).Output()
	if err == nil {
		err = json.Unmarshal(out, &found)
	}
	if err != nil {
		return fmt.Errorf("download module %s: %w", module, err)
	}
	config := filepath.Join(found.Dir, dir, "config")
	var b bytes.Buffer
	fmt.Fprintf(&b, "# Copied by a generator from %s %s (Apache-2.0), without descriptions. Do not edit.\n", module, found.Version)
	files, err := filepath.Glob(filepath.Join(config, "crd", "bases", "*.yaml"))
	if err != nil || len(files) == 0 {
		return fmt.Errorf("no definitions in %s (%w)", config, err)
	}
	for _, file := range files {
		definition, err := definitionIn(file, dir != "core")
		if err != nil {
			return fmt.Errorf("%s: %w", file, err)
		}
		b.WriteString("---\n")
		b.Write(definition)
	}
	webhooks, err := os.ReadFile(filepath.Join(config, "webhook", "manifests.yaml"))
	if err != nil {
		return err
	}
	b.Write(webhooks)
	return os.WriteFile(output, b.Bytes(), 0o644) //nolint:gosec // a source file of the repository, for everyone to read
}

// definitionIn returns a definition. Those of providers get the labels that name their contracts.
func definitionIn(file string, provider bool) ([]byte, error) {
	data, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	var crd apiextensionsv1.CustomResourceDefinition
	if err := yaml.Unmarshal(data, &crd); err != nil {
		return nil, err
	}
	crd.Spec.Versions = slices.DeleteFunc(crd.Spec.Versions, func(v apiextensionsv1.CustomResourceDefinitionVersion) bool { return !v.Served })
	for _, v := range crd.Spec.Versions {
		dropDescriptions(v.Schema.OpenAPIV3Schema)
		if provider {
			metav1.SetMetaDataLabel(&crd.ObjectMeta, "cluster.x-k8s.io/"+v.Name, v.Name)
		}
	}
	return yaml.Marshal(map[string]any{
		"apiVersion": crd.APIVersion, "kind": crd.Kind,
		"metadata": map[string]any{"name": crd.Name, "labels": crd.Labels, "annotations": crd.Annotations},
		"spec":     crd.Spec,
	})
}

// dropDescriptions removes more than half of the size of a schema.
func dropDescriptions(s *apiextensionsv1.JSONSchemaProps) {
	s.Description = ""
	for name, property := range s.Properties {
		dropDescriptions(&property)
		s.Properties[name] = property
	}
	if s.Items != nil && s.Items.Schema != nil {
		dropDescriptions(s.Items.Schema)
	}
}
