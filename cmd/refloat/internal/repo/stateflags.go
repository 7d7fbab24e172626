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
	utilversion "k8s.io/apimachinery/pkg/util/version"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/internal/yamldoc"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/redact"
	"github.com/refloat-dev/refloat/manifests/render/helm"
	"github.com/refloat-dev/refloat/manifests/source"
	"github.com/refloat-dev/refloat/manifests/source/git"
	"github.com/refloat-dev/refloat/recovery/engine"
)

// stateFlags add to the settings of a plan, or replace them when a repository is read without one.
type stateFlags struct {
	bootstrapFiles []string
	mirrors        []string
	offline        bool
	version        string
	kinds          []string
	namespace      string
	clusters       []string
	remoteBases    bool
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

// minorVersion matches a version without its patch number.
var minorVersion = regexp.MustCompile(`^v?\d+\.\d+$`)

// specFor returns the plan that --git and --path stand for.
func specFor(address string, paths []string) v1beta1.RecoveryPlanSpec {
	spec := v1beta1.RecoveryPlanSpec{Source: v1beta1.GitSource{URL: address}}
	for _, p := range paths {
		spec.State = append(spec.State, v1beta1.StatePath{Path: p})
	}
	return spec
}

// request returns what a run would render for a plan with the settings of the flags.
func (o *stateFlags) request(plan v1beta1.RecoveryPlanSpec) (request engine.RenderRequest, err error) {
	spec := plan.DeepCopy()
	for i, s := range spec.State {
		spec.State[i].Namespace = cmp.Or(s.Namespace, o.namespace)
	}
	for _, text := range slices.Backward(o.kinds) {
		kind, err := parseKind(text)
		if err != nil {
			return request, err
		}
		spec.KnownKinds = slices.Insert(spec.KnownKinds, 0, kind) // before those of the plan, because the last one counts
	}
	spec.ArgoCD = cmp.Or(spec.ArgoCD, &v1beta1.ArgoCDPolicy{})
	for _, text := range o.clusters {
		cluster, err := parseCluster(text)
		if err != nil {
			return request, err
		}
		spec.ArgoCD.Clusters = append(spec.ArgoCD.Clusters, cluster)
	}
	request = engine.RequestFor(*spec, "", "", "", engine.Access{})
	for _, text := range o.mirrors {
		mirror, err := parseMirror(text)
		if err != nil {
			return request, err
		}
		request.Mirrors = append(request.Mirrors, mirror)
	}
	for _, m := range spec.DependencyMirrors { // their Secrets stay in the cluster
		request.Mirrors = append(request.Mirrors, source.Mirror{From: m.From, To: m.To})
	}
	for _, file := range o.bootstrapFiles {
		secrets, err := readBootstrapSecrets(file)
		if err != nil {
			return request, cli.UsageError("--bootstrap-file %s: %w", file, err)
		}
		request.BootstrapSecrets = append(request.BootstrapSecrets, secrets...)
	}
	return request, nil
}

// options returns how the controller would render a plan with the settings of the flags, and with the caches of the user.
func (o *stateFlags) options(plan v1beta1.RecoveryPlanSpec) (gitops.Options, error) {
	if minorVersion.MatchString(o.version) {
		o.version = "v" + strings.TrimPrefix(o.version, "v") + ".0"
	}
	if _, err := utilversion.ParseSemantic(o.version); o.version != "" && err != nil {
		return gitops.Options{}, cli.UsageError("--kubernetes-version %q: write it as 1.36 or v1.36.3", o.version)
	}
	request, err := o.request(plan)
	settings := engine.Options{Offline: o.offline, AllowRemoteBases: o.remoteBases}
	out := settings.ExpandOptions(request, cmp.Or(o.version, helm.DefaultKubeVersion))
	if o.offline {
		out.Mode = gitops.Partial
	} else if dir, err := os.UserCacheDir(); err == nil { // CI jobs often have no HOME, and need no cache
		out.Sources.ChartCacheDir = filepath.Join(dir, "refloat", "charts")
		out.Sources.GitCacheDir = filepath.Join(dir, "refloat", "repositories")
		out.CacheOutput = true
	}
	return out, err
}

// expand renders the paths of a repository.
func expand(ctx context.Context, env cli.Env, snap *git.Snapshot, paths []string, options gitops.Options) (*gitops.Result, error) {
	options.Progress = showUnit(env)
	rendered, err := gitops.Expand(ctx, snap, paths, options)
	env.Progress("")
	return rendered, cli.BadInput(err)
}

// showUnit returns gitops.Options.Progress.
func showUnit(env cli.Env) func(unit string) {
	if !env.Smart() {
		return nil
	}
	return func(unit string) { env.Progress("Rendering " + redact.Printable(unit)) }
}

// parseKind reads GROUP/KIND or GROUP/KIND:cluster.
func parseKind(text string) (v1beta1.KnownKind, error) {
	name, clusterScoped := strings.CutSuffix(text, ":cluster")
	group, kind, ok := strings.Cut(name, "/")
	if !ok || group == "" || kind == "" || strings.ContainsAny(kind, "/:") {
		return v1beta1.KnownKind{}, cli.UsageError("--known-kind %q: write it as GROUP/KIND or GROUP/KIND:cluster", text)
	}
	return v1beta1.KnownKind{Group: group, Kind: kind, ClusterScoped: clusterScoped}, nil
}

// parseCluster reads NAME, https://SERVER or NAME=https://SERVER.
func parseCluster(text string) (v1beta1.ArgoCDCluster, error) {
	name, server, both := strings.Cut(text, "=")
	if !both && strings.Contains(text, "://") {
		name, server = "", text
	}
	badServer := server != "" && !strings.HasPrefix(server, "https://")
	if text == "" || both && (name == "" || server == "") || badServer || strings.ContainsAny(name, "/ ") {
		return v1beta1.ArgoCDCluster{}, cli.UsageError("--argocd-cluster %q: write it as NAME, as https://SERVER or as NAME=https://SERVER", text)
	}
	return v1beta1.ArgoCDCluster{Name: name, Server: server}, nil
}

// parseMirror reads FROM=TO.
func parseMirror(text string) (source.Mirror, error) {
	from, to, ok := strings.Cut(text, "=")
	mirror := source.Mirror{From: from, To: to}
	if !ok {
		return mirror, cli.UsageError("--mirror: write it as FROM=TO") // the text may have a password
	}
	if err := mirror.Check(); err != nil {
		return mirror, cli.UsageError("--mirror: %w", err)
	}
	return mirror, nil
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
