package management

import (
	"math"

	"github.com/spf13/pflag"

	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/recovery/shard"
)

// addRole adds the flags that divide the plans between controllers.
func addRole(flags *pflag.FlagSet, r *shard.Role) {
	flags.IntVar(&r.Shards, "shards", 0,
		"number of shards that carry out runs and check plans for this controller; 0 = it does that itself")
	flags.StringVar(&r.Name, "shard", "", "work as this shard, a number from 0, for the controller that has --shards")
}

// maxShards limits the Leases that the coordinator reads.
const maxShards = 100

func checkRole(r shard.Role) error {
	switch {
	case r.Shards < 0 || r.Shards > maxShards:
		return cli.UsageError("--shards must be between 0 and %d", maxShards)
	case r.IsShard() && !shard.Valid(r.Name):
		return cli.UsageError("--shard must be a number from 0, not %q", r.Name)
	case r.IsShard() && r.Coordinates():
		return cli.UsageError("--shard and --shards exclude each other: " +
			"start one controller with --shards=N, and N others with --shard=0 to --shard=N-1")
	}
	return nil
}

// workMemory returns the memory for the work of runs, from the value of GOMEMLIMIT. The rest is for caches, and for
// the garbage that Go has not collected yet.
func workMemory(limit int64) int {
	if limit == math.MaxInt64 {
		return 256 << 20
	}
	return int(max(limit/8, 16<<20))
}
