package helm

import (
	"bytes"
	"compress/gzip"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	helmchart "helm.sh/helm/v4/pkg/chart/v2"
	"helm.sh/helm/v4/pkg/release/common"
	helmrelease "helm.sh/helm/v4/pkg/release/v1"
	releaseutil "helm.sh/helm/v4/pkg/release/v1/util"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
)

// Installation is the content of a release.
type Installation struct {
	// Name and Namespace are those of the release.
	Name, Namespace string
	// Chart is Result.Chart.
	Chart  json.RawMessage
	Values map[string]any
	// Objects are those of the templates, with all hooks.
	Objects []manifests.Object
	// NoHooks is true if no hook runs.
	NoHooks bool
	// ServerSide is true if later upgrades use server-side apply.
	ServerSide bool
}

// Release is an Installation that takes little memory. It contains Secrets.
type Release struct {
	// Name is the name of the release, and Chart that of its chart.
	Name, Chart string
	packed      []byte
}

// chartSummary is what upgrades and rollbacks read of the chart of an earlier release. They need no templates.
type chartSummary struct {
	Metadata *helmchart.Metadata `json:"metadata"`
	Values   map[string]any      `json:"values"`
	Notes    string              `json:"notes,omitempty"`
}

// packedRelease has its objects as JSON, because only a run needs them as YAML, which takes long to write.
type packedRelease struct {
	Installation
	Files map[string][]json.RawMessage
}

// NewRelease packs an installation. Later changes to its objects have no effect on the result.
func NewRelease(in Installation) (*Release, error) {
	var chart chartSummary
	if err := json.Unmarshal(in.Chart, &chart); err != nil || chart.Metadata == nil {
		return nil, fmt.Errorf("release %s has no description of its chart; start another run", in.Name)
	}
	p := packedRelease{Installation: in, Files: map[string][]json.RawMessage{}}
	p.Objects = nil
	for _, o := range in.Objects {
		text, err := json.Marshal(o.Object)
		if err != nil {
			return nil, fmt.Errorf("encode %s of release %s: %w", o.ID(), in.Name, err)
		}
		p.Files[o.Origin.File] = append(p.Files[o.Origin.File], text)
	}
	packed, err := compress(p, gzip.BestSpeed)
	if err != nil {
		return nil, fmt.Errorf("encode release %s: %w", in.Name, err)
	}
	return &Release{Name: in.Name, Chart: chart.Metadata.Name, packed: packed}, nil
}

// Size returns the memory of the release in bytes; 0 for nil.
func (r *Release) Size() int {
	if r == nil {
		return 0
	}
	return len(r.packed)
}

// RecordSelector returns the label selector for the Secrets of all revisions of the release.
func (r *Release) RecordSelector() string { return "owner=helm,name=" + r.Name }

// Record returns the Secret that Helm leaves in a namespace after a successful installation. Its
// format is that of Helm's storage driver "secret".
func (r *Release) Record(namespace string, now time.Time) (*unstructured.Unstructured, error) {
	stored, err := r.deployed(now)
	if err != nil {
		return nil, fmt.Errorf("assemble release %s: %w", r.Name, err)
	}
	packed, err := compress(stored, gzip.BestCompression)
	if err != nil {
		return nil, fmt.Errorf("encode release %s: %w", r.Name, err)
	}
	text := base64.StdEncoding.AppendEncode(nil, packed) // Helm encodes it, and the API once more
	secret := &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "v1",
		"kind":       "Secret",
		"type":       "helm.sh/release.v1",
		"data":       map[string]any{"release": base64.StdEncoding.EncodeToString(text)},
	}}
	secret.SetNamespace(namespace)
	secret.SetName("sh.helm.release.v1." + r.Name + ".v1")
	secret.SetLabels(map[string]string{
		"owner": "helm", "name": r.Name, "version": "1", "status": common.StatusDeployed.String(), "modifiedAt": fmt.Sprint(now.Unix()),
	})
	return secret, nil
}

// deployed returns the first revision.
func (r *Release) deployed(now time.Time) (*helmrelease.Release, error) {
	var p packedRelease
	if err := decompress(r.packed, &p); err != nil {
		return nil, err
	}
	var chart chartSummary
	if err := json.Unmarshal(p.Chart, &chart); err != nil {
		return nil, err
	}
	hooks, manifest, err := manifestOf(p.Files)
	if err != nil {
		return nil, err
	}
	for _, hook := range hooks {
		if !p.NoHooks && slices.ContainsFunc(hook.Events, isInstall) {
			hook.LastRun = helmrelease.HookExecution{StartedAt: now, CompletedAt: now, Phase: helmrelease.HookPhaseSucceeded}
		}
	}
	method := helmrelease.ApplyMethodClientSideApply
	if p.ServerSide {
		method = helmrelease.ApplyMethodServerSideApply
	}
	return &helmrelease.Release{
		Name: p.Name, Namespace: p.Namespace, Version: 1, ApplyMethod: string(method),
		Chart: &helmchart.Chart{Metadata: chart.Metadata, Values: chart.Values}, Config: p.Values,
		Manifest: manifest, Hooks: hooks,
		Info: &helmrelease.Info{
			FirstDeployed: now, LastDeployed: now, Status: common.StatusDeployed, Description: "Install complete", Notes: chart.Notes,
		},
	}, nil
}

func isInstall(event helmrelease.HookEvent) bool {
	return event == helmrelease.HookPreInstall || event == helmrelease.HookPostInstall
}

// manifestOf separates the hooks from the other objects, and joins those in the order of an installation.
func manifestOf(files map[string][]json.RawMessage) ([]*helmrelease.Hook, string, error) {
	texts := map[string]string{}
	for name, objects := range files {
		var text strings.Builder
		for _, object := range objects {
			document, err := yaml.JSONToYAML(object)
			if err != nil {
				return nil, "", fmt.Errorf("an object of %s cannot be written as YAML", name)
			}
			fmt.Fprintf(&text, "---\n%s", document)
		}
		texts[name] = text.String()
	}
	hooks, others, err := releaseutil.SortManifests(texts, nil, releaseutil.InstallOrder)
	if err != nil {
		return nil, "", errors.New("Helm cannot read the metadata of one of its objects") // its error may quote a Secret
	}
	var manifest strings.Builder
	for _, m := range others {
		fmt.Fprintf(&manifest, "---\n# Source: %s\n%s\n", m.Name, m.Content)
	}
	return hooks, manifest.String(), nil
}

// ReadRecord returns the revision in a Secret of Helm. Its error has nothing of the content.
func ReadRecord(secret *unstructured.Unstructured) (*helmrelease.Release, error) {
	unreadable := fmt.Errorf("%s is not a record of a Helm release", manifests.IDOf(secret))
	text, err := base64.StdEncoding.DecodeString(nested.String(secret.Object, "data", "release"))
	if err != nil {
		return nil, unreadable
	}
	packed, err := base64.StdEncoding.AppendDecode(nil, text)
	if err != nil {
		return nil, unreadable
	}
	var stored helmrelease.Release
	if err := decompress(packed, &stored); err != nil {
		return nil, unreadable
	}
	if stored.Info == nil || stored.Chart == nil || stored.Chart.Metadata == nil {
		return nil, unreadable
	}
	return &stored, nil
}

func compress(value any, level int) ([]byte, error) {
	var packed bytes.Buffer
	w, err := gzip.NewWriterLevel(&packed, level)
	if err != nil {
		return nil, err
	}
	err = errors.Join(json.NewEncoder(w).Encode(value), w.Close())
	return slices.Clone(packed.Bytes()), err
}

// maxRecordBytes limits the unpacked size of a release.
const maxRecordBytes = 256 << 20

func decompress(packed []byte, into any) error {
	r, err := gzip.NewReader(bytes.NewReader(packed))
	if err != nil {
		return err
	}
	return json.NewDecoder(io.LimitReader(r, maxRecordBytes)).Decode(into)
}
