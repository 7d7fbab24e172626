// Command flux reads repositories as JSON from its input. For each, it writes the objects that the
// code of Flux would apply, in the form of the recorded answers.
package main

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"log"
	"os"
	"path/filepath"

	"github.com/fluxcd/pkg/ssa/normalize"
	"github.com/fluxcd/pkg/ssa/utils"
	"github.com/go-logr/logr"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	ctrllog "sigs.k8s.io/controller-runtime/pkg/log"
)

type object = unstructured.Unstructured

type input struct{ Dir, Path, URL, Secrets string }

type applied struct {
	Of     string  `json:"of"`
	Object *object `json:"object"`
}

type answer struct {
	Objects []applied `json:"objects"`
	Errors  []string  `json:"errors,omitempty"`
	Skipped []string  `json:"skipped,omitempty"`
}

func main() {
	log.SetOutput(io.Discard) // Helm warns about values
	ctrllog.SetLogger(logr.Discard())
	for questions := json.NewDecoder(os.Stdin); questions.More(); {
		var in input
		check(questions.Decode(&in))
		check(json.NewEncoder(os.Stdout).Encode(ask(in)))
	}
}

func check(err error) {
	if err != nil {
		log.New(os.Stderr, "flux: ", 0).Fatal(err)
	}
}

func ask(in input) answer {
	temp, err := os.MkdirTemp("", "flux")
	check(err)
	defer os.RemoveAll(temp)
	c := &cluster{input: in, temp: temp, objects: map[string]*object{}, units: map[string]*unit{}}
	if in.Secrets != "" {
		text, err := os.ReadFile(in.Secrets)
		check(err)
		given, err := utils.ReadObjects(bytes.NewReader(text))
		check(err)
		check(normalize.UnstructuredList(given))
		c.apply(given)
	}
	// flux bootstrap applies only this directory, which then leads to the rest.
	if sync, _ := os.ReadFile(filepath.Join(in.Dir, in.Path, "flux-system/gotk-sync.yaml")); bytes.Contains(sync, []byte("sourceRef")) {
		in.Path += "/flux-system"
	}
	c.apply([]*object{{Object: map[string]any{
		"apiVersion": "kustomize.toolkit.fluxcd.io/v1",
		"kind":       "Kustomization",
		"metadata":   map[string]any{"name": "ENTRY", "namespace": "flux-system"},
		"spec":       map[string]any{"path": in.Path, "sourceRef": map[string]any{"kind": "GitRepository", "name": "flux-system"}},
	}}})
	return c.settle(context.Background())
}
