package recoverability

import (
	"net/http"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1alpha1"
)

func TestAuthentic(t *testing.T) {
	const signature = "sha256=c50b1e90ac5d7de5b8cf336cb5018ec5aa9a92455cfa60a9f30d736546171a7e" // of the body "push", from openssl dgst -sha256 -hmac secret
	for _, test := range []struct {
		header, value, body, token string
		want                       bool
	}{
		{"X-Hub-Signature-256", signature, "push", "secret\n", true},
		{"X-Hub-Signature", signature, "push", "secret", true},
		{"X-Hub-Signature-256", signature, "other", "secret", false},
		{"X-Hub-Signature-256", signature, "push", "other", false},
		{"X-Gitlab-Token", "secret", "push", "secret", true},
		{"X-Gitlab-Token", "other", "push", "secret", false},
		{"X-Gitlab-Token", "", "push", "", false},
	} {
		if got := authentic(http.Header{test.header: {test.value}}, strings.NewReader(test.body), []byte(test.token)); got != test.want {
			t.Errorf("%+v is accepted: %t", test, got)
		}
	}
}

func TestWhichAnswersAnEvaluationAccepts(t *testing.T) {
	at := func(second int64) time.Time { return time.Unix(second, 0) }
	for name, test := range map[string]struct {
		changed, want time.Time
		asked         string
	}{
		"at its interval":             {changed: at(50), want: at(101)},
		"after a change":              {changed: at(200), want: at(200)},
		"on request":                  {changed: at(50), asked: "now", want: at(50)},
		"on a request of unknown age": {asked: "now"},
	} {
		plan, n := &v1alpha1.RecoveryPlan{}, &news{}
		plan.Annotations = map[string]string{v1alpha1.AnnotationEvaluate: test.asked}
		plan.Status.Recoverability = &v1alpha1.Recoverability{EvaluatedAt: new(metav1.NewTime(at(100)))}
		n.changed(client.ObjectKeyFromObject(plan), test.changed)
		if got := n.since(plan); !got.Equal(test.want) {
			t.Errorf("%s: since %v, want %v", name, got, test.want)
		}
	}
}
