package hostpods

import (
	"context"
	"fmt"
	"strings"

	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
	"k8s.io/utils/ptr"
)

// tokenSeconds outlasts every test, because the token is not renewed.
const tokenSeconds = 24 * 60 * 60

// writeKubeconfig writes a kubeconfig for the ServiceAccount and the namespace of a pod, and creates its directory.
func (k *Kubelet) writeKubeconfig(ctx context.Context, pod *corev1.Pod, file string) error {
	request := &authenticationv1.TokenRequest{Spec: authenticationv1.TokenRequestSpec{ExpirationSeconds: new(int64(tokenSeconds))}}
	accounts := k.client.CoreV1().ServiceAccounts(pod.Namespace)
	answer, err := accounts.CreateToken(ctx, pod.Spec.ServiceAccountName, request, metav1.CreateOptions{})
	if err != nil {
		return fmt.Errorf("get a token: %w", err)
	}
	const name = "pod"
	return clientcmd.WriteToFile(clientcmdapi.Config{
		Clusters:       map[string]*clientcmdapi.Cluster{name: {Server: k.Config.Host, CertificateAuthorityData: k.Config.CAData}},
		AuthInfos:      map[string]*clientcmdapi.AuthInfo{name: {Token: answer.Status.Token}},
		Contexts:       map[string]*clientcmdapi.Context{name: {Cluster: name, AuthInfo: name, Namespace: pod.Namespace}},
		CurrentContext: name,
	}, file)
}

// variables returns the variables of a container as NAME=VALUE. It fails if a key that is not optional is missing.
func (k *Kubelet) variables(ctx context.Context, pod *corev1.Pod, c corev1.Container) (variables []string, err error) {
	for _, v := range c.Env {
		value, found, optional := v.Value, true, false
		switch from := v.ValueFrom; {
		case from == nil:
		case from.FieldRef != nil:
			value, found = map[string]string{"metadata.name": pod.Name, "metadata.namespace": pod.Namespace}[from.FieldRef.FieldPath]
		case from.SecretKeyRef != nil:
			value, found = k.secretKey(ctx, pod.Namespace, from.SecretKeyRef)
			optional = ptr.Deref(from.SecretKeyRef.Optional, false)
		case from.ConfigMapKeyRef != nil:
			value, found = k.configMapKey(ctx, pod.Namespace, from.ConfigMapKeyRef)
			optional = ptr.Deref(from.ConfigMapKeyRef.Optional, false)
		default: // the limits of a container do not apply here
			continue
		}
		if found {
			variables = append(variables, v.Name+"="+value)
		} else if !optional {
			return nil, fmt.Errorf("the value of variable %s is missing", v.Name)
		}
	}
	return variables, nil
}

func (k *Kubelet) secretKey(ctx context.Context, namespace string, ref *corev1.SecretKeySelector) (string, bool) {
	secret, err := k.client.CoreV1().Secrets(namespace).Get(ctx, ref.Name, metav1.GetOptions{})
	if err != nil {
		return "", false
	}
	value, found := secret.Data[ref.Key]
	return string(value), found
}

func (k *Kubelet) configMapKey(ctx context.Context, namespace string, ref *corev1.ConfigMapKeySelector) (string, bool) {
	configMap, err := k.client.CoreV1().ConfigMaps(namespace).Get(ctx, ref.Name, metav1.GetOptions{})
	if err != nil {
		return "", false
	}
	value, found := configMap.Data[ref.Key]
	return value, found
}

// expand replaces $(NAME) in arguments.
func expand(arguments, variables []string) (expanded []string) {
	var pairs []string
	for _, variable := range variables {
		name, value, _ := strings.Cut(variable, "=")
		pairs = append(pairs, "$("+name+")", value)
	}
	replacer := strings.NewReplacer(pairs...)
	for _, argument := range arguments {
		expanded = append(expanded, replacer.Replace(argument))
	}
	return expanded
}
