package pods

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests/cluster"
	"github.com/refloat-dev/refloat/manifests/kinds/workload"
	"github.com/refloat-dev/refloat/manifests/redact"
)

// Limits of a log. They leave room for other objects in the failure message of a run.
const (
	maxLines     = 10
	maxLineBytes = 300
	maxLogBytes  = 800
	maxReadBytes = 64 << 10
)

// secretsOf returns the secret values that the containers of a pod can read. The error says why they
// cannot be removed from its output.
func (in Inspector) secretsOf(ctx context.Context, pod *corev1.Pod) (*redact.Texts, error) {
	secrets := &redact.Texts{}
	if err := in.inline(pod, secrets); err != nil {
		return nil, err
	}
	spec, err := runtime.DefaultUnstructuredConverter.ToUnstructured(&pod.Spec)
	if err != nil {
		return nil, errors.New("the pod cannot be read")
	}
	read := map[string]bool{}
	for _, r := range workload.References(spec) {
		if r.Kind != cluster.Secret || r.Use == workload.ImagePull || r.Use == workload.Driver || read[r.Name] {
			continue
		}
		switch secret, err := in.Client.Get(ctx, core("secrets"), pod.Namespace, r.Name); {
		case err == nil:
			read[r.Name] = true
			secrets.AddSecret(secret)
		case !r.Optional || !apierrors.IsNotFound(err):
			return nil, fmt.Errorf("its Secret %s cannot be read", r.Name)
		}
	}
	return secrets, nil
}

// inline checks the secrets that a pod gets without a Secret.
func (in Inspector) inline(pod *corev1.Pod, secrets *redact.Texts) error {
	for _, v := range pod.Spec.Volumes {
		if v.CSI != nil && strings.Contains(v.CSI.Driver, "secret") {
			return fmt.Errorf("volume %s has secrets that Refloat cannot read", v.Name)
		}
	}
	for _, c := range slices.Concat(pod.Spec.InitContainers, pod.Spec.Containers) {
		values := slices.Concat(c.Command, c.Args)
		secrets.AddCredentials(strings.Join(values, " "))
		for _, variable := range c.Env {
			secrets.AddCredentials(variable.Value)
			if values = append(values, variable.Value); redact.CredentialName.MatchString(variable.Name) {
				secrets.Add(variable.Value)
			}
		}
		if slices.ContainsFunc(values, in.Confidential.Quoted) {
			return errors.New("its manifest contains a confidential value")
		}
	}
	return nil
}

func (in Inspector) log(ctx context.Context, pod *corev1.Pod, t trouble, secrets *redact.Texts) (message string, read bool) {
	o := cluster.LogOptions{Container: t.container, Previous: t.previous, Lines: maxLines, Bytes: maxReadBytes}
	raw, err := in.Client.Log(ctx, pod.Namespace, pod.Name, o)
	if gone := strings.HasPrefix(string(raw), "unable to retrieve container logs"); gone || err != nil {
		o.Previous = !o.Previous // the container may have restarted in the meantime
		raw, err = in.Client.Log(ctx, pod.Namespace, pod.Name, o)
	}
	if err != nil {
		return "its log cannot be read: " + text.Line(in.Confidential.Scrub(err.Error()), maxLineBytes), false
	}
	log := string(raw)
	if len(log) >= maxReadBytes { // the limit may have cut a secret in two
		log = log[:strings.LastIndexByte(log, '\n')+1] + "…"
	}
	return tail(redact.Output(log, in.Confidential, secrets)), true
}

// tail returns the last lines that fit, on one line.
func tail(log string) string {
	var lines []string
	room := maxLogBytes
	for _, line := range slices.Backward(strings.Split(log, "\n")) {
		line = text.Line(line, maxLineBytes)
		if room -= len(line); room < 0 || len(lines) == maxLines {
			break
		}
		if line != "" {
			lines = append(lines, line)
		}
	}
	if len(lines) == 0 {
		return "its log is empty"
	}
	slices.Reverse(lines)
	return "its log ends with: " + strings.Join(lines, " | ")
}
