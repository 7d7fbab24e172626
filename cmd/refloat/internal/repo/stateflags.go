package repo

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/pflag"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	utilversion "k8s.io/apimachinery/pkg/util/version"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/internal/yamldoc"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/gitops/argocd"
	"github.com/refloat-dev/refloat/manifests/kinds/openshift"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/render/helm"
	"github.com/refloat-dev/refloat/manifests/source"
	"github.com/refloat-dev/refloat/manifests/source/git"
	"github.com/refloat-dev/refloat/recovery/engine"
)

// stateFlags replace the settings of a plan when a repository is read without one.
type stateFlags struct {
	bootstrapFiles []string
	mirrors        []string
	offline        bool
	version        string
	kinds          []string
	namespace      string
	clusters       []string
	// planned is what a run takes from the plan; empty without one.
	planned engine.RenderRequest
	// own are the options of the repository, for definitions that use another revision of it.
	own git.Options
}

// addOutsideGit adds the flags for what a new cluster has without Git.
func (o *stateFlags) addOutsideGit(flags *pflag.FlagSet) {
	flags.StringArrayVar(&o.bootstrapFiles, "bootstrap-file", nil,
		"file with Secrets and ConfigMaps created outside Git, for values and keys (repeatable)")
	flags.StringArrayVar(&o.kinds, "known-kind", nil,
		"custom resource installed by something else: GROUP/KIND, or GROUP/KIND:cluster if cluster-scoped (repeatable)")
}

func (o *stateFlags) addFlags(flags *pflag.FlagSet) {
	o.addOutsideGit(flags)
	flags.StringArrayVar(&o.mirrors, "mirror", nil,
		"mirror for charts, artifacts and repositories: oci://quay.io=oci://mirror.example.com/quay (repeatable)")
	flags.StringVar(&o.namespace, "default-namespace", "", "namespace for objects that do not set one")
	flags.StringArrayVar(&o.clusters, "argocd-cluster", nil,
		"name or URL of the cluster in Argo CD: NAME, https://SERVER or NAME=https://SERVER "+
			"(repeatable; default: the cluster that Argo CD runs on)")
}

// addOffline adds the flag for commands whose answer can say that it is incomplete.
func (o *stateFlags) addOffline(flags *pflag.FlagSet) {
	flags.BoolVar(&o.offline, "offline", false, "do not use the network; skip charts and sources that need it")
}

// forPaths sets the default namespace and the values files of each path.
func (o *stateFlags) forPaths(options *gitops.Options, paths []string) {
	options.PathNamespaces, options.PathValues = map[string]string{}, map[string][]string{}
	for _, p := range paths {
		options.PathNamespaces[p] = cmp.Or(o.planned.PathNamespaces[p], o.namespace)
		options.PathValues[p] = o.planned.PathValues[p]
	}
}

// expand renders the paths of a repository.
func (o *stateFlags) expand(ctx context.Context, snap *git.Snapshot, paths []string, options gitops.Options) (*gitops.Result, error) {
	o.forPaths(&options, paths)
	rendered, err := gitops.Expand(ctx, snap, paths, options)
	if err != nil {
		return nil, cli.BadInput(withFlag(err))
	}
	return rendered, nil
}

// minorVersion matches a version without its patch number.
var minorVersion = regexp.MustCompile(`^v?\d+\.\d+$`)

// options returns the options for the expansion, from the flags and from the plan.
func (o *stateFlags) options() (gitops.Options, error) {
	if minorVersion.MatchString(o.version) {
		o.version = "v" + strings.TrimPrefix(o.version, "v") + ".0"
	}
	out := gitops.Options{Options: render.Options{Offline: o.offline}, KubeVersion: cmp.Or(o.version, helm.DefaultKubeVersion)}
	if o.offline {
		out.Mode = gitops.Partial
	}
	if _, err := utilversion.ParseSemantic(o.version); o.version != "" && err != nil {
		return out, cli.UsageError("--kubernetes-version %q: write it as 1.36 or v1.36.3", o.version)
	}
	known := map[schema.GroupKind]bool{}
	for _, text := range o.kinds {
		gk, namespaced, err := parseKind(text)
		if err != nil {
			return out, err
		}
		known[gk] = namespaced
	}
	maps.Copy(known, o.planned.KnownKinds)
	out.KnownKinds = openshift.Complete(known)
	var err error
	if out.ArgoCD, err = o.argoOptions(); err != nil {
		return out, err
	}
	for _, text := range o.mirrors {
		from, to, ok := strings.Cut(text, "=")
		mirror := source.Mirror{From: from, To: to}
		if !ok {
			return out, cli.UsageError("--mirror: write it as FROM=TO") // the text may have a password
		}
		if err := mirror.Check(); err != nil {
			return out, cli.UsageError("--mirror: %w", err)
		}
		out.Sources.Mirrors = append(out.Sources.Mirrors, mirror)
	}
	for _, file := range o.bootstrapFiles {
		secrets, err := readBootstrapSecrets(file)
		if err != nil {
			return out, cli.UsageError("--bootstrap-file %s: %w", file, err)
		}
		out.BootstrapSecrets = append(out.BootstrapSecrets, secrets...)
	}
	if o.offline {
		return out, nil
	}
	out.Sources.Own, out.CacheOutput = o.own, true
	if dir, err := os.UserCacheDir(); err == nil { // CI jobs often have no HOME, and need no cache
		out.Sources.ChartCacheDir, out.Sources.GitCacheDir = filepath.Join(dir, "refloat", "charts"), filepath.Join(dir, "refloat", "repositories")
	}
	return out, nil
}

// withFlag adds the matching flag to an error that suggests a field of the plan. If there are
// several errors, one per line, it changes the first one with the suggestion.
func withFlag(err error) error {
	lines := strings.Split(err.Error(), "\n")
	for i, line := range lines {
		if strings.Contains(line, "to spec.bootstrapSecrets") {
			lines[i] += " (here by --bootstrap-file)"
			return &cli.RewordedError{Err: err, Text: strings.Join(lines, "\n")}
		}
	}
	return err
}

// argoOptions returns the settings for Argo CD from the plan and the flags.
func (o *stateFlags) argoOptions() (gitops.ArgoOptions, error) {
	out := o.planned.ArgoCD
	out.Clusters = slices.Clone(out.Clusters)
	for _, text := range o.clusters {
		name, server, both := strings.Cut(text, "=")
		if !both && strings.Contains(text, "://") {
			name, server = "", text
		}
		badServer := server != "" && !strings.HasPrefix(server, "https://")
		if text == "" || both && (name == "" || server == "") || badServer || strings.ContainsAny(name, "/ ") {
			return out, cli.UsageError("--argocd-cluster %q: write it as NAME, as https://SERVER or as NAME=https://SERVER", text)
		}
		out.Clusters = append(out.Clusters, argocd.ClusterName{Name: name, Server: server})
	}
	return out, nil
}

// parseKind reads GROUP/KIND or GROUP/KIND:cluster.
func parseKind(text string) (gk schema.GroupKind, namespaced bool, err error) {
	name, clusterScoped := strings.CutSuffix(text, ":cluster")
	group, kind, ok := strings.Cut(name, "/")
	if !ok || group == "" || kind == "" || strings.ContainsAny(kind, "/:") {
		return gk, false, cli.UsageError("--known-kind %q: write it as GROUP/KIND or GROUP/KIND:cluster", text)
	}
	return schema.GroupKind{Group: group, Kind: kind}, !clusterScoped, nil
}

// readBootstrapSecrets reads a file of Secrets and ConfigMaps. Errors quote nothing from it,
// because that could be a secret.
func readBootstrapSecrets(file string) ([]gitops.BootstrapSecret, error) {
	text, err := cli.ReadSmall(file)
	if err != nil {
		return nil, err
	}
	var secrets []gitops.BootstrapSecret
	var invalid error
	n, err := yamldoc.Each(text, func(document []byte) error {
		var secret gitops.BootstrapSecret
		secret, invalid = parseBootstrapSecret(document)
		secrets = append(secrets, secret)
		return invalid
	})
	if err != nil {
		return nil, fmt.Errorf("document %d %w", n, cmp.Or(invalid, errors.New("is not valid")))
	}
	return secrets, nil
}

func parseBootstrapSecret(document []byte) (gitops.BootstrapSecret, error) {
	var what metav1.PartialObjectMetadata
	if yaml.Unmarshal(document, &what) != nil || what.APIVersion != "v1" || what.Kind != "Secret" && what.Kind != "ConfigMap" {
		return gitops.BootstrapSecret{}, errors.New("is neither a Secret nor a ConfigMap")
	}
	out := gitops.BootstrapSecret{
		Kind:        what.Kind,
		Namespace:   what.Namespace,
		Name:        what.Name,
		Labels:      what.Labels,
		Annotations: what.Annotations,
		Data:        map[string][]byte{},
	}
	if what.Name == "" || what.Namespace == "" {
		return out, errors.New("has no name or no namespace")
	}
	if what.Kind == "Secret" {
		var secret corev1.Secret
		if yaml.Unmarshal(document, &secret) != nil {
			return out, errors.New("is not a valid Secret. Is its data base64?")
		}
		maps.Copy(out.Data, secret.Data)
		for key, value := range secret.StringData {
			out.Data[key] = []byte(value)
		}
		return out, nil
	}
	var plain corev1.ConfigMap
	if yaml.Unmarshal(document, &plain) != nil {
		return out, errors.New("is not a valid ConfigMap")
	}
	for key, value := range plain.Data {
		out.Data[key] = []byte(value)
	}
	maps.Copy(out.Data, plain.BinaryData)
	return out, nil
}
