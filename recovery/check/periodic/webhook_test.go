package periodic

import (
	"net/http"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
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
		// other is when a plan with this branch asked.
		changed, other, want time.Time
		branch               string
		asked                string
	}{
		"at its interval":                {changed: at(50), want: at(300)},
		"after another plan":             {changed: at(50), other: at(150), want: at(150)},
		"after a plan of another branch": {changed: at(50), other: at(150), branch: "b", want: at(300)},
		"long after another plan":        {changed: at(50), other: at(100), want: at(300)},
		"after a change":                 {changed: at(200), want: at(200)},
		"on request":                     {changed: at(50), asked: "now", want: at(50)},
		"on a request of unknown age":    {asked: "now"},
	} {
		plan, n := &v1beta1.RecoveryPlan{}, &news{}
		plan.Annotations = map[string]string{keys.AnnotationCheck: test.asked}
		plan.Status.Check = &v1beta1.CheckStatus{CheckedAt: new(metav1.NewTime(at(100)))}
		n.changed(client.ObjectKeyFromObject(plan), test.changed)
		other := &v1beta1.RecoveryPlan{Name: "other"}
		other.Spec.Source.Ref.Branch = test.branch
		n.changed(client.ObjectKeyFromObject(other), test.other)
		n.since(other, test.other)
		if got := n.since(plan, at(300)); !got.Equal(test.want) {
			t.Errorf("%s: since %v, want %v", name, got, test.want)
		}
	}
}
