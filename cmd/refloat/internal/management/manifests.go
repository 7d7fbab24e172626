package management

import (
	"github.com/spf13/cobra"

	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/deploy"
	"github.com/refloat-dev/refloat/manifests/check/images"
)

func newManifestsCommand(env cli.Env) *cobra.Command {
	var image string
	cmd := &cobra.Command{
		Use:   "manifests --image IMAGE",
		Short: "Print the manifests that install Refloat",
		Long: `Print the controller, its accounts, the CRDs, the admission policies and a volume for recovery
points, in the namespace refloat-system. This needs no cluster. For other settings, use the Helm
chart, or patch the output with kustomize.`,
		Args: cli.NoArgs,
		RunE: func(*cobra.Command, []string) error {
			if image == "" {
				return cli.UsageError("--image is required. To build an image: make image")
			}
			if err := images.CheckName(image); err != nil {
				return cli.UsageError("--image %q %w", image, err)
			}
			objects, err := deploy.Objects(image)
			if err != nil {
				return err
			}
			documents, err := deploy.YAML(objects)
			if err != nil {
				return err
			}
			_, err = env.Out.Write(documents)
			return err
		},
	}
	cmd.Flags().StringVar(&image, "image", "", "image of the controller, of the same version as this program")
	return cmd
}
