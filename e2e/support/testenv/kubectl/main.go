// Command kubectl has the subcommands of kubectl that the guides use, from kubectl's own packages. So
// the tests of the guides need no installed kubectl. All subcommands would take longer to compile.
package main

import (
	"os"

	"github.com/spf13/cobra"
	"k8s.io/cli-runtime/pkg/genericclioptions"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	"k8s.io/kubectl/pkg/cmd/apply"
	"k8s.io/kubectl/pkg/cmd/create"
	"k8s.io/kubectl/pkg/cmd/get"
	"k8s.io/kubectl/pkg/cmd/util"
	"k8s.io/kubectl/pkg/cmd/wait"
)

func main() {
	root := &cobra.Command{Use: "kubectl"}
	access := genericclioptions.NewConfigFlags(true)
	access.AddFlags(root.PersistentFlags())
	factory := util.NewFactory(access)
	streams := genericiooptions.IOStreams{In: os.Stdin, Out: os.Stdout, ErrOut: os.Stderr}
	root.AddCommand(
		apply.NewCmdApply(root.Use, factory, streams), get.NewCmdGet(root.Use, factory, streams),
		create.NewCmdCreate(factory, streams), wait.NewCmdWait(factory, streams),
	)
	if root.Execute() != nil {
		os.Exit(1)
	}
}
