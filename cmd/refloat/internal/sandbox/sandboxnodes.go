package sandbox

import (
	"errors"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/internal/imagemirror"
	"github.com/refloat-dev/refloat/providers/local/controlplane"
	"github.com/refloat-dev/refloat/providers/local/nodes"
	"github.com/refloat-dev/refloat/providers/local/registry"
)

// NodeFlags are the flags for nodes that run containers.
type NodeFlags struct {
	containers, Egress bool
	Mirrors            []imagemirror.Mirror
	ports              []uint16
}

func (f *NodeFlags) addRuntimeFlag(flags *pflag.FlagSet) {
	flags.Func("nodes", "`runtime` of the nodes: simulated, or containers, which needs root and containerd", func(value string) error {
		if f.containers = value == "containers"; !f.containers && value != "simulated" {
			return errors.New("use simulated or containers")
		}
		return nil
	})
}

// AddFlags adds --nodes, --image-mirror and --egress.
func (f *NodeFlags) AddFlags(flags *pflag.FlagSet) {
	f.addRuntimeFlag(flags)
	flags.Func("image-mirror", "pull images from a mirror, as `REGISTRY=URL`; * means all registries (repeatable)", func(value string) error {
		mirror, err := imagemirror.Parse(value)
		f.Mirrors = append(f.Mirrors, mirror)
		return err
	})
	flags.BoolFunc("egress",
		"let containers connect to the networks of this machine; with =PORT, only to this loopback port, at "+controlplane.RouterIP,
		f.setEgress)
}

func (f *NodeFlags) setEgress(value string) error {
	if value == "true" || value == "false" {
		f.Egress = value == "true"
		return nil
	}
	port, err := strconv.ParseUint(value, 10, 16)
	if err != nil || port == 0 {
		return errors.New("use a port from 1 to 65535, or no value")
	}
	if !slices.Contains(f.ports, uint16(port)) {
		f.ports = append(f.ports, uint16(port))
	}
	return nil
}

// given reports whether a flag is set that only containers can use.
func (f *NodeFlags) given() bool { return f.Egress || len(f.Mirrors)+len(f.ports) > 0 }

// Settings returns nil if the nodes are simulated.
func (f *NodeFlags) Settings(offline bool) (*nodes.Settings, error) {
	switch {
	case f.containers:
		return &nodes.Settings{Mirrors: f.Mirrors, Egress: f.Egress, Ports: f.ports, Offline: offline}, nil
	case f.given():
		return nil, cli.UsageError("--image-mirror and --egress require --nodes containers")
	}
	return nil, nil
}

func newSandboxRegistry(env cli.Env) *cobra.Command {
	var address string
	cmd := &cobra.Command{
		Use:   "registry [IMAGE=FILE...]",
		Short: "Serve images on loopback, for nodes that run containers",
		Long: `Serve images on loopback until Ctrl-C. FILE is an archive of docker save, or a statically linked
program that becomes the entry point of the image. Other tools can push images, too. Refloat
removes all images at the end.`,
		RunE: func(cmd *cobra.Command, args []string) (err error) {
			loaded := make(chan struct{})
			r, err := registry.Start(cmd.Context(), address, registry.Until(loaded))
			if err != nil {
				return cli.BadInput(err)
			}
			defer func() { err = errors.Join(err, r.Close()) }()
			for _, arg := range args {
				tag, file, ok := strings.Cut(arg, "=")
				if !ok {
					return cli.UsageError("%q has no file. Use IMAGE=FILE", arg)
				}
				if err := r.Add(cmd.Context(), tag, file); err != nil {
					return cli.BadInput(err)
				}
			}
			close(loaded)
			env.Say("the registry listens on %s; to use it: --image-mirror REGISTRY=%[1]s", r.Address)
			<-cmd.Context().Done()
			return nil
		},
	}
	cmd.Flags().StringVar(&address, "addr", "127.0.0.1:5000", "address to listen on")
	return cmd
}
