package management

import (
	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/deploy"
)

// roles are the connections of the controller to the management cluster, one for each role.
type roles struct {
	// own can impersonate the others and holds the Lease of the leader.
	own *rest.Config
	// The planner reads and records, the applier creates, the destroyer deletes, and the scheduler
	// creates runs.
	planner, applier, destroyer, scheduler *rest.Config
}

// rolesOf returns the connections for the service accounts in a namespace. Without a namespace, all
// roles use the same connection.
func rolesOf(own *rest.Config, accountsIn string) roles {
	if accountsIn == "" {
		return roles{own, own, own, own, own}
	}
	return roles{
		own:       own,
		planner:   actingAs(own, accountsIn, deploy.Planner),
		applier:   actingAs(own, accountsIn, deploy.Applier),
		destroyer: actingAs(own, accountsIn, deploy.Destroyer),
		scheduler: actingAs(own, accountsIn, deploy.Scheduler),
	}
}

// actingAs returns a connection that impersonates a service account. The API server adds the groups
// of service accounts.
func actingAs(own *rest.Config, namespace, account string) *rest.Config {
	config := rest.CopyConfig(own)
	config.Impersonate = rest.ImpersonationConfig{UserName: cli.AccountName(namespace, account)}
	return config
}
