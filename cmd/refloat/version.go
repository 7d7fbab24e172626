package main

import (
	"runtime"

	"github.com/spf13/cobra"

	"github.com/refloat-dev/refloat/internal/release"
)

type versionInfo struct {
	Version  string `json:"version"`
	Go       string `json:"go"`
	Platform string `json:"platform"`
}

func newVersionCommand(env terminal) *cobra.Command {
	var output outputFormat
	cmd := &cobra.Command{
		Use:   "version",
		Short: "Print the version",
		Args:  noArgs,
		RunE: func(*cobra.Command, []string) error {
			v := versionInfo{Version: release.Version(), Go: runtime.Version(), Platform: runtime.GOOS + "/" + runtime.GOARCH}
			if output.structured() {
				return output.write(env.Out, v)
			}
			return env.result("refloat %s (%s, %s)", v.Version, v.Go, v.Platform)
		},
	}
	output.addFlag(cmd.Flags())
	return cmd
}
