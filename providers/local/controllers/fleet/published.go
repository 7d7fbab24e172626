package fleet

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/providers/local/controlplane"
	"github.com/refloat-dev/refloat/providers/local/process"
)

// publishedFile is next to the directory of a control plane that clients reach through a proxy.
const publishedFile = "published.json"

// Published describes the proxy of a control plane.
type Published struct {
	Cluster types.NamespacedName `json:"cluster"`
	// Port is that of the proxy, and Plane the address behind it.
	Port  string                `json:"port"`
	Plane controlplane.Endpoint `json:"plane"`
	// Authorities are stored by the control plane.
	Authorities *controlplane.Authorities `json:"-"`
}

// Publish records the proxy of a control plane until Purge. Call it after Reserve.
func (f *Fleet) Publish(p Published) error {
	return process.WriteJSON(filepath.Join(f.directory(p.Cluster), publishedFile), p)
}

// Published returns the recorded proxies, also those of an earlier program. If some cannot be read,
// it returns the others and an error.
func (f *Fleet) Published() (all []Published, err error) {
	root := filepath.Join(f.options.StateDir, "clusters")
	entries, err := os.ReadDir(root)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	for _, entry := range entries {
		path := filepath.Join(root, entry.Name(), publishedFile)
		switch p, problem := f.readPublished(path); {
		case problem == nil:
			all = append(all, p)
		case !errors.Is(problem, fs.ErrNotExist): // no proxy, or the control plane never started
			err = errors.Join(err, fmt.Errorf("read %s: %w", path, problem))
		}
	}
	return all, err
}

func (f *Fleet) readPublished(path string) (p Published, err error) {
	if err := process.ReadJSON(path, &p); err != nil {
		return p, err
	}
	p.Authorities, err = controlplane.ReadAuthorities(f.planeDirectory(p.Cluster))
	return p, err
}
