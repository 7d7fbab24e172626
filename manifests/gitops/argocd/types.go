package argocd

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/util/intstr"
	kjson "sigs.k8s.io/json"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/render/jsonnet"
)

// application contains the fields of an Application that affect a rebuild.
type application struct {
	Metadata struct {
		Name        string            `json:"name"`
		Namespace   string            `json:"namespace"`
		Annotations map[string]string `json:"annotations"`
	} `json:"metadata"`
	Spec applicationSpec `json:"spec"`
}

type applicationSpec struct {
	Project           string         `json:"project"`
	Source            *source        `json:"source"`
	Sources           []source       `json:"sources"`
	SourceHydrator    *hydrator      `json:"sourceHydrator"`
	Destination       destination    `json:"destination"`
	SyncPolicy        syncPolicy     `json:"syncPolicy"`
	IgnoreDifferences []differenceOf `json:"ignoreDifferences"`
}

type destination struct {
	Server    string `json:"server"`
	Name      string `json:"name"`
	Namespace string `json:"namespace"`
}

// hydrator renders one branch into another. Argo CD applies the rendered branch.
type hydrator struct {
	DrySource struct {
		RepoURL string `json:"repoURL"`
	} `json:"drySource"`
	SyncSource struct {
		RepoURL      string `json:"repoURL"`
		TargetBranch string `json:"targetBranch"`
		Path         string `json:"path"`
	} `json:"syncSource"`
}

type syncPolicy struct {
	Automated *struct {
		Enabled  *bool `json:"enabled"`
		SelfHeal bool  `json:"selfHeal"`
	} `json:"automated"`
	SyncOptions              []string `json:"syncOptions"`
	ManagedNamespaceMetadata *struct {
		Labels      map[string]string `json:"labels"`
		Annotations map[string]string `json:"annotations"`
	} `json:"managedNamespaceMetadata"`
}

// automatic reports whether Argo CD syncs the Application automatically.
func (p syncPolicy) automatic() bool {
	return p.Automated != nil && (p.Automated.Enabled == nil || *p.Automated.Enabled)
}

// source is one source of an Application.
type source struct {
	RepoURL        string            `json:"repoURL"`
	Path           string            `json:"path,omitempty"`
	TargetRevision string            `json:"targetRevision,omitempty"`
	TagPrefix      string            `json:"tagPrefix,omitempty"`
	Chart          string            `json:"chart,omitempty"`
	Name           string            `json:"name,omitempty"`
	Ref            string            `json:"ref,omitempty"`
	Helm           *helmOptions      `json:"helm,omitempty"`
	Kustomize      *kustomizeOptions `json:"kustomize,omitempty"`
	Directory      *directoryOptions `json:"directory,omitempty"`
	Plugin         *pluginOptions    `json:"plugin,omitempty"`
	// hydrated is true for the branch that a hydrator writes.
	hydrated bool
}

type pluginOptions struct {
	Name string `json:"name,omitempty"`
}

type directoryOptions struct {
	Recurse                bool           `json:"recurse,omitempty"`
	Include                string         `json:"include,omitempty"`
	Exclude                string         `json:"exclude,omitempty"`
	DisableExtensionFilter bool           `json:"disableExtensionFilter,omitempty"`
	Jsonnet                jsonnetOptions `json:"jsonnet"`
}

type jsonnetOptions struct {
	ExtVars []jsonnet.Variable `json:"extVars,omitempty"`
	TLAs    []jsonnet.Variable `json:"tlas,omitempty"`
	Libs    []string           `json:"libs,omitempty"`
}

type helmOptions struct {
	Version                 string          `json:"version,omitempty"`
	ReleaseName             string          `json:"releaseName,omitempty"`
	Namespace               string          `json:"namespace,omitempty"`
	ValueFiles              []string        `json:"valueFiles,omitempty"`
	IgnoreMissingValueFiles bool            `json:"ignoreMissingValueFiles,omitempty"`
	Values                  string          `json:"values,omitempty"`
	ValuesObject            json.RawMessage `json:"valuesObject,omitempty"`
	Parameters              []helmParameter `json:"parameters,omitempty"`
	FileParameters          []struct {
		Name string `json:"name"`
		Path string `json:"path"`
	} `json:"fileParameters,omitempty"`
	PassCredentials      bool     `json:"passCredentials,omitempty"`
	SkipCrds             bool     `json:"skipCrds,omitempty"`
	SkipTests            bool     `json:"skipTests,omitempty"`
	SkipSchemaValidation bool     `json:"skipSchemaValidation,omitempty"`
	KubeVersion          string   `json:"kubeVersion,omitempty"`
	APIVersions          []string `json:"apiVersions,omitempty"`
}

type helmParameter struct {
	Name        string `json:"name"`
	Value       string `json:"value"`
	ForceString bool   `json:"forceString,omitempty"`
}

type kustomizeOptions struct {
	NamePrefix string   `json:"namePrefix,omitempty"`
	NameSuffix string   `json:"nameSuffix,omitempty"`
	Namespace  string   `json:"namespace,omitempty"`
	Images     []string `json:"images,omitempty"`
	Replicas   []struct {
		Name  string             `json:"name"`
		Count intstr.IntOrString `json:"count"`
	} `json:"replicas,omitempty"`
	CommonLabels              map[string]string `json:"commonLabels,omitempty"`
	ForceCommonLabels         bool              `json:"forceCommonLabels,omitempty"`
	LabelWithoutSelector      bool              `json:"labelWithoutSelector,omitempty"`
	LabelIncludeTemplates     bool              `json:"labelIncludeTemplates,omitempty"`
	CommonAnnotations         map[string]string `json:"commonAnnotations,omitempty"`
	ForceCommonAnnotations    bool              `json:"forceCommonAnnotations,omitempty"`
	CommonAnnotationsEnvsubst bool              `json:"commonAnnotationsEnvsubst,omitempty"`
	Patches                   []any             `json:"patches,omitempty"`
	Components                []string          `json:"components,omitempty"`
	IgnoreMissingComponents   bool              `json:"ignoreMissingComponents,omitempty"`
	Version                   string            `json:"version,omitempty"`
	KubeVersion               string            `json:"kubeVersion,omitempty"`
	APIVersions               []string          `json:"apiVersions,omitempty"`
}

// differenceOf is one entry of ignoreDifferences. Group and kind may be globs.
type differenceOf struct {
	Group     string `json:"group"`
	Kind      string `json:"kind"`
	Name      string `json:"name"`
	Namespace string `json:"namespace"`
	differences
}

type differences struct {
	JSONPointers          []string `json:"jsonPointers"`
	JQPathExpressions     []string `json:"jqPathExpressions"`
	ManagedFieldsManagers []string `json:"managedFieldsManagers"`
}

// decode decodes an object into a struct. Errors name the field but not its value, which may be
// secret.
func decode(o manifests.Object, into any) error {
	if err := nested.Decode(o.Object, into); err != nil {
		return fmt.Errorf("%s: %s", where(o), fieldOf(err))
	}
	return nil
}

// unknownFields returns the fields of an Application's sources that Refloat does not know. They may
// change what a later Argo CD renders.
//
// Foreign text: sigs.k8s.io/json has one type for unknown and duplicate fields.
func unknownFields(o manifests.Object) (fields []string) {
	spec := nested.Map(o.Object, "spec")
	text, _ := json.Marshal(map[string]any{"source": spec["source"], "sources": spec["sources"]}) // decode has reported its errors
	strict, _ := kjson.UnmarshalStrict(text, &applicationSpec{})
	for _, e := range strict {
		if name, ok := strings.CutPrefix(e.Error(), "unknown field "); ok && !strings.Contains(name, ".plugin.") {
			fields = append(fields, "spec."+strings.Trim(name, `"`))
		}
	}
	return fields
}

// fieldOf names the field that has the wrong type.
func fieldOf(err error) string {
	var t *json.UnmarshalTypeError
	if errors.As(err, &t) && t.Field != "" {
		return fmt.Sprintf("field %s must be of type %s", t.Field, t.Type)
	}
	return "cannot be read: a field has the wrong type"
}
