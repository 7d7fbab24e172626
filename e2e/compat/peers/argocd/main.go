// Command argocd renders repositories with the code of Argo CD. It reads inputs as JSON and writes
// one answer for each. The programs helm, kustomize and git must be in the PATH.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"regexp"

	"github.com/argoproj/argo-cd/v3/pkg/apis/application/v1alpha1"
	"github.com/sirupsen/logrus"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// The recorded cases were made with these values.
const (
	commit      = "b9d5aa2000000000000000000000000000000000"
	kubeVersion = "1.36.3"
)

type input struct{ Dir, Path, URL, Secrets string }

type answer struct {
	Units     []*unit                `json:"units"`
	Generated []v1alpha1.Application `json:"generated"`
	// Error is set if the entry point cannot be read.
	Error string `json:"error,omitempty"`
}

// unit is the result of an Application or an ApplicationSet.
type unit struct {
	Application string `json:"application,omitempty"`
	Set         string `json:"set,omitempty"`
	Error       string `json:"error,omitempty"`
	Skipped     bool   `json:"skipped,omitempty"`
	Objects     []task `json:"objects,omitempty"`

	app      *v1alpha1.Application
	rendered []*unstructured.Unstructured
}

var (
	errRemote = errors.New("needs the network")
	// remote also matches the errors of helm, kustomize and git without a network, and of absent plugins.
	remote = regexp.MustCompile(`needs the network|dial tcp|unable to access|cannot be reached|Get "https?:|cmp-server|CMP`)
)

func (u *unit) fail(err error) {
	if err != nil {
		u.Error, u.Skipped, u.rendered = err.Error(), remote.MatchString(err.Error()), nil
	}
}

func main() {
	logrus.SetLevel(logrus.PanicLevel)
	if err := errors.Join(os.Setenv("ARGOCD_LOG_LEVEL", "panic"), serve(context.Background())); !errors.Is(err, io.EOF) {
		fmt.Fprintln(os.Stderr, "argocd:", err)
		os.Exit(1)
	}
}

func serve(ctx context.Context) error {
	questions, answers := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	for {
		r := &run{known: map[string]*unstructured.Unstructured{}, clusterScoped: map[string]bool{}}
		if err := questions.Decode(&r.input); err != nil {
			return err
		}
		if err := r.all(ctx); err != nil {
			r.Error = err.Error()
		}
		if err := errors.Join(os.RemoveAll(r.copy), answers.Encode(r.answer)); err != nil {
			return err
		}
	}
}

// run is the state for one input.
type run struct {
	input
	answer
	// copy is a temporary copy of the repository, because Argo CD writes to its checkout.
	copy string
	// known has the ConfigMaps and Secrets that configure Argo CD, by name.
	known         map[string]*unstructured.Unstructured
	clusterScoped map[string]bool
}

// all expands the definitions, and does so again if they render new settings.
func (r *run) all(ctx context.Context) error {
	entry, err := r.entry(ctx)
	if err != nil {
		return err
	}
	r.learn(entry)
	for n := -1; n != len(r.known); {
		n, r.answer = len(r.known), answer{}
		r.expand(ctx, entry, map[string]bool{})
	}
	for _, u := range r.Units {
		if u.app != nil && u.Error == "" {
			u.fail(r.sync(u))
		}
	}
	return nil
}

func (r *run) expand(ctx context.Context, objects []*unstructured.Unstructured, seen map[string]bool) {
	for _, o := range objects {
		name := o.GetNamespace() + "/" + o.GetName()
		if o.GroupVersionKind().Group != "argoproj.io" || seen[o.GetKind()+name] {
			continue
		}
		seen[o.GetKind()+name] = true
		u := &unit{}
		switch o.GetKind() {
		case "Application":
			u.Application = name
			u.fail(r.application(ctx, o, u))
		case "ApplicationSet":
			u.Set = name
			u.fail(r.applicationSet(o, u))
		default:
			continue
		}
		r.Units = append(r.Units, u)
		r.learn(u.rendered)
		r.expand(ctx, u.rendered, seen)
	}
}

func convert(from, to any) error {
	text, err := json.Marshal(from)
	return errors.Join(err, json.Unmarshal(text, to))
}
