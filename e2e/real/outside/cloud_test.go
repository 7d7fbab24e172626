//go:build real

package outside

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	authenticationv1 "k8s.io/api/authentication/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/providers/local/assets"
	"github.com/refloat-dev/refloat/providers/local/controlplane"
)

const (
	emulator = "http://127.0.0.1:5000"
	example  = "../../../examples/providers/aws-ec2/"
)

// cloud is a sandbox with the unmodified AWS provider, whose calls go to the emulator.
type cloud struct {
	*world
	// manifests are those of the example, and planFile has its plan.
	manifests, planFile string
}

type fields = map[string]any

func startCloud(t *testing.T) *cloud {
	c := &cloud{world: newWorld(t), manifests: read(t, example+"cluster/cluster.yaml")}
	script, err := filepath.Abs("testdata/emulator.py")
	must(t, err)
	c.serve(emulator+"/test/inventory", []string{"MOTO_EC2_LOAD_DEFAULT_AMIS=false"}, "conda/bin/python", script, "5000")
	for _, role := range []string{"control-plane", "nodes"} {
		must(t, aws(t.Context(), "iam/create_instance_profile", fields{"InstanceProfileName": role + ".cluster-api-provider-aws.sigs.k8s.io"}, nil))
	}
	var image struct{ ImageID string }
	must(t, aws(t.Context(), "ec2/register_image", fields{"Name": "node", "RootDeviceName": "/dev/sda1", "Architecture": "x86_64"}, &image))

	c.StartSandbox("--with", "kubeadm")
	c.startProvider()
	c.startMachines()
	c.repo.Commit(map[string]string{"cluster/cluster.yaml": c.manifests, "state/shop.yaml": read(t, "testdata/shop.yaml")})
	c.planFile = filepath.Join(c.Dir, "plan.yaml")
	must(t, os.WriteFile(c.planFile, []byte(strings.NewReplacer(
		"namespace: fleet", "namespace: default", "https://git.example.com/platform/fleet.git", "file://"+c.repo.Git("rev-parse", "--show-toplevel"),
		"examples/providers/aws-ec2/", "", "examples/shop/clusters/dev", "state", "v1.35.8", assets.KubernetesVersion, "ami-0123456789abcdef0", image.ImageID,
	).Replace(read(t, example+"plan.yaml"))+"  teardown: {disposable: ObjectsAndVolumes}\n"), 0o600))
	return c
}

// aws calls the emulator, as in "ec2/create_volume".
func aws(ctx context.Context, method string, arguments fields, into any) error {
	return call(ctx, emulator+"/test/call/"+method, arguments, into)
}

// inventory has the tags of all resources of the emulator, by their IDs.
type inventory map[string]map[string]string

func (c *cloud) inventory() (now inventory) {
	must(c.t, call(c.t.Context(), emulator+"/test/inventory", nil, &now))
	return now
}

// assertHolds fails the test unless the emulator has exactly these resources and tags.
func (c *cloud) assertHolds(want inventory, when string) {
	c.t.Helper()
	got := c.inventory()
	all := maps.Clone(got)
	maps.Copy(all, want)
	for _, id := range slices.Sorted(maps.Keys(all)) {
		if (got[id] == nil) != (want[id] == nil) || !maps.Equal(got[id], want[id]) {
			c.t.Errorf("%s, the emulator has %s as %#v; want %#v", when, id, got[id], want[id])
		}
	}
	c.t.Logf("%s, the emulator has %d resources; before it had %d", when, len(got), len(want))
}

// startProvider installs the provider as clusterctl would, but runs it as a process, with its own rights and webhooks.
func (c *cloud) startProvider() {
	ctx, dir := c.t.Context(), c.t.TempDir()
	keys, err := controlplane.GenerateAuthorities("webhooks", time.Now())
	must(c.t, err)
	serving, err := keys.ServerPair("webhooks", time.Now())
	must(c.t, err)
	objects, err := testenv.Kustomize(filepath.Join(programs, "aws-config", "default"))
	must(c.t, err)
	objects = slices.DeleteFunc(objects, func(u *unstructured.Unstructured) bool {
		return slices.Contains([]string{"Deployment", "Service", "Secret", "Certificate", "Issuer"}, u.GetKind())
	})
	for _, u := range objects {
		toLoopback(c.t, u, keys.CA.Cert)
	}
	must(c.t, testenv.Apply(ctx, c.Config(), objects))
	token, err := c.Management().CoreV1().ServiceAccounts("capa-system").CreateToken(ctx, "capa-controller-manager",
		&authenticationv1.TokenRequest{Spec: authenticationv1.TokenRequestSpec{ExpirationSeconds: new(int64(24 * 3600))}}, metav1.CreateOptions{})
	must(c.t, err)
	config := rest.AnonymousClientConfig(c.Config())
	kubeconfig := fmt.Sprintf(`{apiVersion: v1, kind: Config, current-context: a, contexts: [{name: a, context: {cluster: a, user: a}}],
  clusters: [{name: a, cluster: {server: %q, certificate-authority-data: %s}}], users: [{name: a, user: {token: %s}}]}`,
		config.Host, base64.StdEncoding.EncodeToString(config.CAData), token.Status.Token)
	for name, content := range map[string][]byte{"tls.crt": serving.Cert, "tls.key": serving.Key, "kubeconfig": []byte("---\n" + kubeconfig)} {
		must(c.t, os.WriteFile(filepath.Join(dir, name), content, 0o600))
	}
	c.serve("http://127.0.0.1:9540/readyz",
		[]string{"AWS_ACCESS_KEY_ID=test", "AWS_SECRET_ACCESS_KEY=test", "AWS_REGION=eu-west-1", "AWS_EC2_METADATA_DISABLED=true", "AWS_ENDPOINT_URL=" + emulator},
		"aws-provider", "--kubeconfig", filepath.Join(dir, "kubeconfig"), "--webhook-port=9543", "--webhook-cert-dir", dir,
		"--health-addr=127.0.0.1:9540", "--diagnostics-address=0", "--feature-gates=EKS=false,MachinePool=false")
}

var (
	// withDefault matches a variable of clusterctl, and service the place of a webhook.
	withDefault = regexp.MustCompile(`\$\{\w+:=([^}]*)\}`)
	service     = regexp.MustCompile(`("caBundle":"[^"]*",)?"service":\{[^}]*"path":"([^"]*)"[^}]*\}`)
)

// toLoopback points the webhooks of an object to the process of the provider.
func toLoopback(t *testing.T, u *unstructured.Unstructured, ca []byte) {
	unstructured.RemoveNestedField(u.Object, "metadata", "annotations") // they are for cert-manager and IAM
	text, err := json.Marshal(u)
	must(t, err)
	text = withDefault.ReplaceAll(text, []byte("$1"))
	must(t, u.UnmarshalJSON(service.ReplaceAll(text, []byte(`"url":"https://127.0.0.1:9543$2","caBundle":"`+base64.StdEncoding.EncodeToString(ca)+`"`))))
}
