package drain

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
)

func externalDNS(args ...string) *appsv1.Deployment {
	d := deployment(about("dns", "external-dns"), 1, 1)
	d.Spec.Template.Spec.Containers, d.Status.ReadyReplicas = []corev1.Container{{Image: "external-dns:v0.22.0", Args: args}}, 1
	return &d
}

func TestNamesAreReleasedOnlyIfAControllerHadTheTime(t *testing.T) {
	unready := externalDNS()
	unready.Status.ReadyReplicas = 0
	for name, test := range map[string]struct {
		controller *appsv1.Deployment
		waits      time.Duration
	}{
		"the default interval":   {externalDNS("--policy=sync"), time.Minute + dnsMargin},
		"another interval":       {externalDNS("--interval", "5s"), 5*time.Second + dnsMargin},
		"longer than the drain":  {controller: externalDNS("--interval=1h")},
		"it never deletes":       {controller: externalDNS("--policy=upsert-only")},
		"it does not run":        {controller: unready},
		"it runs somewhere else": {},
	} {
		synctest.Test(t, func(t *testing.T) {
			web := service(about("a", "web"), corev1.ServiceTypeClusterIP)
			web.Annotations = map[string]string{"external-dns.kubernetes.io/hostname": "shop.example.com"}
			objects := []runtime.Object{&web}
			if test.controller != nil {
				objects = append(objects, test.controller)
			}
			c, _ := cluster(objects...)
			ctx, cancel := context.WithTimeout(t.Context(), 5*time.Minute)
			defer cancel()
			var waited time.Duration
			o := quietly(t0)
			o.After = func(d time.Duration) <-chan time.Time { waited += d; return time.After(d) }
			out, err := c.Drain(ctx, o)
			if listed := len(out.Left) == 1 && out.Left[0].Why == unconfirmed; err != nil || !out.Complete || waited != test.waits || listed != (waited == 0) {
				t.Errorf("%s: after %s: %+v, %v", name, waited, out, err)
			}
		})
	}
}
