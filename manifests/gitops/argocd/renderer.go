package argocd

import (
	"context"
	"errors"
	"io/fs"

	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/render/jsonnet"
)

// ErrUnavailable means that a source is not available by design: the repository is not configured,
// or the kind of source is not supported. A Renderer wraps it. The definition is then left out with
// the reason. All other errors end the rendering.
var ErrUnavailable = errors.New("not available")

// Renderer turns sources into objects. It limits what it reads and renders. The Origin of each
// object names the file that it came from. Lists are expanded. Objects of unknown scope keep the namespace from the files.
type Renderer interface {
	// Tree opens a repository at the revision that a definition names. For branches of the rebuilt
	// repository it returns the pinned commit.
	Tree(ctx context.Context, r TreeRequest) (Tree, error)
	// Files renders plain manifests and Jsonnet.
	Files(ctx context.Context, r FilesRequest) (*render.Result, error)
	// Kustomize builds a directory.
	Kustomize(ctx context.Context, r KustomizeRequest) (*render.Result, error)
	// Helm renders the templates of a chart. Hooks and tests keep their annotations.
	Helm(ctx context.Context, r HelmRequest) (*render.Result, error)
}

// TreeRequest is a request for a repository.
type TreeRequest struct {
	RepoURL, Revision string
	// TagPrefix comes before the version in the tags, if Revision is a version or a range.
	TagPrefix string
	// Hydrated is true if a hydrator writes the branch. Then the Renderer must read this branch and
	// not the pinned commit.
	Hydrated bool
	// Dir is the directory of the source; "" if only files of the repository are read.
	Dir string
}

// Tree is a repository at one commit.
type Tree struct {
	FS     fs.FS
	URL    string
	Commit string
	// UsesCommit is called when the hash of the commit becomes an input of the rendering. It may be nil.
	UsesCommit func()
}

// FilesRequest is a request to render manifests, one file at a time.
type FilesRequest struct {
	Tree  Tree
	Files []string
	// Programs are the files among them that are evaluated, with the options in Jsonnet.
	Programs []string
	Jsonnet  jsonnet.Options
}

// KustomizeRequest is a request for a kustomize build.
type KustomizeRequest struct {
	Tree Tree
	Path string
	// Overlay replaces files of the tree. It contains the kustomization with the changes from the
	// definition.
	Overlay map[string][]byte
	// EnableHelm allows charts.
	EnableHelm  bool
	KubeVersion string
	APIVersions []string
}

// HelmRequest is a request for a chart from a tree or from a chart repository.
type HelmRequest struct {
	// Tree and Path locate a chart in a Git repository.
	Tree Tree
	Path string
	// RepoURL, Chart and Version locate a chart in a chart repository; otherwise Chart is "". A
	// RepoURL without a scheme is an OCI registry.
	RepoURL, Chart, Version string

	// Namespace is the namespace that templates see. Into is the namespace for objects that set
	// none.
	Release, Namespace, Into string
	// Values are sorted by precedence. The last one wins.
	Values []HelmValues
	// Parameters override Values. The last one wins.
	Parameters           []HelmParameter
	SkipCRDs, SkipTests  bool
	SkipSchemaValidation bool
	// PassCredentials sends the credentials also to other hosts that the index of a chart
	// repository names.
	PassCredentials bool
	// KubeVersion and APIVersions come from the definition. If empty, those of the cluster apply.
	KubeVersion string
	APIVersions []string
}

// HelmValues are values, or the name of a values file in the chart.
type HelmValues struct {
	// From describes the source of the values for messages.
	From string
	Data []byte
	// Repository contains the file. Matched is true if a glob found the file.
	Repository string
	Matched    bool
	// ChartFile is a file or a glob in a chart from a chart repository.
	ChartFile string
	// Optional is true if the file may be missing.
	Optional bool
}

// HelmParameter is one --set argument.
type HelmParameter struct {
	Name, Value string
	// String always treats the value as text.
	String bool
	// Literal uses the value as the content of a file, without parsing it.
	Literal bool
	// ChartFile is the file with the value, in a chart from a chart repository.
	ChartFile string
}
