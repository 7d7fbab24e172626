// Command velero has the commands of Velero that run in pods. It leaves out the client, which the
// tests do not need.
package main

import (
	"github.com/spf13/cobra"
	"github.com/vmware-tanzu/velero/pkg/client"
	"github.com/vmware-tanzu/velero/pkg/cmd"
	"github.com/vmware-tanzu/velero/pkg/cmd/cli/nodeagent"
	"github.com/vmware-tanzu/velero/pkg/cmd/cli/podvolume"
	"github.com/vmware-tanzu/velero/pkg/cmd/cli/repomantenance"
	"github.com/vmware-tanzu/velero/pkg/cmd/server"
	"github.com/vmware-tanzu/velero/pkg/cmd/server/plugin"
)

func main() {
	clients := client.NewFactory("velero", client.VeleroConfig{})
	root := &cobra.Command{Use: "velero"}
	clients.BindFlags(root.PersistentFlags())
	// The server passes this flag on to the processes that it starts.
	root.PersistentFlags().String("features", "", "ignored")
	for _, command := range []func(client.Factory) *cobra.Command{
		server.NewCommand, plugin.NewCommand, nodeagent.NewCommand, podvolume.NewCommand, repomantenance.NewCommand,
	} {
		root.AddCommand(command(clients))
	}
	cmd.CheckError(root.Execute())
}
