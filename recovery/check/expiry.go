package check

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
	"sigs.k8s.io/cluster-api/util/secret"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests/decay/expiry"
	"github.com/refloat-dev/refloat/manifests/lint"
	"github.com/refloat-dev/refloat/manifests/source"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/providers/capi/template"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/check/verdict"
)

// maxExpired limits the warnings about dates that have passed, so that others fit into the status.
const maxExpired = 4

// expiring adds the dates that lint does not see: those of the plan's Secrets, of its allowed signers and of
// the cluster's manifests. A date that has passed is only a warning, because other steps use these
// credentials and fail if they are refused.
func (e *evaluation) expiring(ctx context.Context) error {
	found, verify, err := e.secretDates(ctx)
	if e.manifests != nil {
		found = append(found, signerDates(verify, e.manifests.Rendered.SignedBy, e.facts.Now)...)
		found = append(found, clusterDates(e.manifests.Rendered.Cluster)...)
	}
	for _, one := range found {
		e.record(one)
	}
	for _, message := range verdict.Truncate(e.expired, maxExpired, "%d other credentials expired, too") {
		e.warn(verdict.CheckExpiry, message)
	}
	return err
}

func (e *evaluation) record(one verdict.Expiry) {
	if !e.facts.Now.Before(one.At) {
		one.Blocks = false
		e.expired = append(e.expired, expiredMessage(one.Subject, one.At, e.facts.Now))
	}
	e.facts.Expiries = append(e.facts.Expiries, one)
}

func expiredMessage(subject string, at, now time.Time) string {
	return expiry.Sentence(subject, at, now) + "; replace it"
}

// expiredInLint returns the lint warnings about dates that have passed. They are listed and not only
// counted, because refloat lint cannot show those in encrypted and bootstrap Secrets.
func expiredInLint(report *lint.Report, now time.Time) (messages []string) {
	for _, one := range report.Expiries {
		if lint.AboutExpiry(one.Rule) && one.Severity != lint.Error && !now.Before(one.At) {
			messages = append(messages, expiredMessage(one.Subject, one.At, now))
		}
	}
	return messages
}

// planSecret is a Secret that a plan names.
type planSecret struct {
	name, field string
	// needed are the keys without which a rebuild fails.
	needed []string
}

// secretsOf returns the Secrets of a plan, except the bootstrap Secrets and the allowed signers.
func secretsOf(plan v1beta1.RecoveryPlanSpec) (all []planSecret) {
	add := func(ref *v1beta1.LocalSecretReference, field string, needed ...string) {
		if ref != nil && !slices.ContainsFunc(all, func(s planSecret) bool { return s.name == ref.Name }) {
			all = append(all, planSecret{ref.Name, field, needed})
		}
	}
	login := []string{"password", "bearerToken", "ca.crt", "caFile"}
	if m := plan.Cluster.ManagementCluster; m != nil {
		add(&m.KubeConfig.SecretRef, "spec.cluster.managementCluster", secret.KubeconfigDataName)
	}
	for _, m := range plan.DependencyMirrors {
		add(m.SecretRef, "spec.dependencyMirrors", login...)
	}
	if len(plan.Source.Mirrors) > 0 {
		login = nil // another remote may still answer
	}
	add(plan.Source.SecretRef, "spec.source", login...)
	for _, m := range plan.Source.Mirrors {
		add(m.SecretRef, "spec.source.mirrors")
	}
	if a := plan.Verify.Attestation; a != nil {
		add(&a.SecretRef, "spec.verify.attestation")
	}
	if f := plan.Failover; f != nil {
		if f.Fence.Hook != nil {
			add(f.Fence.Hook.SecretRef, "spec.failover")
		}
		for _, s := range f.Switch {
			add(s.SecretRef, "spec.failover")
		}
	}
	return all
}

// secretDates reads the Secrets of the plan. It skips missing ones, which other steps report.
func (e *evaluation) secretDates(ctx context.Context) (found []verdict.Expiry, verify *source.Verify, err error) {
	plan := e.run.Status.Pinned.Plan
	for _, named := range secretsOf(plan) {
		s, failed := e.Secret(ctx, e.run, named.name, named.field)
		if failed != nil {
			err = cmp.Or(err, unlessFault(failed))
			continue
		}
		name := fmt.Sprintf("Secret %s/%s of %s", s.Namespace, s.Name, named.field)
		stated, invalid := expiry.Stated(s.Annotations)
		if invalid != nil {
			e.warn(verdict.CheckExpiry, fmt.Sprintf("%s: %v", name, invalid))
		}
		for _, d := range lint.Unsuppressed(append(stated, expiry.Data(inUse(s.Data, named.needed))...), s.Annotations) {
			blocks := slices.Contains(named.needed, d.Field) || d.Kind == expiry.Credential && len(named.needed) > 0
			found = append(found, verdict.Expiry{Subject: d.In(name), At: d.At, Blocks: blocks})
		}
	}
	if v := plan.Source.Verify; v != nil {
		s, failed := e.Secret(ctx, e.run, v.SecretRef.Name, "spec.source.verify.secretRef")
		if failed != nil {
			return found, nil, cmp.Or(err, unlessFault(failed))
		}
		verify = source.VerifyFrom(source.VerifyMode(v.Mode), s.Data)
	}
	return found, verify, err
}

func unlessFault(err error) error {
	if recovery.AsFault(err) != nil {
		return nil
	}
	return err
}

// inUse returns the data of a Secret. A kubeconfig among the needed keys has only its current context.
func inUse(data map[string][]byte, needed []string) map[string][]byte {
	data = maps.Clone(data)
	for _, key := range needed {
		config, err := clientcmd.Load(data[key])
		if err != nil || clientcmdapi.MinifyConfig(config) != nil {
			continue
		}
		if current, err := clientcmd.Write(*config); err == nil {
			data[key] = current
		}
	}
	return data
}

// signerDates returns the dates of the allowed signers. Only that of an OpenPGP signature on the commit
// ends rebuilds. Other keys that have expired are retired, and need no warning.
func signerDates(verify *source.Verify, signedBy []source.Signature, now time.Time) (found []verdict.Expiry) {
	subject := func(method, key string) string { return fmt.Sprintf("%s key %s in spec.source.verify", method, key) }
	for _, s := range signedBy {
		if !s.Expires.IsZero() {
			found = append(found, verdict.Expiry{Subject: subject(s.Method, s.Key), At: s.Expires, Blocks: true})
		}
	}
	for _, key := range verify.Expiring() {
		signed := slices.ContainsFunc(signedBy, func(s source.Signature) bool { return s.Key == key.Key })
		if signed && key.Method == source.MethodSSH || !signed && now.Before(key.Expires) {
			found = append(found, verdict.Expiry{Subject: subject(key.Method, key.Key), At: key.Expires})
		}
	}
	return found
}

// clusterDates returns the dates in the Cluster API manifests.
func clusterDates(sources []template.Source) (found []verdict.Expiry) {
	for _, s := range sources {
		stated, _ := expiry.Stated(s.Object.GetAnnotations()) // without a date if it is invalid
		name := fmt.Sprintf("%s %s of the cluster's manifests", s.Object.GetKind(), s.Object.GetName())
		for _, d := range lint.Unsuppressed(append(stated, expiry.Object(s.Object.Object)...), s.Object.GetAnnotations()) {
			found = append(found, verdict.Expiry{Subject: d.In(name), At: d.At})
		}
	}
	return found
}

// caDates returns the dates of the CA keys that the new cluster gets. Its API server works without a valid
// CA for the front proxy.
func caDates(cluster string, keys capi.CAKeys) (found []verdict.Expiry) {
	for _, purpose := range slices.Sorted(maps.Keys(keys)) {
		for _, d := range expiry.Value(secret.TLSCrtDataName, string(keys[purpose][secret.TLSCrtDataName])) {
			found = append(found, verdict.Expiry{
				Subject: "kept certificate " + secret.Name(cluster, secret.Purpose(purpose)), At: d.At, Blocks: purpose != string(secret.FrontProxyCA),
			})
		}
	}
	return found
}

// keptCA adds the dates of caDates. No other step would notice that one has passed.
func (e *evaluation) keptCA(dates []verdict.Expiry) {
	for _, one := range dates {
		e.facts.Expiries = append(e.facts.Expiries, one)
		if !e.facts.Now.Before(one.At) {
			e.facts.Faults = append(e.facts.Faults, verdict.Fault{Check: verdict.CheckExpiry, Warning: !one.Blocks,
				Message: expiry.Sentence(one.Subject, one.At, e.facts.Now) + "; renew it, or set spec.cluster.ca of the plan to Rotate"})
		}
	}
}
