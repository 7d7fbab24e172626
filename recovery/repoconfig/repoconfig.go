// Package repoconfig reads and writes .refloat.yaml, in which a repository names its clusters, what they have without
// Git, and the findings to ignore.
package repoconfig

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"

	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests/check/lint"
)

// File is the name of the file, at the top of the repository.
const File = ".refloat.yaml"

// These limit its size, and the time for matching findings.
const (
	maxBytes   = 1 << 20
	maxIgnores = 1000
	maxPattern = 1024
)

// Config is the content of the file. docs/reference/refloat.schema.json describes it.
type Config struct {
	// Clusters replace those that refloat try would detect.
	Clusters []Cluster `json:"clusters,omitempty"`
	// Assume applies only to refloat try. A plan must list the real things; refloat cluster import helps with that.
	Assume Assume `json:"assume,omitzero"`
	// Ignore applies to refloat try, to refloat lint and to plans.
	Ignore []lint.Ignore `json:"ignore,omitempty"`
}

// Cluster has the fields of a RecoveryPlan that say what a cluster gets from the repository.
type Cluster struct {
	Name   string                `json:"name"`
	State  []v1beta1.StatePath   `json:"state"`
	ArgoCD *v1beta1.ArgoCDPolicy `json:"argoCD,omitempty"`
}

// Assume is what a new cluster has without Git.
type Assume struct {
	// Secrets are written as NAMESPACE/NAME.
	Secrets          []string            `json:"secrets,omitempty"`
	Kinds            []v1beta1.KnownKind `json:"kinds,omitempty"`
	lint.Assumptions `json:",inline"`
}

// Read returns the configuration of a repository; an empty one if it has no file. Errors name the file and the field.
func Read(files fs.FS) (c Config, err error) {
	info, err := fs.Stat(files, File)
	if errors.Is(err, fs.ErrNotExist) {
		return c, nil
	} else if err == nil && info.Size() > maxBytes {
		return c, fmt.Errorf("%s has more than %d bytes", File, maxBytes)
	}
	text, err := fs.ReadFile(files, File)
	if err == nil {
		err = yaml.UnmarshalStrict(text, &c)
	}
	for cause := errors.Unwrap(err); cause != nil; cause = errors.Unwrap(cause) { // the others only say that YAML is read as JSON
		err = cause
	}
	if err == nil {
		err = c.validate()
	}
	if err != nil {
		return Config{}, fmt.Errorf("%s: %w. docs/start/try.md describes its fields", File, err)
	}
	return c, nil
}

var secretName = regexp.MustCompile(`^[^/]+/[^/]+$`)

func (c Config) validate() error {
	for i, cluster := range c.Clusters {
		lacksPath := func(s v1beta1.StatePath) bool { return s.Path == "" }
		if cluster.Name == "" || len(cluster.State) == 0 || slices.ContainsFunc(cluster.State, lacksPath) {
			return fmt.Errorf("clusters[%d] needs a name, and a path in each entry of state", i)
		}
	}
	for i, s := range c.Assume.Secrets {
		if !secretName.MatchString(s) {
			return fmt.Errorf("assume.secrets[%d] must be written as NAMESPACE/NAME", i)
		}
	}
	if len(c.Ignore) > maxIgnores {
		return fmt.Errorf("ignore has more than %d entries", maxIgnores)
	}
	for i, ignore := range c.Ignore {
		if err := validIgnore(ignore); err != nil {
			return fmt.Errorf("ignore[%d]%w", i, err)
		}
	}
	return nil
}

// validIgnore refuses entries that would hide errors wholesale, because runs that delete a cluster apply them too.
func validIgnore(ignore lint.Ignore) error {
	_, err := path.Match(ignore.File, "")
	switch {
	case !lint.Known(ignore.Rule):
		return fmt.Errorf(".rule is %q, which refloat lint --rules does not list", ignore.Rule)
	case ignore.Rule == "invalid-manifest":
		return errors.New(".rule is invalid-manifest, which cannot be ignored, because no cluster accepts such a file")
	case err != nil || len(ignore.File) > maxPattern:
		return errors.New(".file is not a valid pattern")
	case lint.SeverityOf(ignore.Rule) == lint.Error && strings.Trim(ignore.File, "*./")+ignore.Object == "":
		return errors.New(" needs a file or an object, because its rule is an error")
	}
	return nil
}

// Cluster returns the cluster with a name, or nil.
func (c Config) Cluster(name string) *Cluster {
	if i := slices.IndexFunc(c.Clusters, func(cluster Cluster) bool { return cluster.Name == name }); i >= 0 {
		return &c.Clusters[i]
	}
	return nil
}

// header lets editors check the file.
const header = "# yaml-language-server: $schema=" +
	"https://raw.githubusercontent.com/refloat-dev/refloat/main/docs/reference/refloat.schema.json\n"

// Text returns the content of the file.
func (c Config) Text() ([]byte, error) {
	text, err := yaml.Marshal(c)
	return append([]byte(header), text...), err
}
