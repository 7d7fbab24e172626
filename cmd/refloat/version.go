package main

import (
	"runtime"

	"github.com/spf13/cobra"

	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/internal/release"
)

type versionInfo struct {
	Version  string `json:"version"`
	Go       string `json:"go"`
	Platform string `json:"platform"`
}

func newVersionCommand(env cli.Env) *cobra.Command {
	var output cli.Format
	cmd := &cobra.Command{
		Use:   "version",
		Short: "Print the version",
		Args:  cli.NoArgs,
		RunE: func(*cobra.Command, []string) error {
			v := versionInfo{Version: release.Version(), Go: runtime.Version(), Platform: runtime.GOOS + "/" + runtime.GOARCH}
			if output.Structured() {
				return output.Write(env.Out, v)
			}
			return env.Result("refloat %s (%s, %s)", v.Version, v.Go, v.Platform)
		},
	}
	output.AddFlag(cmd.Flags())
	return cmd
}
