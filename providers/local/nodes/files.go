package nodes

import (
	"bytes"
	"crypto/sha256"
	_ "embed"
	"fmt"
	"os"
	"path"
	"text/template"
	"time"

	"github.com/google/go-containerregistry/pkg/name"
	"github.com/google/go-containerregistry/pkg/v1/tarball"
	"github.com/rogpeppe/go-internal/txtar"

	"github.com/refloat-dev/refloat/internal/imagemirror"
	"github.com/refloat-dev/refloat/providers/local/controlplane"
	"github.com/refloat-dev/refloat/providers/local/registry"
)

// Paths in a node, without the leading slash. They are not the usual ones, so that a DaemonSet that
// installs another network plugin has no effect.
const (
	configDir  = "etc/refloat"
	binDir     = "opt/refloat"
	pauseFile  = configDir + "/pause.tar"
	pauseImage = "refloat.invalid/pause:1"
)

//go:embed files.txtar
var fileTemplates string

// facts are the inputs of files.txtar.
type facts struct {
	Settings
	Name    string
	Slot    slot
	Overlay bool
}

// nodeFiles returns the configuration and the credentials of a node, by path.
func nodeFiles(f facts, identity controlplane.Identity) (map[string][]byte, error) {
	var text bytes.Buffer
	t, err := template.New("files").Option("missingkey=error").Parse(fileTemplates)
	if err == nil {
		err = t.Execute(&text, map[string]any{
			"Name": f.Name, "IP": f.Slot.nodeIP(), "PodCIDR": f.Slot.podCIDR(), "Overlay": f.Overlay, "Egress": f.Egress,
			"DNS": dnsIP, "UpstreamDNS": slirpDNS, "Pause": pauseImage, "ID": fmt.Sprintf("%.16x", sha256.Sum256([]byte(f.Name))),
		})
	}
	if err != nil {
		return nil, err
	}
	files, err := identity.NodeCredentials(f.Name, f.Slot.nodeIP(), time.Now())
	if err != nil {
		return nil, err
	}
	all := map[string][]byte{}
	for name, content := range files {
		all[path.Join(configDir, name)] = content
	}
	for _, file := range txtar.Parse(text.Bytes()).Files {
		all[file.Name] = file.Data
	}
	for _, m := range f.Mirrors {
		dir, content := hostsFile(m)
		all[path.Join(configDir, "registries", dir, "hosts.toml")] = []byte(content)
	}
	return all, nil
}

// hostsFile returns the directory and the content of containerd's file for the mirror.
func hostsFile(m imagemirror.Mirror) (dir, content string) {
	if dir = m.From; dir == imagemirror.AnyRegistry {
		dir = "_default"
	}
	u := urlOf(m)
	u.Path = path.Join("/v2", u.Path)
	// containerd 1.6 ignores a file without the table host.
	return dir, fmt.Sprintf("server = %q\noverride_path = true\n[host]\n", u)
}

// writePauseImage writes the image of the first container of each pod, so that no registry is needed
// for it.
func writePauseImage(root *os.Root, program string) error {
	image, err := registry.Load(program)
	if err != nil {
		return err
	}
	var out bytes.Buffer
	if err := tarball.Write(name.MustParseReference(pauseImage), image, &out); err != nil {
		return err
	}
	return root.WriteFile(pauseFile, out.Bytes(), 0o600)
}
