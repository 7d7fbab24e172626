package sandbox

import (
	"fmt"
	"io"
	"strings"
	"testing"

	"github.com/spf13/pflag"
)

func TestEgressFlag(t *testing.T) {
	for args, want := range map[string]string{
		"--nodes=containers --egress":                            "true []",
		"--nodes=containers --egress=1 --egress=9000 --egress=1": "false [1 9000]",
		"--nodes=containers --egress=65536":                      "use a port from 1 to 65535",
		"--egress=9000":                                          "require --nodes containers",
	} {
		var f NodeFlags
		flags := pflag.NewFlagSet("", pflag.ContinueOnError)
		flags.SetOutput(io.Discard)
		f.AddFlags(flags)
		errParse := flags.Parse(strings.Fields(args))
		s, err := f.Settings(false)
		got := fmt.Sprint(errParse, err)
		if errParse == nil && err == nil {
			got = fmt.Sprint(s.Egress, s.Ports)
		}
		if !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want %q", args, got, want)
		}
	}
}
