package management

import (
	"regexp"

	"github.com/spf13/pflag"

	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/recovery"
)

// approvalOptions require a second user for every deletion of a cluster, whatever the plans set.
type approvalOptions struct {
	required bool
	accounts []string
}

func (o *approvalOptions) add(flags *pflag.FlagSet) {
	flags.BoolVar(&o.required, "require-approval", false, "require approval for every deletion of a cluster, even if its plan does not")
	flags.StringSliceVar(&o.accounts, "approval-service-accounts", nil,
		"with --require-approval, the only service accounts that may request and approve runs: NAMESPACE/NAME,...")
}

var accountPattern = regexp.MustCompile(`^[a-z0-9]([-a-z0-9]*[a-z0-9])?/[a-z0-9]([-.a-z0-9]*[a-z0-9])?$`)

// demand returns the approval that the controller requires; nil if the plans decide.
func (o *approvalOptions) demand() (*recovery.Demand, error) {
	for _, account := range o.accounts {
		if !accountPattern.MatchString(account) {
			return nil, cli.UsageError("--approval-service-accounts: %q is not NAMESPACE/NAME", account)
		}
	}
	switch {
	case o.required:
		return &recovery.Demand{ServiceAccounts: o.accounts}, nil
	case len(o.accounts) > 0:
		return nil, cli.UsageError("--approval-service-accounts needs --require-approval. Without it, the plans name the service accounts")
	}
	return nil, nil
}
