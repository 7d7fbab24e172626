package controller

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/report"
)

// stateSecret is the Secret that a controller creates in each cluster of a team, unless the cluster got a copy.
var stateSecret = v1beta1.KeptSecret{Namespace: "shop", Name: "state"}

// secretCopies is what users can expect of the store for the kept Secret of a cluster.
type secretCopies struct {
	// promised is true if a run had to save the Secret.
	promised bool
	// recent has the value of that time and all later ones, which other runs may have saved. all has the earlier ones, too.
	recent, all []string
	// thinned is true if a single file was deleted since then. That is how users choose an older copy.
	thinned bool
	// unlisted is true if users have put a record in place that does not list the Secret.
	unlisted bool
}

func (t *team) copiesOf(cluster string) *secretCopies {
	if t.copies[cluster] == nil {
		t.copies[cluster] = &secretCopies{}
	}
	return t.copies[cluster]
}

// WriteBootstrapSecrets notes the copy that a new cluster gets.
func (b branches) WriteBootstrapSecrets(ctx context.Context, target engine.Target, secrets []engine.BootstrapSecret) error {
	err := b.scripted.WriteBootstrapSecrets(ctx, target, secrets)
	if err == nil && len(secrets) > 0 {
		b.t.given = string(secrets[0].Secret.Data["key"])
		b.t.values[target.Config.Host] = b.t.given
	}
	return err
}

// Apply starts the controller that creates the Secret.
func (b branches) Apply(
	ctx context.Context, rendered *engine.Rendered, target engine.Target, limits engine.ApplyLimits, tell func(recovery.Activity),
) ([]report.Object, error) {
	if b.t.values[target.Config.Host] == "" {
		b.t.generate(target.Config.Host)
	}
	return b.scripted.Apply(ctx, rendered, target, limits, tell)
}

func (t *team) generate(host string) {
	t.generated++
	t.values[host] = fmt.Sprint("value-", t.generated)
}

// renewSecret changes the Secret in the cluster of a plan, as its controller does from time to time.
func (t *team) renewSecret(name string) {
	if plan := t.planNamed(name); plan != nil && t.valueIn(plan.Spec.Cluster.Name) != "" {
		t.generate(t.hostOf(plan.Spec.Cluster.Name))
		t.noteValue(plan.Spec.Cluster.Name)
	}
}

// hostOf returns the address of a cluster's API server; empty if it has none.
func (w *world) hostOf(cluster string) string {
	kubeconfig := &corev1.Secret{}
	if !w.get(cluster+"-kubeconfig", kubeconfig) {
		return ""
	}
	config, err := clientcmd.Load(kubeconfig.Data["value"])
	w.must(err)
	return config.Clusters[config.Contexts[config.CurrentContext].Cluster].Server
}

func (t *team) valueIn(cluster string) string { return t.values[t.hostOf(cluster)] }

func (t *team) noteValue(cluster string) {
	if value, copies := t.valueIn(cluster), t.copiesOf(cluster); value != "" {
		copies.recent = append(copies.recent, value)
		copies.all = append(copies.all, value)
	}
}

// mustBeSaved notes that a run had to save a value, so that no later cluster may get an earlier one.
func (t *team) mustBeSaved(cluster, value string) {
	if copies := t.copiesOf(cluster); value != "" {
		*copies = secretCopies{promised: true, recent: []string{value}, all: append(copies.all, value)}
	}
}

// serveSecret adds the Secret to the API servers of the fake, which answer only probes.
func (t *team) serveSecret(_ context.Context, admin *rest.Config, _ capi.Role, _ ...rbacv1.PolicyRule) (*rest.Config, error) {
	config := rest.CopyConfig(admin)
	config.Wrap(func(next http.RoundTripper) http.RoundTripper { return secretServer{next, t.values[admin.Host]} })
	return config, nil
}

type secretServer struct {
	next  http.RoundTripper
	value string
}

func (s secretServer) RoundTrip(request *http.Request) (*http.Response, error) {
	if s.value == "" || !strings.HasSuffix(request.URL.Path, "/secrets/"+stateSecret.Name) {
		return s.next.RoundTrip(request)
	}
	out := httptest.NewRecorder()
	out.Header().Set("Content-Type", "application/json")
	err := json.NewEncoder(out).Encode(corev1.Secret{
		APIVersion: "v1", Kind: "Secret",
		Namespace: stateSecret.Namespace, Name: stateSecret.Name,
		Data: map[string][]byte{"key": []byte(s.value)},
	})
	return out.Result(), err
}

// judgeSecret fails if a run gave its new cluster another copy than docs/reference/secrets.md promises.
func (t *team) judgeSecret(run *v1beta1.RecoveryRun, before situation) {
	if run.Status.Pinned == nil {
		return
	}
	if run.Spec.Operation == v1beta1.OperationDrill {
		if t.given != "" {
			t.t.Fatalf("the drill of plan %s got a kept Secret", before.plan.Name)
		}
		return
	}
	from, to := recovery.OutgoingSide(run), recovery.IncomingSide(run)
	for uid, cluster := range before.healthy {
		if t.deleted[uid] && graceful(run) && len(from.Spec.KeptSecrets) > 0 {
			t.mustBeSaved(cluster.name, cluster.secret)
		}
	}
	target := run.Status.Target
	verified := target != nil && run.Status.RecoveredAt != nil && len(to.Spec.KeptSecrets) > 0
	if verified && t.owners[target.UID] == "" {
		if broken := t.judgeCopy(run, t.copiesOf(from.Cluster), t.copiesOf(to.Cluster)); broken != "" {
			t.t.Fatalf("%s of plan %s created cluster %s %s", run.Spec.Operation, before.plan.Name, to.Cluster, broken)
		}
	}
	t.noteValue(to.Cluster)
	if verified && run.Status.Failure == nil && t.files.fault == nil {
		t.mustBeSaved(to.Cluster, t.valueIn(to.Cluster))
	}
}

// judgeCopy returns the rule that a run broke with the Secret of its new cluster; empty if it broke none. The copies
// of the old cluster and those of the new one differ only in a failover.
func (t *team) judgeCopy(run *v1beta1.RecoveryRun, old, own *secretCopies) string {
	told := slices.ContainsFunc(run.Status.Phases, func(p v1beta1.PhaseRecord) bool {
		return strings.Contains(p.Message, "no copy was found") || strings.Contains(p.Message, "not all were kept")
	})
	// Nothing delays the failover from a dead cluster, and only the record can tell that the store lacks a copy.
	hurried := recovery.FailsOver(run) && !graceful(run) && (t.files.fault != nil || t.files.spoiled)
	due := func(c *secretCopies) bool { return c.promised && !hurried && !(c.unlisted && t.files.spoiled) }
	fits := func(c *secretCopies) bool {
		return slices.Contains(c.recent, t.given) || c.thinned && slices.Contains(c.all, t.given)
	}
	switch {
	case t.given == "" && (due(old) || due(own)):
		return "without the kept Secret that was saved"
	case t.given == "" && !told:
		return "without its kept Secret, and did not say so"
	case t.given == "" || fits(old):
		return ""
	case !fits(own) || due(old) || old.promised && !old.unlisted && !told:
		return fmt.Sprintf("with %s of its kept Secret instead of one of %v", t.given, old.recent)
	}
	return ""
}

// graceful reports whether the user of a run expects that the old cluster works.
func graceful(run *v1beta1.RecoveryRun) bool {
	return run.Spec.Expect.State == "" || run.Spec.Expect.State == v1beta1.ExpectAlive
}
