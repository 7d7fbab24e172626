package kinds

import (
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/yaml"
)

func TestExternalOf(t *testing.T) {
	for kind, test := range map[string]struct {
		categories []string
		sort       ExternalType // empty for kinds without external resources
		maker      bool
		data       bool
	}{
		"NodeClaim.karpenter.sh":                          {sort: Machine},
		"NodePool.karpenter.sh":                           {sort: Machine, maker: true},
		"EC2NodeClass.karpenter.k8s.aws":                  {},
		"AKSNodeClass.karpenter.azure.com":                {},
		"Instance.rds.aws.upbound.io":                     {categories: []string{"crossplane", "managed", "aws"}, sort: CloudResource, data: true},
		"Bucket.s3.aws.m.upbound.io":                      {sort: CloudResource, data: true},
		"Server.storage.example.org":                      {categories: []string{"managed"}, sort: CloudResource, data: true},
		"Role.iam.aws.upbound.io":                         {sort: CloudResource, data: true},
		"ProviderConfig.aws.upbound.io":                   {categories: []string{"crossplane", "provider", "aws"}},
		"Provider.pkg.crossplane.io":                      {categories: []string{"crossplane", "pkg"}},
		"XPostgres.platform.example.org":                  {categories: []string{"composite"}, sort: CloudResource, maker: true},
		"Postgres.platform.example.org":                   {categories: []string{"claim"}, sort: CloudResource, maker: true},
		"Postgres.acid.example.org":                       {},
		"DBInstance.rds.services.k8s.aws":                 {sort: CloudResource, data: true},
		"AdoptedResource.services.k8s.aws":                {},
		"WebShop.kro.run":                                 {sort: CloudResource, maker: true},
		"ResourceGraphDefinition.kro.run":                 {},
		"FlexibleServer.dbforpostgresql.azure.com":        {sort: CloudResource, data: true},
		"ResourceGroup.resources.azure.com":               {sort: CloudResource, data: true},
		"SQLInstance.sql.cnrm.cloud.google.com":           {sort: CloudResource, data: true},
		"ConfigConnector.core.cnrm.cloud.google.com":      {},
		"ComputeSubnetwork.compute.cnrm.cloud.google.com": {sort: CloudResource},
		"Cluster.cluster.x-k8s.io":                        {sort: Cluster, data: true},
		"Machine.cluster.x-k8s.io":                        {},
		"NodeGroup.eks.aws.upbound.io":                    {sort: CloudResource, data: true},
		"Deployment.apps":                                 {categories: []string{"all"}},
	} {
		name, group, _ := strings.Cut(kind, ".")
		got := ExternalOf(schema.GroupKind{Group: group, Kind: name}, test.categories)
		if got == nil {
			if test.sort != "" {
				t.Errorf("%s has no external resources, want %s", kind, test.sort)
			}
			continue
		}
		if got.Type != test.sort || got.Composes != test.maker || got.HoldsData() != test.data {
			t.Errorf("%s: %s, maker %t, data %t; want %+v", kind, got.Type, got.Composes, got.HoldsData(), test)
		}
	}
}

func TestStays(t *testing.T) {
	for name, test := range map[string]struct {
		kind, object, namespace string
		stays                   bool
	}{
		"Crossplane deletes":                                {"Instance.rds.aws.upbound.io", "spec: {deletionPolicy: Delete, managementPolicies: ['*']}", "", false},
		"Crossplane without any policy":                     {"Instance.rds.aws.upbound.io", "spec: {}", "", false},
		"Crossplane orphans":                                {"Instance.rds.aws.upbound.io", "spec: {deletionPolicy: Orphan}", "", true},
		"Crossplane orphans, with the default of the other": {"Instance.rds.aws.upbound.io", "spec: {deletionPolicy: Orphan, managementPolicies: ['*']}", "", true},
		"the policy that is not the default applies":        {"Instance.rds.aws.upbound.io", "spec: {deletionPolicy: Orphan, managementPolicies: [Observe, Delete]}", "", false},
		"Crossplane only observes":                          {"Instance.rds.aws.m.upbound.io", "spec: {managementPolicies: [Observe]}", "", true},
		"Crossplane does nothing":                           {"Instance.rds.aws.m.upbound.io", "spec: {managementPolicies: []}", "", true},
		"Crossplane is paused":                              {"Instance.rds.aws.upbound.io", "metadata: {annotations: {crossplane.io/paused: 'true'}}", "", true},
		"ACK deletes":                                       {"DBInstance.rds.services.k8s.aws", "{}", "", false},
		"ACK retains":                                       {"DBInstance.rds.services.k8s.aws", "metadata: {annotations: {services.k8s.aws/deletion-policy: retain}}", "", true},
		"ACK only reads":                                    {"DBInstance.rds.services.k8s.aws", "metadata: {annotations: {services.k8s.aws/read-only: 'true'}}", "", true},
		"ACK retains in a namespace":                        {"DBInstance.rds.services.k8s.aws", "{}", "rds.services.k8s.aws/deletion-policy: retain", true},
		"ACK retains another service in a namespace":        {"DBInstance.rds.services.k8s.aws", "{}", "s3.services.k8s.aws/deletion-policy: retain", false},
		"the object says otherwise":                         {"DBInstance.rds.services.k8s.aws", "metadata: {annotations: {services.k8s.aws/deletion-policy: delete}}", "rds.services.k8s.aws/deletion-policy: retain", false},
		"Azure detaches":                                    {"FlexibleServer.dbforpostgresql.azure.com", "metadata: {annotations: {serviceoperator.azure.com/reconcile-policy: detach-on-delete}}", "", true},
		"Azure manages":                                     {"FlexibleServer.dbforpostgresql.azure.com", "metadata: {annotations: {serviceoperator.azure.com/reconcile-policy: manage}}", "", false},
		"Google abandons":                                   {"SQLInstance.sql.cnrm.cloud.google.com", "metadata: {annotations: {cnrm.cloud.google.com/deletion-policy: abandon}}", "", true},
		"a cluster":                                         {"Cluster.cluster.x-k8s.io", "spec: {}", "", false},
		"a cluster that was moved away":                     {"Cluster.cluster.x-k8s.io", "spec: {paused: true}", "", true},
		"a machine":                                         {"NodeClaim.karpenter.sh", "spec: {deletionPolicy: Orphan}", "", false},
	} {
		o, namespace := &unstructured.Unstructured{}, map[string]string{}
		if err := yaml.Unmarshal([]byte(test.object), &o.Object); err != nil {
			t.Fatal(err)
		}
		if err := yaml.Unmarshal([]byte(test.namespace), &namespace); err != nil {
			t.Fatal(err)
		}
		kind, group, _ := strings.Cut(test.kind, ".")
		o.SetGroupVersionKind(schema.GroupVersionKind{Group: group, Version: "v1", Kind: kind})
		if why := ExternalOf(schema.GroupKind{Group: group, Kind: kind}, nil).Stays(o, namespace); (why != "") != test.stays {
			t.Errorf("%s: stays %q, want %t", name, why, test.stays)
		}
	}
}
