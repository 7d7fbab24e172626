package sandbox

import (
	"bytes"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/providers/local/process"
	"github.com/refloat-dev/refloat/providers/local/sandbox"
)

func TestSandboxTrouble(t *testing.T) {
	part := func(name string, running bool) process.Status {
		return process.Status{Name: name, Running: running}
	}
	for name, c := range map[string]struct {
		status sandbox.Status
		says   string
		fails  bool
	}{
		"all is well":        {sandbox.Status{Components: []process.Status{part("etcd", true)}}, "", false},
		"etcd ended":         {sandbox.Status{Components: []process.Status{part("etcd", false)}}, "to fix it: refloat sandbox up", true},
		"full":               {sandbox.Status{Disk: "full", Components: []process.Status{part("etcd", false)}}, "full; to fix it: refloat sandbox up then", true},
		"full, supervised":   {sandbox.Status{Disk: "full", Components: []process.Status{part("etcd", false), part(sandbox.Supervisor, true)}}, "full; then the sandbox continues", true},
		"full, and it works": {sandbox.Status{Disk: "full", Components: []process.Status{part("etcd", true), part(sandbox.Supervisor, true)}}, "full; ", false},
	} {
		var output bytes.Buffer
		err := sandboxTrouble(cli.Env{Err: &output}, c.status)
		if (err != nil) != c.fails || !strings.Contains(output.String(), c.says) || c.says == "" && output.Len() > 0 {
			t.Errorf("%s: %v, %q", name, err, output.String())
		}
	}
}
