package run

import (
	"errors"
	"strings"

	"github.com/spf13/pflag"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/internal/text"
)

// addOverrides adds the flag that ignores protections of a cluster.
func (o *runOptions) addOverrides(flags *pflag.FlagSet) {
	known := map[string]v1beta1.Override{
		"holds": v1beta1.OverrideHolds, "unrecoverable": v1beta1.OverrideUnrecoverable, "loss": v1beta1.OverrideLoss,
	}
	const usage = "`protections` to ignore: holds, loss, or unrecoverable to delete a cluster that cannot be rebuilt (requires --reason)"
	flags.Func("override", usage, func(list string) error {
		for name := range strings.SplitSeq(list, ",") {
			override, ok := known[name]
			if !ok {
				return errors.New("use holds, loss or unrecoverable, or several with commas")
			}
			o.overrides = append(o.overrides, override)
		}
		o.overrides = text.Distinct(o.overrides) // sorted, so that a second command recognizes the run
		return nil
	})
}

// checkFlags requires a reason for an override, which is stored in the report, and reads the choice of a recovery point.
func (o *runOptions) checkFlags() (err error) {
	if len(o.overrides) > 0 && o.reason == "" {
		return cli.UsageError("--override requires --reason")
	}
	o.point, err = o.pointFlags.Selector()
	return err
}
