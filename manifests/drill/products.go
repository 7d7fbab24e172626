package drill

import (
	"path"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	workloads "github.com/refloat-dev/refloat/manifests/workload"
)

// product is a known controller.
type product struct {
	name string
	// images are patterns for the last path elements of its image repositories.
	images []string
	// names are values of nameLabels that identify its workloads.
	names []string
	// labeled is a label that identifies its workloads, with any value.
	labeled string
	// flags identify its containers. A container must have at least one flag of each group.
	flags [][]string
	// fate is the fate of its workloads.
	fate fate
	// why completes the message about the change.
	why string
	// groups are the API groups of the objects that it handles. They are not reconciled while
	// it is stopped. A leading dot matches all groups with this suffix.
	groups []string
	kinds  []string
	// open allows its pods to connect to any destination.
	open bool
}

// nameLabels are labels that contain the name of an application.
var nameLabels = []string{"app.kubernetes.io/name", "app.kubernetes.io/part-of", "app.kubernetes.io/component", "app", "k8s-app", "name"}

// products are the known products. The first match applies.
var products = []product{
	{
		name: "external-dns", images: []string{"external-dns"}, names: []string{"external-dns"}, fate: stopped,
		flags: [][]string{{"--source"}, {"--provider", "--registry", "--txt-owner-id", "--txt-prefix"}},
		why:   "it would point DNS names at the drill", groups: []string{"externaldns.k8s.io"},
	},
	{
		name: "cert-manager", images: []string{"cert-manager-*"}, names: []string{"cert-manager"}, fate: disarmed,
		why: "its issuers are self-signed in a drill, so it needs no credentials",
	},
	{
		name: "external-secrets", images: []string{"external-secrets", "secrets-store-csi-driver*"}, names: []string{"external-secrets"}, fate: serves,
		why: "it only reads in a drill; add its secret stores to spec.drill.egress of the plan",
	},
	{
		name: "Crossplane", images: []string{"crossplane", "universal-crossplane", "upbound/provider-*", "crossplane-contrib/provider-*"},
		names: []string{"crossplane", "crossplane-rbac-manager"}, fate: stopped,
		why: "it would create or take over cloud resources", groups: []string{"crossplane.io", ".crossplane.io", ".upbound.io"},
	},
	{
		name: "AWS Controllers for Kubernetes", images: []string{"aws-controllers-k8s/*"}, fate: stopped,
		why: "it would create or take over cloud resources", groups: []string{"services.k8s.aws", ".services.k8s.aws"},
	},
	{
		name: "Config Connector", images: []string{"cnrm/*"}, labeled: "cnrm.cloud.google.com/component", fate: stopped,
		why: "it would create or take over cloud resources", groups: []string{"cnrm.cloud.google.com", ".cnrm.cloud.google.com"},
	},
	{
		name: "Azure Service Operator", images: []string{"azureserviceoperator*"}, names: []string{"azure-service-operator"}, fate: stopped,
		why: "it would create or take over cloud resources", groups: []string{".azure.com"},
	},
	{
		name: "Terraform and Pulumi", images: []string{"tf-controller", "tofu-controller", "pulumi-kubernetes-operator", "hcp-terraform-operator", "terraform-cloud-operator"},
		names: []string{"tf-controller", "tofu-controller", "pulumi-kubernetes-operator"}, fate: stopped,
		why: "it would change resources outside the cluster", groups: []string{"infra.contrib.fluxcd.io", ".pulumi.com", "app.terraform.io"},
	},
	{
		name: "load balancer controller", images: []string{"aws-load-balancer-controller", "aws-alb-ingress-controller", "ingress-azure", "ingress-gce"},
		names: []string{"aws-load-balancer-controller", "ingress-azure"}, fate: stopped,
		why: "it would create load balancers", groups: []string{"elbv2.k8s.aws"},
	},
	{
		name: "node autoscaler", images: []string{"cluster-autoscaler", "cluster-autoscaler-*", "karpenter", "karpenter/controller", "aws-node-termination-handler"},
		names: []string{"cluster-autoscaler", "aws-cluster-autoscaler", "karpenter", "aws-node-termination-handler"}, fate: stopped,
		why: "it would create and delete machines", groups: []string{"karpenter.sh", "karpenter.k8s.aws", "karpenter.azure.com"},
	},
	{
		name: "Velero", images: []string{"velero", "velero-plugin-*"}, names: []string{"velero"}, fate: stopped,
		why: "it would change and delete backups of the real cluster", groups: []string{"velero.io"},
	},
	{
		name: "Cluster API", images: []string{"cluster-api-*controller*", "capi-*"}, labeled: "cluster.x-k8s.io/provider", fate: stopped,
		why: "it would create clusters", groups: []string{"cluster.x-k8s.io", ".cluster.x-k8s.io"},
	},
	{
		name: "Refloat", images: []string{"refloat"}, names: []string{"refloat"}, fate: stopped,
		why: "it would rebuild clusters", groups: []string{"refloat.dev"},
	},
	{
		name: "Argo CD", images: []string{"argocd-image-updater", "argocd-applicationset", "argocd-notifications"},
		names: []string{"argocd-application-controller", "argocd-applicationset-controller", "argocd-notifications-controller", "argocd-image-updater"}, fate: stopped,
		why: "it would restore what the drill changes, and send notifications", kinds: []string{"Application.argoproj.io", "ApplicationSet.argoproj.io"},
	},
	{
		name: "tunnel", images: []string{"cloudflared", "ngrok", "ngrok-*", "tailscale", "tailscale/*", "inlets-pro"}, names: []string{"cloudflared", "ngrok-operator", "tailscale-operator"}, fate: stopped,
		why: "it would send real requests to the drill", groups: []string{"tailscale.com"},
	},
	{
		name: "Submariner", images: []string{"submariner-*", "lighthouse-agent", "lighthouse-coredns"},
		names: []string{"submariner-operator", "submariner-gateway", "submariner-routeagent", "submariner-lighthouse-agent"}, fate: stopped,
		why: meshWhy, groups: []string{"submariner.io"},
	},
	{
		name: "kube-vip", images: []string{"kube-vip", "kube-vip-iptables", "kube-vip-cloud-provider"}, names: []string{"kube-vip", "kube-vip-ds", "kube-vip-cloud-provider"}, fate: stopped,
		why: "it would take over addresses of the real cluster",
	},
	{
		name: "CI runner", images: []string{"gitlab-runner", "gha-runner-scale-set-controller", "actions-runner-controller", "actions-runner"},
		names: []string{"gitlab-runner", "gha-rs-controller", "actions-runner-controller"}, fate: stopped,
		why: "it would run real jobs", groups: []string{"actions.github.com", "actions.summerwind.dev"},
	},
	{
		name: "cloud node manager", images: []string{"*cloud-node-manager"}, names: []string{"cloud-node-manager"}, fate: serves, open: true,
		why: "it initializes nodes and changes nothing in the cloud",
	},
	{
		name: "cloud controller manager", images: []string{"*cloud-controller-manager", "cloud-controller-manager*", "cloud-provider-*", "cpi*/manager"},
		names: []string{"cloud-controller-manager", "vsphere-cpi"}, flags: [][]string{{"--configure-cloud-routes", "--allocate-node-cidrs", "--route-reconciliation-period", "--cloud-config"}, {"--cloud-provider"}, {"--cluster-name"}}, fate: stopped,
		why: "it uses the name of the real cluster and would delete its routes and load balancers; if nodes wait for it, add it to spec.drill.overrides of the plan with action: Keep, and set flags that do not affect the real cluster",
	},
	{
		name: "storage or network driver", images: []string{
			"*-csi-driver", "csi-*", "*-csi", "*-csi-plugin", "*csi-driver-*", "*csi-plugin*", "amazon-k8s-cni*", "amazon/aws-network-policy-agent", "cilium/cilium", "cilium/operator-*", "calico/*",
		},
		names: []string{"aws-ebs-csi-driver", "aws-efs-csi-driver", "aws-node", "cilium-operator", "azuredisk-csi-driver", "azurefile-csi-driver"}, fate: serves, open: true,
		why: "pods need it for their network or volumes; its volumes are deleted with the drill",
	},
}

func productOf(w *workload) *product {
	for i := range products {
		if products[i].fits(w) {
			return &products[i]
		}
	}
	return nil
}

func (p *product) fits(w *workload) bool {
	if p.labeled != "" && (has(w.labels, p.labeled) || has(w.podLabels, p.labeled)) {
		return true
	}
	for _, key := range nameLabels {
		if slices.Contains(p.names, w.labels[key]) || slices.Contains(p.names, w.podLabels[key]) {
			return true
		}
	}
	for _, c := range workloads.Containers(w.pod) {
		image := str(c, "image")
		if slices.ContainsFunc(p.images, func(pattern string) bool { return imageFits(pattern, image) }) || p.flagged(c) {
			return true
		}
	}
	return false
}

// flagged reports whether a container has the flags of the product.
func (p *product) flagged(container map[string]any) bool {
	if len(p.flags) == 0 {
		return false
	}
	given := append(texts(container, "command"), texts(container, "args")...)
	for _, group := range p.flags {
		if !slices.ContainsFunc(given, func(arg string) bool {
			name, _, _ := strings.Cut(arg, "=")
			return slices.Contains(group, name)
		}) {
			return false
		}
	}
	return true
}

// acts reports whether the product handles objects of a kind.
func (p *product) acts(gk schema.GroupKind) bool {
	if slices.Contains(p.kinds, gk.Kind+"."+gk.Group) {
		return true
	}
	return slices.ContainsFunc(p.groups, func(group string) bool {
		return group == gk.Group || strings.HasPrefix(group, ".") && strings.HasSuffix(gk.Group, group)
	})
}

// imageFits reports whether the end of an image repository matches the pattern.
func imageFits(pattern, image string) bool {
	image, _, _ = strings.Cut(image, "@")
	if slash := strings.LastIndexByte(image, '/'); strings.LastIndexByte(image, ':') > slash {
		image = image[:strings.LastIndexByte(image, ':')]
	}
	have, want := strings.Split(image, "/"), strings.Split(pattern, "/")
	if len(have) < len(want) {
		return false
	}
	have = have[len(have)-len(want):]
	for i := range want {
		if ok, err := path.Match(want[i], have[i]); err != nil || !ok {
			return false
		}
	}
	return true
}

func has(m map[string]string, key string) bool { _, ok := m[key]; return ok }
