// Package inuse finds out whether a cluster is in use: by running Jobs, renewed Leases, or recent
// changes by a user. It reads a limited number of objects and writes nothing. It reports only
// kinds, names and times.
package inuse

import (
	"context"
	"errors"
	"fmt"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/metadata"
	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
)

const (
	// MaxObjects limits how many objects are read.
	MaxObjects = 10_000
	// page is the size of one page of a list.
	page = 500
)

// Cluster is the cluster to check.
type Cluster struct {
	Kube kubernetes.Interface
	// Metadata reads objects without their content.
	Metadata metadata.Interface
}

// Open connects to a cluster.
func Open(config *rest.Config) (Cluster, error) {
	kube, err := kubernetes.NewForConfig(config)
	if err != nil {
		return Cluster{}, fmt.Errorf("connect to the cluster: %w", err)
	}
	meta, err := metadata.NewForConfig(config)
	if err != nil {
		return Cluster{}, fmt.Errorf("connect to the cluster: %w", err)
	}
	return Cluster{Kube: kube, Metadata: meta}, nil
}

// written are the kinds that are checked for recent changes by users.
var written = []struct {
	kind     string
	resource schema.GroupVersionResource
}{
	{"Deployment", schema.GroupVersionResource{Group: "apps", Version: "v1", Resource: "deployments"}},
	{"StatefulSet", schema.GroupVersionResource{Group: "apps", Version: "v1", Resource: "statefulsets"}},
	{"DaemonSet", schema.GroupVersionResource{Group: "apps", Version: "v1", Resource: "daemonsets"}},
	{"CronJob", schema.GroupVersionResource{Group: "batch", Version: "v1", Resource: "cronjobs"}},
	{"Job", schema.GroupVersionResource{Group: "batch", Version: "v1", Resource: "jobs"}},
	{"Service", schema.GroupVersionResource{Version: "v1", Resource: "services"}},
	{"ConfigMap", schema.GroupVersionResource{Version: "v1", Resource: "configmaps"}},
}

// look checks one cluster. left is how many objects it may still read.
type look struct {
	Cluster
	now  time.Time
	left int
}

// errBound ends a check that found no use in the objects that it may read.
var errBound = fmt.Errorf("no use was found in the first %d objects; the rest was not checked", MaxObjects)

// Find returns the first use of a cluster that the policy asks about, in one short sentence; empty
// when there is none. If one check fails, the others still run.
func Find(ctx context.Context, cluster Cluster, policy v1beta1.InUsePolicy, now time.Time) (string, error) {
	l := &look{Cluster: cluster, now: now, left: MaxObjects}
	var checks []func(context.Context) (string, error)
	if policy.Leases {
		checks = append(checks, l.leases)
	}
	if policy.Jobs {
		checks = append(checks, l.jobs)
	}
	if within := policy.WritesWithin; within != nil && within.Duration > 0 {
		for _, of := range written {
			checks = append(checks, func(ctx context.Context) (string, error) {
				return l.writes(ctx, of.kind, of.resource, within.Duration)
			})
		}
	}
	var failed []error
	for _, check := range checks {
		use, err := check(ctx)
		if use != "" {
			return use, nil
		}
		if err != nil {
			failed = append(failed, err)
		}
		if ctx.Err() != nil || errors.Is(err, errBound) {
			break
		}
	}
	return "", errors.Join(failed...)
}

type objectList interface {
	runtime.Object
	metav1.ListInterface
}

// search lists objects page by page, and returns the first sign of use that one has; empty if there is none.
func search[L objectList, T any](
	ctx context.Context, l *look, what, labels string, list func(context.Context, metav1.ListOptions) (L, error), use func(T) string,
) (string, error) {
	o := metav1.ListOptions{LabelSelector: labels}
	for l.left > 0 {
		o.Limit = int64(min(page, l.left))
		read, err := list(ctx, o)
		if err != nil {
			return "", fmt.Errorf("list the %s of the cluster: %w", what, err)
		}
		items, _ := meta.ExtractList(read) // all lists of the API have items
		l.left -= len(items)
		for _, item := range items {
			if found := use(item.(T)); found != "" {
				return found, nil
			}
		}
		if o.Continue = read.GetContinue(); o.Continue == "" {
			return "", nil
		}
	}
	return "", errBound
}

func (l *look) leases(ctx context.Context) (string, error) {
	selector := keys.LabelInUse + "," + keys.LabelInUse + "!=false"
	return search(ctx, l, "leases", selector, l.Kube.CoordinationV1().Leases("").List, func(lease *coordinationv1.Lease) string {
		return renewed(lease, l.now)
	})
}

func (l *look) jobs(ctx context.Context) (string, error) {
	return search(ctx, l, "jobs", "", l.Kube.BatchV1().Jobs("").List, func(job *batchv1.Job) string { return running(job, l.now) })
}

func (l *look) writes(ctx context.Context, kind string, resource schema.GroupVersionResource, within time.Duration) (string, error) {
	return search(ctx, l, resource.Resource, "", l.Metadata.Resource(resource).List, func(of *metav1.PartialObjectMetadata) string {
		return byHand(kind, of, l.now, within)
	})
}
