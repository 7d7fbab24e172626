package capi_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/providers/capi/fake"
)

func TestAdoption(t *testing.T) {
	const (
		secret = "{apiVersion: v1, kind: Secret, metadata: {name: cloud, namespace: fleet%s}}"
		user   = "{apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: FakeCluster, metadata: {name: prod, namespace: fleet}, spec: {identityRef: {name: cloud}}}"
		shared = `, annotations: {refloat.dev/shared: "true"}`
	)
	for name, test := range map[string]struct {
		adopted          bool
		inGit, live, and string
		want             string
	}{
		"with the Cluster":       {adopted: true, want: "owners: 1"},
		"not without permission": {want: "was not created by Refloat"},
		"not of another cluster": {adopted: true, live: ", labels: {cluster.x-k8s.io/cluster-name: prod}", want: "was not created by Refloat"},
		"not with another owner": {adopted: true, live: ", ownerReferences: [{apiVersion: example.com/v1, kind: ExternalSecret, name: a, uid: a}]", want: "was not created by Refloat"},
		"not if others use it":   {adopted: true, and: user, want: "FakeCluster fleet/prod uses it"},
		"not if it is shared":    {adopted: true, inGit: shared, and: user, want: "owners: 0"},
	} {
		w := newWorld(t, interceptor.Funcs{})
		inc := w.made(t)
		live := decode(t, fmt.Sprintf(secret, test.live))[0].Object
		m, err := capi.Parse(append(fake.Sources("dev"), decode(t, fmt.Sprintf(secret, test.inGit))...), "dev", "fleet")
		err = errors.Join(err, w.Store.Create(t.Context(), live))
		if test.and != "" {
			err = errors.Join(err, w.Store.Create(t.Context(), decode(t, test.and)[0].Object))
		}
		if test.adopted {
			err = errors.Join(err, w.AllowDeletion(t.Context(), inc))
		}
		obs, unseen := w.Observe(t.Context(), "fleet", "dev")
		if err != nil || unseen != nil {
			t.Fatal(err, unseen)
		}
		err = errors.Join(w.Obstacles(t.Context(), m), w.Adopt(t.Context(), m, obs), w.Store.Get(t.Context(), client.ObjectKeyFromObject(live), live))
		got := fmt.Sprint("owners: ", len(live.GetOwnerReferences()))
		if err != nil && !strings.Contains(fmt.Sprint(live.GetOwnerReferences()), "Cluster") {
			got = err.Error()
		}
		if !strings.Contains(got, test.want) {
			t.Errorf("%s: %s, want %q", name, got, test.want)
		}
	}
}

// TestLiveAddresses gives a drill addresses that only live objects have, not Git.
func TestLiveAddresses(t *testing.T) {
	w := newWorld(t, interceptor.Funcs{})
	const cluster = "{apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster, metadata: {name: %s, namespace: fleet}, spec: {controlPlaneEndpoint: {host: %s}}}"
	const pool = "{apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: FakeCluster, metadata: {name: dev, namespace: fleet}, spec: {addresses: [%s]}}"
	for _, src := range decode(t, fmt.Sprintf(cluster, "other", "10.0.0.7"), fmt.Sprintf(pool, "10.0.1.0/24")) {
		if err := w.Store.Create(t.Context(), src.Object); err != nil {
			t.Fatal(err)
		}
	}
	for address, want := range map[string]string{"10.0.0.6": "<nil>", "10.0.0.7": "of Cluster fleet/other", "10.0.1.9": "overlaps 10.0.1.0/24 of the live cluster"} {
		m, err := capi.Parse(decode(t, fmt.Sprintf(cluster, "dev", address)), "dev", "fleet")
		if err != nil {
			t.Fatal(err)
		}
		if got := fmt.Sprint(w.Unclaimed(t.Context(), m.Rename("dev-drill", decode(t, fmt.Sprintf(pool, ""))...))); !strings.Contains(got, want) {
			t.Errorf("%s: %s, want %s", address, got, want)
		}
	}
}
