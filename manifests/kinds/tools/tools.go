// Package tools recognizes the files of deployment tools that Refloat does not run, such as Helmfile. The tools are
// data in tools.yaml.
package tools

import (
	"bytes"
	_ "embed"
	"path"
	"regexp"
	"slices"
	"strings"
	"sync"

	"sigs.k8s.io/yaml"
)

// Tool is a program that deploys or generates manifests from its own files.
type Tool struct {
	// Name completes the phrase "is for".
	Name string `json:"name"`
	// Files are patterns for the end of a path. Contains and Lacks are optional tests of the content.
	Files    []string       `json:"files"`
	Contains *regexp.Regexp `json:"contains"`
	Lacks    *regexp.Regexp `json:"lacks"`
	// Word is a part of every match of Contains. It is optional, and spares a slow search in large files such as CRDs.
	Word string `json:"word"`
	// Namespace finds the namespaces that a file deploys to, in its group. With a match of Elsewhere, the file can also
	// deploy to others. A tool has both or neither.
	Namespace *regexp.Regexp `json:"namespace"`
	Elsewhere *regexp.Regexp `json:"elsewhere"`
	// Chart finds the chart of each release, in its group. It is only for a tool that deploys nothing else.
	Chart *regexp.Regexp `json:"chart"`
	// Owns is the directory, relative to that of the file, whose manifests only the tool can render. It is optional.
	Owns string `json:"owns"`
	// Outputs are the usual names of a directory in which users commit what the tool generates.
	Outputs []string `json:"outputs"`
	// Language is the name of another entry, whose files belong to this tool in a repository that has both.
	Language string `json:"language"`
	// Bootstraps is true if, in a repository for Flux or Argo CD, such files only install that tool.
	Bootstraps bool `json:"bootstraps"`
	// InArgoCD is true if Refloat renders the files as the source of an Application.
	InArgoCD bool `json:"inArgoCD"`
	// Command prints the manifests. Words in capitals are for the user to fill in. It is optional.
	Command string `json:"command"`
}

//go:embed tools.yaml
var data []byte

var all = sync.OnceValues(func() (tools []*Tool, err error) {
	err = yaml.UnmarshalStrict(data, &tools)
	return tools, err
})

// Of returns the tool that a file belongs to, or nil. It calls content only if the name does not decide.
func Of(name string, content func() []byte) *Tool {
	tools, _ := all() // a test reads the table
	for _, t := range tools {
		if slices.ContainsFunc(t.Files, func(pattern string) bool { return endsWith(name, pattern) }) && t.recognizes(content) {
			return t
		}
	}
	return nil
}

func (t *Tool) recognizes(content func() []byte) bool {
	if t.Word != "" && !bytes.Contains(content(), []byte(t.Word)) {
		return false
	}
	return (t.Contains == nil || t.Contains.Match(content())) && (t.Lacks == nil || !t.Lacks.Match(content()))
}

// Namespaces returns those that a file of the tool deploys to; nil if it can be any.
func (t *Tool) Namespaces(content []byte) []string {
	if t == nil || t.Namespace == nil || t.Elsewhere == nil || t.Elsewhere.Match(content) {
		return nil
	}
	return append([]string{"default"}, groups(t.Namespace, content)...)
}

// Charts returns the addresses of the charts that a file of the tool installs; nil if it can deploy anything else.
func (t *Tool) Charts(content []byte) []string {
	if t.Chart == nil {
		return nil
	}
	return groups(t.Chart, content)
}

func groups(pattern *regexp.Regexp, content []byte) (all []string) {
	for _, match := range pattern.FindAllSubmatch(content, -1) {
		all = append(all, string(match[1]))
	}
	return all
}

func endsWith(name, pattern string) bool {
	segments := strings.Split(name, "/")
	end := segments[max(0, len(segments)-1-strings.Count(pattern, "/")):]
	matches, _ := path.Match(pattern, strings.Join(end, "/"))
	return matches
}
