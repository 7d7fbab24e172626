package argocd

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/manifests/redact"
)

// checkDestination returns an error for Applications that deploy to another cluster, so that they
// are left out.
func (x *expansion) checkDestination() error {
	d := x.app.Spec.Destination
	switch {
	case d.Server != "" && d.Name != "":
		return errors.New("spec.destination has both a server and a name: keep one")
	case d.Server == "" && d.Name == "":
		return errors.New("spec.destination has neither a server nor a name")
	case !x.isThisCluster(d):
		return &leftOut{onPurpose: true, elsewhere: d.describe(), err: fmt.Errorf("deploys to another cluster, %s; "+
			"if this is the rebuilt cluster, add it to spec.argoCD.clusters of a RecoveryPlan or use --argocd-cluster", d.describe())}
	}
	return nil
}

func (d destination) describe() string {
	if d.Name != "" {
		return d.Name
	}
	return redact.URL(d.Server)
}

// isThisCluster compares names and servers, also through the cluster Secrets.
func (x *expansion) isThisCluster(d destination) bool {
	these := x.options.Clusters
	if len(these) == 0 {
		these = []ClusterName{Local}
	}
	wanted := ClusterName{Name: d.Name, Server: d.Server}
	if slices.ContainsFunc(these, wanted.meets) {
		return true
	}
	return slices.ContainsFunc(x.settings.Clusters, func(c Cluster) bool {
		return c.meets(wanted) && slices.ContainsFunc(these, c.meets)
	})
}

// meets reports whether both have the same name or the same server.
func (c ClusterName) meets(other ClusterName) bool {
	server := strings.TrimRight(c.Server, "/")
	return c.Name != "" && c.Name == other.Name || server != "" && server == strings.TrimRight(other.Server, "/")
}
