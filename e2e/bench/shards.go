package main

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net/http"
	"path/filepath"
	"strings"
	"time"

	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/lightfleet"
	"github.com/refloat-dev/refloat/providers/local/controlplane"
	"github.com/refloat-dev/refloat/recovery/shard"
)

// benchShards compares a night of one controller with one of two shards and their coordinator. Then it kills a shard.
func benchShards(ctx context.Context, out io.Writer, s settings) error {
	one, cachedByOne, err := s.nightOfAll(ctx, nil, "--shards=0")
	if err != nil {
		return err
	}
	var resumed time.Duration
	kill := func(ctx context.Context, v version, f *lightfleet.Fleet, all []*controller) (err error) {
		resumed, err = afterKill(ctx, v, f, all[0], s.scale.plans)
		return err
	}
	two, cached, err := s.nightOfAll(ctx, kill, "--shard=0", "--shard=1", "--shards=2")
	if err != nil {
		return err
	}
	for i, name := range []string{"first", "second", "coordinator"} {
		figure(out, "shards."+name+"_cpu", 100*two.cpu[i]/one.cpu[0], "%")
		figure(out, "shards."+name+"_cached_objects", 100*cached[i]/cachedByOne[0], "%")
	}
	figure(out, "shards.verified", float64(two.verified), "clusters")
	figure(out, "shards.done_twice", float64(two.repeated), "clusters")
	figure(out, "shards.resumed_after_kill", resumed.Seconds(), "s")
	return nil
}

// nightOfAll starts a controller with each flag. It also returns how many objects each has in its cache.
func (s settings) nightOfAll(
	ctx context.Context,
	then func(context.Context, version, *lightfleet.Fleet, []*controller) error,
	flags ...string,
) (n night, cached []float64, err error) {
	var (
		build     version
		all       []*controller
		addresses []string
	)
	if build.refloat, err = built(); err != nil {
		return n, nil, err
	}
	n, err = s.nightOf(ctx, build, s.scale.plans, func(ctx context.Context, v version, f *lightfleet.Fleet) ([]*controller, error) {
		for _, flag := range flags {
			port, err := controlplane.ReservePort(ctx, filepath.Join(f.Dir, "metrics"+flag))
			if err != nil {
				return nil, err
			}
			addresses = append(addresses, fmt.Sprint("127.0.0.1:", port))
			c, err := v.startOn(ctx, f, flag, "--metrics-addr="+addresses[len(addresses)-1])
			if err != nil {
				return nil, err
			}
			all = append(all, c)
		}
		return all, nil
	}, func(ctx context.Context, f *lightfleet.Fleet) (err error) {
		if cached, err = cachedObjects(ctx, f, addresses); err != nil || then == nil {
			return err
		}
		return then(ctx, build, f, all)
	})
	return n, cached, err
}

// cachedObjects reads the metric of each controller.
func cachedObjects(ctx context.Context, f *lightfleet.Fleet, addresses []string) (counts []float64, err error) {
	account := &corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Namespace: lightfleet.Namespace, Name: "metrics"}}
	token := &authenticationv1.TokenRequest{}
	err = errors.Join(f.Client.Create(ctx, account), f.Client.Create(ctx, &rbacv1.ClusterRoleBinding{
		ObjectMeta: metav1.ObjectMeta{Name: "metrics"}, RoleRef: rbacv1.RoleRef{Kind: "ClusterRole", Name: "refloat-metrics-reader"},
		Subjects: []rbacv1.Subject{{Kind: "ServiceAccount", Namespace: account.Namespace, Name: account.Name}},
	}), f.Client.SubResource("token").Create(ctx, account, token))
	if err != nil {
		return nil, err
	}
	scraper := &http.Client{Transport: &http.Transport{
		TLSClientConfig: &tls.Config{InsecureSkipVerify: true}, //nolint:gosec // the certificate is self-signed
	}}
	for _, address := range addresses {
		request, _ := http.NewRequestWithContext(ctx, http.MethodGet, "https://"+address+"/metrics", nil) // the URL is valid
		request.Header.Set("Authorization", "Bearer "+token.Status.Token)
		response, err := scraper.Do(request)
		if err != nil {
			return nil, err
		}
		body, err := io.ReadAll(response.Body)
		sum := 0.0
		for line := range strings.Lines(string(body)) {
			var name string
			var count float64
			if n, _ := fmt.Sscan(line, &name, &count); n == 2 && strings.HasPrefix(name, "refloat_cached_objects") {
				sum += count
			}
		}
		if err = errors.Join(err, response.Body.Close()); err != nil || sum == 0 {
			return nil, errors.Join(err, fmt.Errorf("%s answered %s without cached objects", address, response.Status))
		}
		counts = append(counts, sum)
	}
	return counts, nil
}

// afterKill kills the first shard during its runs, and returns how long it takes until a standby has them all.
func afterKill(ctx context.Context, v version, f *lightfleet.Fleet, first *controller, plans int) (time.Duration, error) {
	if _, err := v.startOn(ctx, f, "--shard=0"); err != nil {
		return 0, err
	}
	resume := f.HoldProvider()
	defer resume()
	plans = min(plans, atOnce)
	for i := range plans {
		if err := f.Request(ctx, lightfleet.Name(i), "drill", v1beta1.OperationDrill); err != nil {
			return 0, err
		}
	}
	isDrill := func(run *v1beta1.RecoveryRun) bool { return run.Spec.Operation == v1beta1.OperationDrill }
	before, err := f.AwaitRuns(ctx, plans, func(run *v1beta1.RecoveryRun) bool { return isDrill(run) && (clusterMade(run) || finished(run)) })
	if err != nil {
		return 0, err
	}
	epochs := map[string]int64{}
	for _, run := range before {
		if shard.Of(run) == "0" && !finished(run) {
			epochs[run.Name] = run.Status.Epoch
		}
	}
	killed := time.Now()
	if err := first.kill(); err != nil || len(epochs) == 0 {
		return 0, errors.Join(err, fmt.Errorf("shard 0 had %d runs, and %d failed", len(epochs), failures(before)))
	}
	if _, err := f.AwaitRuns(ctx, len(epochs), func(run *v1beta1.RecoveryRun) bool {
		return epochs[run.Name] > 0 && run.Status.Epoch > epochs[run.Name]
	}); err != nil {
		return 0, err
	}
	took := time.Since(killed)
	resume()
	after, err := f.AwaitRuns(ctx, plans, func(run *v1beta1.RecoveryRun) bool { return isDrill(run) && finished(run) })
	if failed := failures(after); failed > 0 {
		return 0, fmt.Errorf("%d runs failed after the kill", failed)
	}
	return took, err
}
