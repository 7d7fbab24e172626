package main

import (
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/api/v1beta1/admission"
	"github.com/refloat-dev/refloat/deploy"
	"github.com/refloat-dev/refloat/providers/local/controlplane"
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
	config.Impersonate = rest.ImpersonationConfig{UserName: accountName(namespace, account)}
	return config
}

func accountName(namespace, account string) string {
	return fmt.Sprintf("system:serviceaccount:%s:%s", namespace, account)
}

// controllerUser returns the user of the sandbox's controller: its service account, but with a
// certificate instead of a token.
func controllerUser() controlplane.User {
	return controlplane.User{
		Name:   accountName(deploy.Namespace, deploy.Controller),
		Groups: []string{"system:serviceaccounts", "system:serviceaccounts:" + deploy.Namespace},
	}
}

// managementRules returns the policies and roles of deploy/.
func managementRules() ([]*unstructured.Unstructured, error) {
	policies, err := admission.All()
	if err != nil {
		return nil, err
	}
	access, err := deploy.Access()
	if err != nil {
		return nil, err
	}
	gitOps, err := deploy.GitOps()
	return slices.Concat(policies, access, gitOps), err
}
