package fleet

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"k8s.io/apimachinery/pkg/types"

	words "github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/providers/local/controlplane"
	"github.com/refloat-dev/refloat/providers/local/process"
)

// authorityFile is next to the directory of a control plane and contains a digest of its CA. It
// distinguishes a control plane to adopt from the remains of an earlier cluster with the same name,
// because the CA Secret is created and deleted with the LocalControlPlane.
const authorityFile = "authority"

// servedFile means that the control plane next to it has been running before. From then on, its
// data must exist.
const servedFile = "served"

// maxNamePart is how much of the cluster's name a directory name contains. A hash makes the name
// unique.
const maxNamePart = 24

func (f *Fleet) directory(key types.NamespacedName) string {
	name := key.Name[:min(len(key.Name), maxNamePart)]
	return filepath.Join(f.options.StateDir, "clusters", name+"-"+words.Digest(key.String())[:10])
}

func (f *Fleet) planeDirectory(key types.NamespacedName) string {
	return filepath.Join(f.directory(key), "plane")
}

func (f *Fleet) makeDirectory(key types.NamespacedName) error {
	if err := os.MkdirAll(f.directory(key), 0o700); err != nil {
		return fmt.Errorf("create the directory of cluster %s: %w", key, err)
	}
	return nil
}

// claim records the CA of a cluster in its new directory. It returns an error if the directory has
// the data of another cluster.
func (f *Fleet) claim(key types.NamespacedName, authorities *controlplane.Authorities) error {
	if err := f.makeDirectory(key); err != nil {
		return err
	}
	want := words.Digest(authorities.CA.Cert)
	path := filepath.Join(f.directory(key), authorityFile)
	have, err := os.ReadFile(path)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return process.WriteFile(path, []byte(want+"\n"))
	case err != nil:
		return fmt.Errorf("read the owner of the data of cluster %s: %w", key, err)
	case strings.TrimSpace(string(have)) != want:
		return fmt.Errorf("%w: stop the processes of %s and remove this directory, or restore the Secret with the CA of its cluster",
			ErrForeignState, f.directory(key))
	}
	return nil
}

// checkData returns an error if the data of a control plane that was running before is gone.
func (f *Fleet) checkData(key types.NamespacedName) error {
	if !f.served(key) {
		return nil
	}
	has, err := f.options.Driver.HasData(f.planeDirectory(key))
	if err == nil && !has {
		return ErrDataLost
	}
	return err
}

func (f *Fleet) served(key types.NamespacedName) bool {
	_, err := os.Stat(filepath.Join(f.directory(key), servedFile))
	return err == nil
}

func (f *Fleet) rememberServed(key types.NamespacedName) error {
	return process.WriteFile(filepath.Join(f.directory(key), servedFile), nil)
}
