package controller

import (
	"context"
	"fmt"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery/detect"
	"github.com/refloat-dev/refloat/recovery/detect/probe"
)

// effectiveSignals returns the signals of a policy. The default is the API server.
func effectiveSignals(policy *v1beta1.FailoverPolicy) []v1beta1.Signal {
	if len(policy.Spec.Unhealthy.Signals) > 0 {
		return policy.Spec.Unhealthy.Signals
	}
	return []v1beta1.Signal{{Name: detect.DefaultSignal, APIServer: &v1beta1.APIServerSignal{}}}
}

// probe starts the probes of a policy. A reading that changes a signal triggers a reconcile of the
// policy.
func (r *Reconciler) probe(ctx context.Context, policy *v1beta1.FailoverPolicy, access probe.Access, what subject) (wait func()) {
	var running sync.WaitGroup
	key := client.ObjectKeyFromObject(policy)
	for _, signal := range effectiveSignals(policy) {
		how := timingOf(&signal)
		onReading := func(reading detect.Reading) {
			before := r.board.track(key, signal.Name)
			was := before.Sample(signal.Name, how, reading.At)
			r.board.report(key, what, signal.Name, reading)
			is := before.Next(reading).Sample(signal.Name, how, reading.At)
			if was.Pending || was.State != is.State || was.Message != is.Message {
				r.call(key)
			}
		}
		switch {
		case signal.APIServer != nil:
			p := &probe.APIServer{Access: access, Interval: how.Every, Clock: r.Clock, Report: onReading}
			running.Go(func() { p.Run(ctx) })
		case signal.HTTP != nil:
			p := &probe.HTTP{
				URL: signal.HTTP.URL, Status: int(signal.HTTP.Status), Secret: r.secretOf(policy.Namespace, signal.HTTP.SecretRef),
				Interval: how.Every, Clock: r.Clock, Report: onReading,
			}
			running.Go(func() { p.Run(ctx) })
		}
	}
	return running.Wait
}

// secretOf returns a function that reads the token and the CA from a Secret.
func (r *Reconciler) secretOf(namespace string, ref *v1beta1.LocalSecretReference) func(context.Context) (string, []byte, error) {
	return func(ctx context.Context) (string, []byte, error) {
		if ref == nil {
			return "", nil, nil
		}
		secret := &corev1.Secret{}
		if err := r.Reader.Get(ctx, client.ObjectKey{Namespace: namespace, Name: ref.Name}, secret); err != nil {
			return "", nil, fmt.Errorf("read Secret %s: %w", ref.Name, err)
		}
		if secret.Type == corev1.SecretTypeServiceAccountToken {
			return "", nil, fmt.Errorf("Secret %s has a service account token, which Refloat does not send", ref.Name)
		}
		return string(secret.Data["token"]), secret.Data["ca.crt"], nil
	}
}

func (r *Reconciler) samples(policy *v1beta1.FailoverPolicy, seen capi.Observation, now time.Time) []detect.Sample {
	key := client.ObjectKeyFromObject(policy)
	var out []detect.Sample
	for _, signal := range effectiveSignals(policy) {
		if signal.Condition != "" {
			out = append(out, ofCondition(signal, seen))
		} else {
			out = append(out, r.board.track(key, signal.Name).Sample(signal.Name, timingOf(&signal), now))
		}
	}
	return out
}

// timingOf returns the interval and timeouts of a signal that is probed.
func timingOf(signal *v1beta1.Signal) detect.ProbeTiming {
	timeout := probe.Timeout
	if signal.APIServer != nil {
		timeout = probe.Longest
	}
	return detect.ProbeTiming{
		Every:            detect.OrDefault(signal.Interval, detect.DefaultInterval),
		Timeout:          timeout,
		UnreachableAfter: detect.OrDefault(signal.UnreachableAfter, detect.DefaultUnreachableAfter),
	}
}

// timingsOf returns the signals that are probed regularly and can be late.
func timingsOf(policy *v1beta1.FailoverPolicy) map[string]detect.ProbeTiming {
	all := map[string]detect.ProbeTiming{}
	for _, signal := range effectiveSignals(policy) {
		if signal.APIServer != nil || signal.HTTP != nil {
			all[signal.Name] = timingOf(&signal)
		}
	}
	return all
}

// ofCondition returns the sample of a Cluster API condition. Only False is a failure: before the
// first check it is Unknown.
func ofCondition(signal v1beta1.Signal, seen capi.Observation) detect.Sample {
	s := detect.Sample{
		Name:    signal.Name,
		State:   v1beta1.SignalUnknown,
		Message: fmt.Sprintf("Cluster API does not report %s", signal.Condition),
	}
	c := meta.FindStatusCondition(seen.Conditions, string(signal.Condition))
	if c == nil {
		return s
	}
	s.Since, s.Message = c.LastTransitionTime.Time, ""
	switch c.Status {
	case metav1.ConditionTrue:
		s.State = v1beta1.SignalHealthy
	case metav1.ConditionFalse:
		s.State, s.Message = v1beta1.SignalFailing, fmt.Sprintf("%s is False: %s", c.Type, c.Reason)
	case metav1.ConditionUnknown:
		s.Message = fmt.Sprintf("%s is Unknown: %s", c.Type, c.Reason)
	}
	return s
}
