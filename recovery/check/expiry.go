package check

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
	"sigs.k8s.io/cluster-api/util/secret"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests/check/expiry"
	"github.com/refloat-dev/refloat/manifests/check/lint"
	"github.com/refloat-dev/refloat/manifests/source/git"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/providers/capi/template"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/check/verdict"
)

// maxExpired limits the warnings about dates that have passed, so that others fit into the status.
const maxExpired = 4

// nothingExpires collects the dates of lint, and those that lint does not see: of the kept CA keys, of the plan's Secrets, of
// its allowed signers and of the cluster's manifests. Most dates that have passed are only warnings, because other checks
// use these credentials and fail if they are refused.
func nothingExpires(ctx context.Context, s *Subject) []Finding {
	dates, verify, unreadable := secretDates(ctx, s)
	if s.Manifests != nil {
		dates = append(dates, signerDates(verify, s.Manifests.Rendered.SignedBy, s.now)...)
		dates = append(dates, clusterDates(s.Manifests.Rendered.Cluster)...)
	}
	all := slices.Clone(s.caDates)
	var expired []string
	if s.linted != nil {
		expired = expiredInLint(s.linted, s.now)
		for _, one := range s.linted.Expiries {
			all = append(all, verdict.Expiry{Subject: one.Subject, At: one.At, Blocks: one.Severity == lint.Error})
		}
	}
	for _, one := range dates {
		if !s.now.Before(one.At) {
			one.Blocks = false
			expired = append(expired, expiredMessage(one.Subject, one.At, s.now))
		}
		all = append(all, one)
	}
	s.verdict.Expiries = all

	expired = verdict.Truncate(expired, maxExpired, "%d other credentials expired, too")
	return slices.Concat(expiredCA(s.caDates, s.now), unreadable, findingsOf(Warning, append(expired, verdict.Near(all, s.now)...)))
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
	add(plan.Cluster.ManagementClusterSecretRef, "spec.cluster.managementClusterSecretRef", secret.KubeconfigDataName)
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
	add(plan.Verify.AttestationSecretRef, "spec.verify.attestationSecretRef")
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

// secretDates reads the Secrets of the plan. It skips missing ones, which other checks report.
func secretDates(ctx context.Context, s *Subject) (dates []verdict.Expiry, verify *git.Verify, unreadable []Finding) {
	plan := s.scope().Spec
	for _, named := range secretsOf(plan) {
		read, err := s.Secret(ctx, s.scope(), named.name, named.field)
		if err != nil {
			unreadable = append(unreadable, unlessFault(err)...)
			continue
		}
		name := fmt.Sprintf("Secret %s/%s of %s", read.Namespace, read.Name, named.field)
		stated, invalid := expiry.Stated(read.Annotations)
		if invalid != nil {
			unreadable = append(unreadable, warning(fmt.Sprintf("%s: %v", name, invalid), "")...)
		}
		for _, d := range lint.Unsuppressed(append(stated, expiry.Data(inUse(read.Data, named.needed))...), read.Annotations) {
			blocks := slices.Contains(named.needed, d.Field) || d.Kind == expiry.Credential && len(named.needed) > 0
			dates = append(dates, verdict.Expiry{Subject: d.In(name), At: d.At, Blocks: blocks})
		}
	}
	if v := plan.Source.Verify; v != nil {
		signers, err := s.Secret(ctx, s.scope(), v.SecretRef.Name, "spec.source.verify.secretRef")
		if err != nil {
			return dates, nil, append(unreadable, unlessFault(err)...)
		}
		verify = git.VerifyFrom(git.VerifyMode(v.Mode), signers.Data)
	}
	return dates, verify, unreadable
}

func unlessFault(err error) []Finding {
	if recovery.AsFault(err) != nil {
		return nil
	}
	return failure(err)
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
func signerDates(verify *git.Verify, signedBy []git.Signature, now time.Time) (found []verdict.Expiry) {
	subject := func(method, key string) string { return fmt.Sprintf("%s key %s in spec.source.verify", method, key) }
	for _, s := range signedBy {
		if !s.Expires.IsZero() {
			found = append(found, verdict.Expiry{Subject: subject(s.Method, s.Key), At: s.Expires, Blocks: true})
		}
	}
	for _, key := range verify.Expiring() {
		signed := slices.ContainsFunc(signedBy, func(s git.Signature) bool { return s.Key == key.Key })
		if signed && key.Method == git.MethodSSH || !signed && now.Before(key.Expires) {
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

// expiredCA reports the dates of caDates that have passed. No other check would notice them.
func expiredCA(dates []verdict.Expiry, now time.Time) (found []Finding) {
	for _, one := range dates {
		if now.Before(one.At) {
			continue
		}
		finding := warning
		if one.Blocks {
			finding = blocker
		}
		found = append(found, finding(expiry.Sentence(one.Subject, one.At, now), "renew it, or set spec.cluster.ca of the plan to Rotate")...)
	}
	return found
}
