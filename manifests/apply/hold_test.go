//go:build e2e

package apply_test

import (
	"context"
	"crypto/rand"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/clock"

	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/apply"
)

// jumpingClock is real time that a test can move ahead.
type jumpingClock struct {
	clock.RealClock
	ahead atomic.Int64
}

func (c *jumpingClock) Now() time.Time { return time.Now().Add(time.Duration(c.ahead.Load())) }

func (c *jumpingClock) Since(t time.Time) time.Duration { return c.Now().Sub(t) }

// TestHold holds an object for much longer than its timeout. Other objects do not wait for it.
func TestHold(t *testing.T) {
	namespace := "hold-" + strings.ToLower(rand.Text())
	held := testenv.ConfigMap(namespace, "held", "x")
	maps := client(t).Resource(corev1.SchemeGroupVersion.WithResource("configmaps")).Namespace(namespace)
	ctx, cancel := context.WithTimeout(t.Context(), testenv.Timeout)
	defer cancel()
	o, now, release := options(), &jumpingClock{}, make(chan manifests.ID)
	o.Clock, o.Hold = now, &apply.Hold{Objects: map[manifests.ID]bool{held.ID(): true}, Released: release, Reason: "waits for its data"}
	var releasedAt time.Time
	o.Progress = func(p apply.Progress) {
		if p.Healthy < 2 || !releasedAt.IsZero() {
			return
		}
		if _, err := maps.Get(ctx, "held", metav1.GetOptions{}); !apierrors.IsNotFound(err) {
			t.Errorf("the held object was sent before its release: %v", err)
		}
		if !strings.Contains(p.Waiting, "held: waits for its data") || !p.Until.IsZero() {
			t.Errorf("the run waits for %q until %v", p.Waiting, p.Until)
		}
		now.ahead.Add(int64(10 * o.Timeout))
		releasedAt = now.Now()
		close(release)
	}
	r, err := apply.Run(ctx, build(t, []manifests.Object{testenv.Namespace(namespace), held, testenv.ConfigMap(namespace, "free", "x")}), o)
	if err != nil {
		t.Fatal(err)
	}
	if got := resultsByName(r)["held"]; got.StartedAt.Before(releasedAt) {
		t.Errorf("its time started at %v, before the release at %v", got.StartedAt, releasedAt)
	}
	if _, err := maps.Get(ctx, "held", metav1.GetOptions{}); err != nil {
		t.Errorf("after the release: %v", err)
	}
}
