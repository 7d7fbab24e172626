package main

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"path"
	"regexp"
	"strconv"
	"strings"
)

// tree has the files of each module of a release.
type tree map[string]fs.FS

// feature is something that a release can remove. The fields are columns of the table.
type feature struct{ kind, scope, name string }

// release is what one version of Kubernetes has.
type release struct {
	version string
	spec    openAPI
	// has contains the file that defines each thing, as module/path.
	has map[feature]string
	// locked contains the value of each locked feature gate.
	locked map[string]string
	// mentioned contains every string next to the flags of a component. A flag that is defined in a
	// way that this program does not understand is still among them.
	mentioned map[feature]bool
}

// gateDirs define the feature gates. All components but kubeadm know the same ones.
var gateDirs = []string{
	"kubernetes/pkg/features", "apiserver/pkg/features", "apiextensions-apiserver/pkg/features", "controller-manager/pkg/features",
	"component-base/logs", "component-base/metrics/features", "component-base/zpages/features",
}

// flagDirs define the flags of each component.
var flagDirs = map[string][]string{
	"kubelet":                 {"kubernetes/cmd/kubelet/app/options", "kubernetes/pkg/kubelet/config", "kubernetes/pkg/kubelet/cadvisor"},
	"kube-scheduler":          {"kubernetes/cmd/kube-scheduler/app/options"},
	"kube-controller-manager": {"kubernetes/cmd/kube-controller-manager/app/options", "controller-manager/options", "cloud-provider/options"},
	"kube-apiserver": {"kubernetes/cmd/kube-apiserver/app/options", "kubernetes/pkg/kubeapiserver/options",
		"kubernetes/pkg/controlplane/apiserver/options", "apiserver/pkg/server/options"},
}

func read(version string, source tree) (release, error) {
	r := release{version: version, has: map[feature]string{}, locked: map[string]string{}, mentioned: map[feature]bool{}}
	errs := []error{
		r.readKinds(source),
		r.readGates(source, "", gateDirs),
		r.readGates(source, "kubeadm", []string{"kubernetes/cmd/kubeadm/app/features"}),
		source.walk([]string{"kubernetes/plugin/pkg/admission", "apiserver/pkg/admission/plugin"}, r.readPlugin),
	}
	for component, dirs := range flagDirs {
		errs = append(errs, source.walk(dirs, func(file string, n ast.Node) { r.readFlag(component, file, n) }))
	}
	return r, errors.Join(errs...)
}

// unused matches the files whose flags and gates no component has.
var unused = regexp.MustCompile(`_test\.go$|/example|/deprecated_insecure_serving\.go$`)

// walk visits all nodes of the Go files below the directories. Older releases lack some directories.
func (t tree) walk(dirs []string, visit func(file string, n ast.Node)) error {
	for _, dir := range dirs {
		module, root, _ := strings.Cut(dir, "/")
		err := fs.WalkDir(t[module], root, func(name string, _ fs.DirEntry, err error) error {
			if err != nil || path.Ext(name) != ".go" || unused.MatchString(name) {
				return err
			}
			text, err := fs.ReadFile(t[module], name)
			if err != nil {
				return err
			}
			file, err := parser.ParseFile(token.NewFileSet(), name, text, parser.SkipObjectResolution)
			if err != nil {
				return err
			}
			for n := range ast.Preorder(file) {
				visit(module+"/"+name, n)
			}
			return nil
		})
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	return nil
}

// readKinds adds the kinds that can be stored.
func (r *release) readKinds(source tree) error {
	const file = "api/openapi-spec/swagger.json"
	text, err := fs.ReadFile(source["kubernetes"], file)
	if err != nil {
		return err
	}
	if err := json.Unmarshal(text, &r.spec); err != nil {
		return fmt.Errorf("%s: %w", file, err)
	}
	for _, p := range r.spec.Paths {
		if of := p.Delete.Of; of.Kind != "" {
			r.has[feature{"api", path.Join(of.Group, of.Version), of.Kind}] = "kubernetes/" + file
		}
	}
	return nil
}

// readGates adds the keys of all maps of feature gates.
func (r release) readGates(source tree, scope string, dirs []string) error {
	constants, files, specs := map[string]string{}, map[string]string{}, map[string]ast.Expr{}
	err := source.walk(dirs, func(file string, n ast.Node) {
		if name, value := constant(n); value != "" {
			constants[name] = value
		}
		for _, entry := range gateEntries(n) {
			key := types.ExprString(entry.Key)
			key = key[strings.LastIndex(key, ".")+1:]
			if specs[key] == nil {
				files[key], specs[key] = file, entry.Value
			}
		}
	})
	for key, file := range files {
		name := cmp.Or(constants[key], key)
		r.has[feature{"gate", scope, name}] = file
		if value := lockedTo(specs[key]); value != "" && scope == "" {
			r.locked[name] = value
		}
	}
	return err
}

var gateMap = regexp.MustCompile(`^(map\[featuregate\.Feature\]featuregate\.(FeatureSpec|VersionedSpecs)|FeatureList)$`)

func gateEntries(n ast.Node) (entries []*ast.KeyValueExpr) {
	if m, ok := n.(*ast.CompositeLit); ok && m.Type != nil && gateMap.MatchString(types.ExprString(m.Type)) {
		for _, e := range m.Elts {
			if entry, ok := e.(*ast.KeyValueExpr); ok {
				entries = append(entries, entry)
			}
		}
	}
	return entries
}

// lockedTo returns the value of a locked gate, or "". Of a list of specs, the last one counts.
func lockedTo(spec ast.Expr) string {
	list, ok := spec.(*ast.CompositeLit)
	if !ok || len(list.Elts) == 0 {
		return ""
	}
	if last, ok := list.Elts[len(list.Elts)-1].(*ast.CompositeLit); ok {
		return lockedTo(last)
	}
	fields := map[string]string{}
	for _, e := range list.Elts {
		if field, ok := e.(*ast.KeyValueExpr); ok {
			fields[types.ExprString(field.Key)] = types.ExprString(field.Value)
		}
	}
	if fields["LockToDefault"] != "true" {
		return ""
	}
	return cmp.Or(fields["Default"], "false")
}

func (r release) readPlugin(file string, n ast.Node) {
	if name, value := constant(n); name == "PluginName" && value != "" {
		r.has[feature{"admission", "kube-apiserver", value}] = file
	}
}

var (
	definesFlag = regexp.MustCompile(`(VarP?|\.(Bool|String|Int|Duration)|[rR]egister(Deprecated)?)$`)
	flagName    = regexp.MustCompile(`^[a-z][a-z0-9-]+$`)
)

func (r release) readFlag(component, file string, n ast.Node) {
	flag := func(n ast.Node) feature { return feature{"flag", component, strings.ReplaceAll(literal(n), "_", "-")} }
	r.mentioned[flag(n)] = true
	call, ok := n.(*ast.CallExpr)
	if !ok || len(call.Args) < 3 || !definesFlag.MatchString(types.ExprString(call.Fun)) {
		return
	}
	for _, arg := range call.Args {
		if f := flag(arg); f.name != "" {
			if flagName.MatchString(f.name) {
				r.has[f] = file
			}
			return
		}
	}
}

// constant returns the name and value of a declared string.
func constant(n ast.Node) (name, value string) {
	if spec, ok := n.(*ast.ValueSpec); ok && len(spec.Names) == 1 && len(spec.Values) == 1 {
		return spec.Names[0].Name, literal(spec.Values[0])
	}
	return "", ""
}

// literal returns the value of a string literal, or "".
func literal(n ast.Node) string {
	if lit, ok := n.(*ast.BasicLit); ok && lit.Kind == token.STRING {
		if value, err := strconv.Unquote(lit.Value); err == nil {
			return value
		}
	}
	return ""
}
