package drill_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/drill"
)

// TestControllers checks that known controllers are recognized in all common installations.
func TestControllers(t *testing.T) {
	labeled := func(key, value string) string {
		return `{apiVersion: apps/v1, kind: Deployment, metadata: {name: d, namespace: a, labels: {` + key + `: ` + value + `}}, spec: {selector: {}, template: {metadata: {labels: {x: d}}, spec: ` + plain + `}}}`
	}
	image := func(ref string) string { return deployment("d", `{containers: [{name: c, image: "`+ref+`"}]}`) }
	for name, test := range map[string]struct {
		in   string
		runs bool
	}{
		"external-dns by its image":             {image("registry.k8s.io/external-dns/external-dns:v0.15"), false},
		"external-dns by digest and port":       {image("localhost:5000/mirror/external-dns@sha256:" + strings.Repeat("a", 64)), false},
		"external-dns by its label":             {labeled("app.kubernetes.io/name", "external-dns"), false},
		"external-dns by its flags":             {deployment("d", `{containers: [{name: c, image: "x/y", args: [--source=service, --provider=aws]}]}`), false},
		"one flag is not enough":                {deployment("d", `{containers: [{name: c, image: "x/y", args: [--source=service]}]}`), true},
		"an image that only looks like it":      {image("x/my-external-dns-exporter:1"), true},
		"Crossplane":                            {image("xpkg.upbound.io/upbound/provider-aws-s3:v1"), false},
		"ACK":                                   {image("public.ecr.aws/aws-controllers-k8s/s3-controller:1"), false},
		"Config Connector":                      {labeled("cnrm.cloud.google.com/component", "cnrm-controller-manager"), false},
		"cluster autoscaler":                    {image("registry.k8s.io/autoscaling/cluster-autoscaler:v1.36.0"), false},
		"Karpenter":                             {image("public.ecr.aws/karpenter/controller:1"), false},
		"Velero":                                {image("velero/velero:v1"), false},
		"load balancer controller":              {image("public.ecr.aws/eks/aws-load-balancer-controller:v2"), false},
		"Cluster API providers":                 {labeled("cluster.x-k8s.io/provider", "infrastructure-aws"), false},
		"Refloat":                               {image("ghcr.io/refloat-dev/refloat:1"), false},
		"Argo CD":                               {labeled("app.kubernetes.io/name", "argocd-application-controller"), false},
		"a tunnel":                              {image("cloudflare/cloudflared:2026"), false},
		"a runner":                              {image("gitlab/gitlab-runner:v18"), false},
		"cert-manager runs":                     {image("quay.io/jetstack/cert-manager-controller:v1"), true},
		"the cloud controller manager":          {image("registry.k8s.io/provider-aws/cloud-controller-manager:v1"), false},
		"Hetzner's cloud controller manager":    {image("hetznercloud/hcloud-cloud-controller-manager:v1"), false},
		"vSphere's cloud controller manager":    {image("registry.k8s.io/cloud-pv-vsphere/cloud-provider-vsphere:v1"), false},
		"cloud controller manager by its label": {labeled("k8s-app", "cloud-controller-manager"), false},
		"cloud controller manager by its flags": {deployment("d", `{containers: [{name: c, image: x/y, args: [--cloud-provider=x, --cluster-name=prod, --configure-cloud-routes=true]}]}`), false},
		"the cloud node manager runs":           {image("mcr.microsoft.com/oss/kubernetes/azure-cloud-node-manager:v1"), true},
		"storage drivers run":                   {image("public.ecr.aws/ebs-csi-driver/aws-ebs-csi-driver:v1"), true},
		"other parts of Argo CD run":            {labeled("app.kubernetes.io/name", "argocd-server"), true},
		"external-secrets runs":                 {image("ghcr.io/external-secrets/external-secrets:v1"), true},
	} {
		t.Run(name, func(t *testing.T) {
			r := drilled(t, test.in, drill.Options{})
			n, _, _ := unstructured.NestedInt64(find(r, "Deployment", "d").Object, "spec", "replicas")
			if runs := n != 0 || find(r, "Deployment", "d").Object["spec"].(map[string]any)["replicas"] == nil; runs != test.runs {
				t.Errorf("%d replicas, want that it runs: %v; changes %v", n, test.runs, r.Changes)
			}
			if !test.runs && !changed(r, "KnownController") {
				t.Errorf("no change is recorded: %v", r.Changes)
			}
		})
	}
}

func changed(r *drill.Result, rule string) bool {
	for _, c := range r.Changes {
		if c.Rule == rule && c.Why != "" && c.Change != "" {
			return true
		}
	}
	return false
}

// TestUnknownControllers checks that unknown controllers with cloud credentials are rejected
// with the setting to add to the plan, and that the setting works.
func TestUnknownControllers(t *testing.T) {
	account := func(annotation string) string {
		return `{apiVersion: v1, kind: ServiceAccount, metadata: {name: sa, namespace: a, annotations: {` + annotation + `: x}}}` +
			"\n---\n" + deployment("d", `{serviceAccountName: sa, containers: [{name: c, image: x/y}]}`)
	}
	secret := func(key, pod string) string {
		return `{apiVersion: v1, kind: Secret, metadata: {name: s, namespace: a}, data: {` + key + `: c2VjcmV0}}` + "\n---\n" + deployment("d", pod)
	}
	mounted := `{containers: [{name: c, image: x/y}], volumes: [{name: v, secret: {secretName: s}}]}`
	for name, test := range map[string]struct{ in, says string }{
		"IRSA":                 {account("eks.amazonaws.com/role-arn"), "eks.amazonaws.com/role-arn"},
		"workload identity":    {account("iam.gke.io/gcp-service-account"), "iam.gke.io/gcp-service-account"},
		"Azure":                {account("azure.workload.identity/client-id"), "azure.workload.identity/client-id"},
		"environment":          {deployment("d", `{containers: [{name: c, image: x/y, env: [{name: AWS_SECRET_ACCESS_KEY, value: geheim}]}]}`), "AWS_SECRET_ACCESS_KEY of container c"},
		"of an init container": {deployment("d", `{containers: [], initContainers: [{name: i, image: x/y, env: [{name: GOOGLE_APPLICATION_CREDENTIALS}]}]}`), "GOOGLE_APPLICATION_CREDENTIALS"},
		"environment from":     {secret("AZURE_CLIENT_SECRET", `{containers: [{name: c, image: x/y, envFrom: [{secretRef: {name: s}}]}]}`), "AZURE_CLIENT_SECRET of Secret a/s"},
		"a mounted key":        {secret("aws-secret-access-key", mounted), "aws-secret-access-key of Secret a/s"},
		"a mounted file":       {secret("azure.json", mounted), "azure.json of Secret a/s"},
		"a token":              {deployment("d", `{containers: [{name: c, image: x/y}], volumes: [{name: v, projected: {sources: [{serviceAccountToken: {audience: sts.amazonaws.com}}]}}]}`), "a token for sts.amazonaws.com"},
		"kube2iam":             {`{apiVersion: apps/v1, kind: Deployment, metadata: {name: d, namespace: a}, spec: {template: {metadata: {annotations: {iam.amazonaws.com/role: x}}, spec: ` + plain + `}}}`, "iam.amazonaws.com/role of its pods"},
		"a custom workload":    {`{apiVersion: x.example/v1, kind: Deployment, metadata: {name: d, namespace: a}, spec: {replicas: 2, template: {spec: {containers: [{name: c, env: [{name: AWS_ROLE_ARN}]}]}}}}`, "AWS_ROLE_ARN"},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := drill.Apply(parse(t, test.in), nil, drill.Options{})
			if _, ok := errors.AsType[manifests.Problems](err); !ok {
				t.Fatalf("not refused: %v", err)
			}
			for _, part := range []string{test.says, "s/all.yaml:", " a/d ", "{kind: Deployment, namespace: a, name: d, action: ScaleToZero} to spec.drill.overrides", "action: Keep"} {
				if !strings.Contains(err.Error(), part) {
					t.Errorf("%q does not say %q", err, part)
				}
			}
			if strings.Contains(err.Error(), "geheim") || strings.Contains(err.Error(), "c2VjcmV0") {
				t.Errorf("the error contains a secret: %v", err)
			}
			pattern := manifests.Pattern{Kind: "Deployment", Name: "d"}
			r := drilled(t, test.in, drill.Options{Overrides: []drill.Override{{Pattern: pattern, Action: drill.ScaleToZero}}})
			if n, _, _ := unstructured.NestedInt64(find(r, "Deployment", "d").Object, "spec", "replicas"); n != 0 || !changed(r, "Neutralized") {
				t.Errorf("runs although the plan stops it: %v", r.Changes)
			}
			r = drilled(t, test.in, drill.Options{Overrides: []drill.Override{{Pattern: pattern, Action: drill.Keep, Reason: "reads only"}}})
			if !changed(r, "Allowed") {
				t.Errorf("no change records that it is allowed: %v", r.Changes)
			}
			r = drilled(t, test.in, drill.Options{Overrides: []drill.Override{{Pattern: pattern, Action: drill.Omit}}})
			if find(r, "Deployment", "d") != nil {
				t.Error("it is not left out")
			}
		})
	}
}

// TestInvalidDrillSettings checks that invalid settings are rejected. Otherwise, something
// would run that the plan stops.
func TestInvalidDrillSettings(t *testing.T) {
	made := `{apiVersion: x.example/v1, kind: Server, metadata: {name: d, namespace: a}, spec: {template: {spec: {containers: [{name: c}]}}}}`
	for name, test := range map[string]struct {
		in     string
		action drill.Action
		says   string
	}{
		"a Deployment has no suspend":     {deployment("d", plain), drill.Suspend, "use action: ScaleToZero"},
		"a CloneSet has no suspend":       {strings.Replace(made, "x.example/v1, kind: Server", "apps.kruise.io/v1alpha1, kind: CloneSet", 1), drill.Suspend, "use action: ScaleToZero"},
		"a custom kind without replicas":  {made, drill.ScaleToZero, "use action: Omit"},
		"a custom kind may be suspended":  {made, drill.Suspend, ""},
		"a ConfigMap cannot be suspended": {`{apiVersion: v1, kind: ConfigMap, metadata: {name: d, namespace: a}}`, drill.Suspend, "use action: Omit"},
		"a ConfigMap can be left out":     {`{apiVersion: v1, kind: ConfigMap, metadata: {name: d, namespace: a}}`, drill.Omit, ""},
		"a CronJob is suspended anyway":   {`{apiVersion: batch/v1, kind: CronJob, metadata: {name: d, namespace: a}, spec: {}}`, drill.ScaleToZero, ""},
	} {
		t.Run(name, func(t *testing.T) {
			o := drill.Options{Overrides: []drill.Override{{Name: "d", Action: test.action}}}
			r, err := drill.Apply(parse(t, test.in), nil, o)
			if (err == nil) != (test.says == "") || err != nil && !strings.Contains(err.Error(), test.says) {
				t.Fatalf("%v, want it to say %q", err, test.says)
			}
			if err == nil && !changed(r, "Neutralized") {
				t.Errorf("nothing was done: %v", r.Changes)
			}
		})
	}
	r := drilled(t, deployment("d", plain), drill.Options{Overrides: []drill.Override{{Name: "mistyped", Action: drill.Omit}}})
	if len(r.Warnings) != 1 || !strings.Contains(r.Warnings[0], "spec.drill.overrides[0] of the plan matches no object") {
		t.Errorf("warnings %v", r.Warnings)
	}
}

// TestFirstOverrideApplies checks objects that match several overrides, and that reasons are recorded.
func TestFirstOverrideApplies(t *testing.T) {
	keep := drill.Override{Name: "d", Action: drill.Keep, Reason: "reads only"}
	omit := drill.Override{Namespace: "a", Action: drill.Omit, Reason: "too large"}
	if r := drilled(t, deployment("d", plain), drill.Options{Overrides: []drill.Override{keep, omit}}); find(r, "Deployment", "d") == nil {
		t.Errorf("the second override applies: %v", r.Changes)
	}
	r := drilled(t, deployment("d", plain), drill.Options{Overrides: []drill.Override{omit, keep}})
	if find(r, "Deployment", "d") != nil || !strings.Contains(r.Changes[0].Why, "too large") {
		t.Errorf("the second override applies, or the reason is missing: %v", r.Changes)
	}
}

func TestGatewaysGetNoAddress(t *testing.T) {
	r := drilled(t, `{apiVersion: gateway.networking.k8s.io/v1, kind: Gateway, metadata: {name: g, namespace: a}, spec: {}}
---
{apiVersion: gateway.envoyproxy.io/v1alpha1, kind: EnvoyProxy, metadata: {name: e, namespace: a}, spec: {provider: {type: Kubernetes}}}`, drill.Options{})
	g := find(r, "Gateway", "g")
	if g.Rules == nil || !g.Rules.HealthIgnored || g.GetAnnotations()["networking.istio.io/service-type"] != "ClusterIP" {
		t.Errorf("the run waits for its address: %+v", g.Object)
	}
	if spec := jsonOf(t, find(r, "EnvoyProxy", "e").Object["spec"]); !strings.Contains(spec, `"envoyService":{"type":"ClusterIP"}`) {
		t.Errorf("the proxy asks for a load balancer: %s", spec)
	}
}

func TestBootstrapSecretsWithCredentials(t *testing.T) {
	in := deployment("d", `{containers: [{name: c, image: x/y, envFrom: [{secretRef: {name: s}}]}]}`)
	secrets := map[manifests.ID][]string{{Kind: "Secret", Namespace: "a", Name: "s"}: {"AWS_ACCESS_KEY_ID"}}
	if _, err := drill.Apply(parse(t, in), nil, drill.Options{BootstrapSecrets: secrets}); err == nil {
		t.Error("credentials in a bootstrap Secret are not found")
	}
}

// TestCustomObjectsWithCredentials checks custom resources from which operators create pods.
func TestCustomObjectsWithCredentials(t *testing.T) {
	workflow := `{apiVersion: argoproj.io/v1alpha1, kind: Workflow, metadata: {name: w, namespace: a}, spec: {templates: [{container: {env: [{name: AWS_SECRET_ACCESS_KEY, value: geheim}]}}]}}`
	_, err := drill.Apply(parse(t, workflow), nil, drill.Options{})
	if err == nil || !strings.Contains(err.Error(), "s/all.yaml:1: Workflow.argoproj.io a/w has cloud credentials in AWS_SECRET_ACCESS_KEY") || strings.Contains(err.Error(), "geheim") {
		t.Errorf("not refused, or with another error: %v", err)
	}
	if r := drilled(t, workflow, drill.Options{Temporary: true}); strings.Contains(jsonOf(t, r.Objects), "geheim") || !changed(r, "CloudIdentity") {
		t.Errorf("a temporary sandbox does not omit it: %v", r.Changes)
	}
	for pod, want := range map[string]string{
		`{containers: [{name: c, image: x, envFrom: [{secretRef: {name: s}}]}]}`: "has cloud credentials in AWS_ACCESS_KEY_ID",
		`{volumes: [{name: v, nfs: {server: nas, path: /}}]}`:                    "mounts real data in volume v (nfs)",
	} {
		in := `{apiVersion: kubeflow.org/v1, kind: PyTorchJob, metadata: {name: w, namespace: a}, spec: {pytorchReplicaSpecs: {Worker: {template: {spec: ` + pod + `}}}}}`
		secrets := map[manifests.ID][]string{{Kind: "Secret", Namespace: "a", Name: "s"}: {"AWS_ACCESS_KEY_ID"}}
		if _, err := drill.Apply(parse(t, in), nil, drill.Options{BootstrapSecrets: secrets}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v, want %q", err, want)
		}
	}
	pattern := manifests.Pattern{Kind: "Workflow"}
	if r := drilled(t, workflow, drill.Options{Overrides: []drill.Override{{Pattern: pattern, Action: drill.Omit}}}); find(r, "Workflow", "w") != nil {
		t.Error("it is not left out")
	}
	if r := drilled(t, workflow, drill.Options{Overrides: []drill.Override{{Pattern: pattern, Action: drill.Keep, Reason: "reads only"}}}); find(r, "Workflow", "w") == nil {
		t.Error("it is left out though the plan allows it")
	}
	// Objects of a stopped tool have no effect.
	drilled(t, `{apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: {name: h, namespace: a}, spec: {values: {env: [{name: AWS_REGION}]}}}`, drill.Options{})
}

func TestDisarmedControllersLoseTheirEnvironment(t *testing.T) {
	in := deployment("d", `{containers: [{name: c, image: cert-manager-controller, env: [{name: AWS_ACCESS_KEY_ID, value: x}, {name: POD_NAMESPACE, value: y}]}]}`)
	if pod := jsonOf(t, find(drilled(t, in, drill.Options{}), "Deployment", "d").Object); strings.Contains(pod, "AWS_") || !strings.Contains(pod, "POD_NAMESPACE") {
		t.Errorf("its pods are %s", pod)
	}
}

// TestIdentities checks that only workloads that run and need a cloud identity keep it.
func TestIdentities(t *testing.T) {
	const annotated = `{apiVersion: v1, kind: ServiceAccount, metadata: {name: sa, namespace: a, annotations: {eks.amazonaws.com/role-arn: x, other: z}}}`
	for name, test := range map[string]struct {
		pod  string
		o    drill.Options
		kept bool
	}{
		"used by a stopped workload":  {`{serviceAccountName: sa, containers: [{name: c, image: external-dns}]}`, drill.Options{}, false},
		"used by cert-manager":        {`{serviceAccountName: sa, containers: [{name: c, image: cert-manager-controller}]}`, drill.Options{}, false},
		"unused":                      {plain, drill.Options{}, false},
		"used by a storage driver":    {`{serviceAccountName: sa, containers: [{name: c, image: aws-ebs-csi-driver}]}`, drill.Options{}, true},
		"used by an allowed workload": {`{serviceAccountName: sa, containers: [{name: c, image: x}]}`, drill.Options{Overrides: []drill.Override{{Kind: "Deployment", Action: drill.Keep, Reason: "r"}}}, true},
	} {
		t.Run(name, func(t *testing.T) {
			r := drilled(t, annotated+"\n---\n"+deployment("d", test.pod), test.o)
			a := find(r, "ServiceAccount", "sa").GetAnnotations()
			if _, kept := a["eks.amazonaws.com/role-arn"]; kept != test.kept || a["other"] != "z" {
				t.Errorf("annotations %v, want the identity: %v", a, test.kept)
			}
		})
	}
}

// TestCloudControllerManagers checks that cloud controller managers only run if the plan allows
// them. They use the name of the real cluster and would delete its routes.
func TestCloudControllerManagers(t *testing.T) {
	const in = `{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: ccm, namespace: kube-system}, spec: {template: {metadata: {labels: {k8s-app: ccm}}, spec: {containers: [{name: c, image: registry.k8s.io/provider-aws/cloud-controller-manager:v1, args: [--cluster-name=prod, --configure-cloud-routes=true]}]}}}}`
	r := drilled(t, in, drill.Options{})
	if spec := jsonOf(t, find(r, "DaemonSet", "ccm").Object); !strings.Contains(spec, `"nodeSelector":{"refloat.dev/drill":"nowhere"}`) || !changed(r, "KnownController") {
		t.Errorf("it runs: %s; changes %v", spec, r.Changes)
	}
	if find(r, "NetworkPolicy", "refloat-drill-open-ccm") != nil {
		t.Error("it may connect to the outside")
	}
	kept := drilled(t, in, drill.Options{Overrides: []drill.Override{{Kind: "DaemonSet", Action: drill.Keep, Reason: "a name of its own"}}})
	if spec := jsonOf(t, find(kept, "DaemonSet", "ccm").Object); strings.Contains(spec, "nowhere") || !changed(kept, "Allowed") {
		t.Errorf("the plan allows it: %s; changes %v", spec, kept.Changes)
	}
}

func TestNodeLabels(t *testing.T) {
	in := deployment("d", `{nodeSelector: {kubernetes.io/os: linux, karpenter.sh/nodepool: a, pool: b}, containers: [{name: c, image: x/y}]}`)
	karpenter := "\n---\n" + deployment("k", `{containers: [{name: c, image: karpenter}]}`)
	keep := []drill.Override{{Group: "apps", Kind: "Deployment", Name: "d", Action: drill.Keep}}
	for name, test := range map[string]struct {
		in      string
		o       drill.Options
		removed string
	}{
		"the nodes of the plan":      {in, drill.Options{}, ""},
		"Karpenter is stopped":       {in + karpenter, drill.Options{}, "karpenter.sh/nodepool"},
		"the plan keeps it":          {in + karpenter, drill.Options{Overrides: keep}, ""},
		"other nodes, also for kept": {in, drill.Options{Overrides: keep, OtherNodes: true}, "karpenter.sh/nodepool pool"},
	} {
		r := drilled(t, test.in, test.o)
		left, _, _ := unstructured.NestedStringMap(find(r, "Deployment", "d").Object, "spec", "template", "spec", "nodeSelector")
		removed := slices.DeleteFunc([]string{"kubernetes.io/os", "karpenter.sh/nodepool", "pool"}, func(key string) bool { return left[key] != "" })
		if strings.Join(removed, " ") != test.removed || changed(r, drill.NodesRule) != (test.removed != "") {
			t.Errorf("%s: removed %v; changes %v", name, removed, r.Changes)
		}
	}
}

func TestAVolumeOfOneNodeFitsOtherNodes(t *testing.T) {
	const in = `{apiVersion: v1, kind: PersistentVolume, metadata: {name: disk}, spec: {local: {path: /data},
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [pi]}]}]}}}}`
	for _, other := range []bool{false, true} {
		r := drilled(t, in, drill.Options{OtherNodes: other})
		affinity, _, _ := unstructured.NestedMap(find(r, "PersistentVolume", "disk").Object, "spec", "nodeAffinity")
		tied := strings.Contains(fmt.Sprint(affinity), "kubernetes.io/hostname")
		if affinity == nil || tied == other || changed(r, drill.NodesRule) != other {
			t.Errorf("other nodes: %v; the affinity is %v, and the changes are %v", other, affinity, r.Changes)
		}
	}
}

func TestAPodNeedsNoDeviceOfOtherNodes(t *testing.T) {
	in := deployment("d", `{containers: [{name: c, image: x/y,
  resources: {limits: {memory: 1Gi, example.com/gpu: 1}, requests: {example.com/gpu: 1}}}]}`)
	for _, other := range []bool{false, true} {
		r := drilled(t, in, drill.Options{OtherNodes: other})
		got := jsonOf(t, find(r, "Deployment", "d").Object)
		if strings.Contains(got, "example.com/gpu") == other || !strings.Contains(got, "1Gi") || changed(r, drill.NodesRule) != other {
			t.Errorf("other nodes: %v; the changes are %v, and the result is %s", other, r.Changes, got)
		}
	}
}

// Only the name of the class connects this claim to its volume, which the drill omits.
func TestAClassOfAnOmittedVolumeIsReplaced(t *testing.T) {
	const in = `{apiVersion: v1, kind: PersistentVolume, metadata: {name: share}, spec: {storageClassName: nas, nfs: {server: nas, path: /}}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data, namespace: a}, spec: {storageClassName: nas}}`
	r := drilled(t, in, drill.Options{OtherNodes: true})
	if got := jsonOf(t, find(r, "PersistentVolumeClaim", "data").Object); strings.Contains(got, "nas") {
		t.Errorf("the claim would stay pending: %s", got)
	}
}
