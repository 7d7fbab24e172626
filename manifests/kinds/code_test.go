package kinds

import (
	"go/scanner"
	"go/token"
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// subjects are the domains of what Refloat is about: Kubernetes with Cluster API, Flux, Argo CD and itself.
var subjects = []string{"k8s.io", "x-k8s.io", "fluxcd.io", "fluxcd.controlplane.io", "argoproj.io", "refloat.dev"}

// algorithms has the files that may name the API groups of a domain. docs/decisions/kinds.md has the reasons.
var algorithms = map[string][]string{
	"azure.com":                  {"providers/capi/template/rename.go"},
	"bitnami.com":                {"manifests/check/sealedsecrets/*", "manifests/check/lint/sealed.go", "manifests/drill/credentials.go"},
	"eks.amazonaws.com":          {"manifests/drill/credentials.go"},
	"external-secrets.io":        {"manifests/drill/credentials.go"},
	"karpenter.sh":               {"manifests/drill/needs.go"},
	"open-cluster-management.io": {"recovery/hub/*", "manifests/verify/klusterlet.go"},
	"openshift.io":               ofOpenShift,
	"operatorframework.io":       ofOpenShift,
	"operators.coreos.com":       ofOpenShift,
	"velero.io":                  {"manifests/apply/restore.go"},
	"volsync.backube":            {"manifests/drill/needs.go"},
}

var ofOpenShift = []string{"manifests/kinds/openshift/*", "manifests/*/openshift.go"}

func within(name, domain string) bool { return name == domain || strings.HasSuffix(name, "."+domain) }

// If a fact is in Go code, neither a contributor nor a user finds it in the file of its product.
func TestCodeNamesNoProduct(t *testing.T) {
	groups, used := groupsOfProducts(), map[string]bool{}
	for file, names := range domainsInCode(t) {
		for _, name := range names {
			if !slices.ContainsFunc(groups, func(group string) bool { return within(name, group) }) {
				continue
			}
			allowed := false
			for domain, patterns := range algorithms {
				for _, pattern := range patterns {
					if within(name, domain) && glob(pattern, file) {
						allowed, used[domain+" in "+pattern] = true, true
					}
				}
			}
			if !allowed {
				t.Errorf("%s names %s; move the fact to the file of the product in manifests/kinds/products", file, name)
			}
		}
	}
	for domain, patterns := range algorithms {
		for _, pattern := range patterns {
			if !used[domain+" in "+pattern] {
				t.Errorf("%s does not name %s; remove the exception", pattern, domain)
			}
		}
	}
}

// groupsOfProducts returns the API groups in the built-in files, without leading wildcards.
func groupsOfProducts() (groups []string) {
	var patterns []string
	for _, e := range builtIn().entries {
		patterns = append(patterns, e.Match...)
	}
	for _, c := range builtIn().controllers {
		patterns = append(patterns, c.Handles...)
	}
	for _, pattern := range patterns {
		_, group, _ := strings.Cut(pattern, ".")
		group = strings.TrimLeft(group, "*.")
		if strings.Contains(group, ".") && !slices.ContainsFunc(subjects, func(domain string) bool { return within(group, domain) }) {
			groups = append(groups, group)
		}
	}
	return groups
}

// domainsInCode returns the names with dots in the string literals of each Go file that is not for tests.
func domainsInCode(t *testing.T) map[string][]string {
	t.Helper()
	dotted, root, found := regexp.MustCompile(`[\w-]+(\.[\w-]+)+`), os.DirFS("../.."), map[string][]string{}
	err := fs.WalkDir(root, ".", func(file string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.IsDir() && file != "." && (d.Name()[0] == '.' || slices.Contains([]string{"bin", "e2e", "out", "testdata"}, d.Name())):
			return fs.SkipDir
		case path.Ext(file) != ".go" || strings.HasSuffix(file, "_test.go"):
			return nil
		}
		content, err := fs.ReadFile(root, file)
		var s scanner.Scanner
		s.Init(token.NewFileSet().AddFile(file, -1, len(content)), content, nil, 0)
		for _, kind, literal := s.Scan(); kind != token.EOF; _, kind, literal = s.Scan() {
			if kind == token.STRING {
				found[file] = append(found[file], dotted.FindAllString(literal, -1)...)
			}
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return found
}
