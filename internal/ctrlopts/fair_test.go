package ctrlopts

import (
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

func TestFair(t *testing.T) {
	o, classes := New(1, time.Second, time.Second), map[string]Class{"failover": Urgent, "x": Bulk, "y": Bulk, "z": Bulk}
	Fair(&o, func(key types.NamespacedName) Class { return classes[key.Name] })
	queue := o.NewQueue("", o.RateLimiter)
	defer queue.ShutDown()
	add := func(keys string) {
		for key := range strings.FieldsSeq(keys) {
			namespace, name, _ := strings.Cut(key, "/")
			queue.Add(reconcile.Request{Namespace: namespace, Name: name})
		}
	}
	add("a/x a/y a/z a/1 a/2 a/3 a/1 b/1 c/later b/2 a/failover")
	classes["later"] = Urgent
	add("c/later")
	var got []string
	for queue.Len() > 0 {
		next, _ := queue.Get()
		got = append(got, next.String())
	}
	if want := "a/failover c/later a/x a/1 b/1 a/y a/2 b/2 a/z a/3"; strings.Join(got, " ") != want {
		t.Errorf("got %v, want %s", got, want)
	}
}
