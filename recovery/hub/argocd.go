package hub

import (
	"context"
	"encoding/json"
	"fmt"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/recovery"
)

const (
	argoSecretType = "argocd.argoproj.io/secret-type"
	argoSkip       = "argocd.argoproj.io/skip-reconcile"
	argoInCluster  = "https://kubernetes.default.svc"
)

var applications = schema.GroupVersionResource{Group: "argoproj.io", Version: "v1alpha1", Resource: "applications"}

var argoCDKind = kind{
	resource: secretsResource,
	step:     (*session).argoCD,
}

func (s *session) argoCD(ctx context.Context) (recovery.Answer, error) {
	secret, err := s.editSecret(ctx, func(secret *corev1.Secret) error {
		switch {
		case secret.Labels[argoSecretType] != "cluster":
			return refused("%s on the hub is not a cluster Secret of Argo CD: it lacks the label %s=cluster", s.secretName(), argoSecretType)
		case sameServer(string(secret.Data["server"]), argoInCluster):
			return refused("%s on the hub is for the cluster that Argo CD runs on; name the Secret of Cluster %s", s.secretName(), s.Cluster)
		case s.Step == v1beta1.CallDetach:
			if skips, _ := strconv.ParseBool(secret.Annotations[argoSkip]); !skips {
				delete(secret.Annotations, argoSkip) // "false" is not the pause of a user
			}
			pause(secret, argoSkip)
			return nil
		}
		unpause(secret, argoSkip)
		if s.Step == v1beta1.CallReattach {
			return nil
		}
		c, err := s.credentials(ctx, lastingToken)
		if err != nil {
			return err
		}
		return pointTo(secret, s.Cluster, c)
	})
	if err != nil {
		return recovery.Answer{}, err
	}
	if s.Step != v1beta1.CallRegister {
		return s.toggled(s.secretName()), nil
	}
	message := fmt.Sprintf("%s points to %s", s.secretName(), secret.Data["server"])
	return recovery.Answer{Message: message, Warning: s.stranded(ctx, secret)}, nil
}

// pointTo replaces the address, the CA and the credentials in a cluster Secret. Everything else stays.
func pointTo(secret *corev1.Secret, cluster string, c credentials) (err error) {
	var config map[string]any
	if raw := secret.Data["config"]; len(raw) > 0 && json.Unmarshal(raw, &config) != nil { // the error may quote a token
		return refused("key config of Secret %s/%s on the hub is not a JSON object", secret.Namespace, secret.Name)
	}
	if config == nil {
		config = map[string]any{}
	}
	for _, login := range []string{"username", "password", "awsAuthConfig", "execProviderConfig"} {
		delete(config, login)
	}
	config["bearerToken"] = c.token
	config["tlsClientConfig"] = struct {
		Insecure   bool   `json:"insecure"`
		ServerName string `json:"serverName,omitempty"`
		CAData     []byte `json:"caData,omitempty"`
	}{ServerName: c.serverName, CAData: c.ca}
	if old := string(secret.Data["server"]); old != "" && !sameServer(old, c.server) {
		annotate(secret, keys.AnnotationPreviousServer, old)
	}
	if len(secret.Data["name"]) == 0 {
		secret.Data["name"] = []byte(cluster)
	}
	secret.Data["server"] = []byte(c.server)
	secret.Data["config"], err = json.Marshal(config)
	return err
}

func sameServer(a, b string) bool { return strings.TrimRight(a, "/") == strings.TrimRight(b, "/") }

// stranded returns a warning about Applications that name the previous address. Refloat does not
// edit them, because they come from Git. An ApplicationSet updates its own.
func (s *session) stranded(ctx context.Context, secret *corev1.Secret) string {
	old := secret.Annotations[keys.AnnotationPreviousServer]
	if old == "" {
		return ""
	}
	var names []string
	err := s.each(ctx, applications, secret.Namespace, func(app *unstructured.Unstructured) {
		server := nested.String(app.Object, "spec", "destination", "server")
		owner := metav1.GetControllerOf(app)
		if sameServer(server, old) && (owner == nil || owner.Kind != "ApplicationSet") {
			names = append(names, app.GetName())
		}
	})
	switch {
	case err != nil:
		return fmt.Sprintf("Applications may still use the old address %s: %v", old, err)
	case len(names) > 0:
		return fmt.Sprintf("Applications still use the old address %s: %s; set their destination.name to %s",
			old, recovery.Some(names), secret.Data["name"])
	}
	return ""
}
