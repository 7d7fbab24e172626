package smoketest

import (
	"context"
	"fmt"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/watch"
	batchclient "k8s.io/client-go/kubernetes/typed/batch/v1"
	"k8s.io/client-go/tools/cache"
	watchtools "k8s.io/client-go/tools/watch"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/cluster"
	"github.com/refloat-dev/refloat/manifests/health/pods"
	"github.com/refloat-dev/refloat/recovery"
)

// job creates the Job of a check, unless an earlier process did, and waits for its end.
func (r Runner) job(ctx context.Context, check v1beta1.Check) (string, error) {
	client, err := batchclient.NewForConfig(r.Config)
	if err != nil {
		return "", err
	}
	from, err := client.CronJobs(check.Namespace).Get(ctx, check.CronJob, metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		return "", failure(fmt.Sprintf("the cluster has no CronJob %s/%s", check.Namespace, check.CronJob))
	}
	if err != nil {
		return "", err
	}
	timeout := recovery.CheckTimeout(check)
	job := jobOf(from, fmt.Sprintf("check-%s-%.8s", check.Name, r.Run), timeout)
	switch _, err := client.Jobs(job.Namespace).Create(ctx, job, metav1.CreateOptions{}); {
	case apierrors.IsInvalid(err), apierrors.IsForbidden(err):
		jobKind := batchv1.SchemeGroupVersion.WithKind("Job").GroupKind()
		return "", failure("the cluster refuses its Job: " + cluster.Explain(err, jobKind, r.Confidential))
	case err != nil && !apierrors.IsAlreadyExists(err):
		return "", err
	}
	name := "Job " + job.Namespace + "/" + job.Name
	switch end := await(ctx, client, job, timeout); {
	case end == nil:
		return "", failure(r.withPods(ctx, job, fmt.Sprintf("%s did not complete within %s", name, text.Duration(timeout))))
	case end.Type == batchv1.JobFailed:
		return "", failure(r.withPods(ctx, job, fmt.Sprintf("%s failed (%s)", name, end.Reason)))
	}
	return name + " completed", nil
}

// jobOf returns the Job for a CronJob. That owns it, so it is neither extra nor lost with the cluster. It does not
// control it, because its history limit could delete the Job before its result is read.
func jobOf(from *batchv1.CronJob, name string, timeout time.Duration) *batchv1.Job {
	template := from.Spec.JobTemplate.DeepCopy()
	job := &batchv1.Job{Spec: template.Spec,
		Namespace: from.Namespace, Name: name, Labels: template.Labels, Annotations: template.Annotations,
		OwnerReferences: []metav1.OwnerReference{{APIVersion: "batch/v1", Kind: "CronJob", Name: from.Name, UID: from.UID}}}
	job.Spec.TTLSecondsAfterFinished, job.Spec.Suspend = nil, nil
	if job.Spec.ActiveDeadlineSeconds == nil { // a minute is left to read why its pods did not finish
		job.Spec.ActiveDeadlineSeconds = new(int64((timeout + time.Minute).Seconds()))
	}
	return job
}

// await returns the condition with which a Job ended; nil if it has not ended in time.
func await(ctx context.Context, client *batchclient.BatchV1Client, job *batchv1.Job, timeout time.Duration) (end *batchv1.JobCondition) {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	byName := fields.OneTermEqualSelector(metav1.ObjectNameField, job.Name)
	only := cache.NewListWatchFromClient(client.RESTClient(), "jobs", job.Namespace, byName)
	_, _ = watchtools.UntilWithSync(ctx, only, &batchv1.Job{}, nil, func(e watch.Event) (bool, error) { // it fails only when ctx ends
		if live, ok := e.Object.(*batchv1.Job); ok {
			for _, c := range live.Status.Conditions {
				if c.Status == corev1.ConditionTrue && (c.Type == batchv1.JobComplete || c.Type == batchv1.JobFailed) {
					end = &c
				}
			}
		}
		return end != nil, nil
	})
	return end
}

// withPods adds why the pods of a Job did not succeed, if that can be read.
func (r Runner) withPods(ctx context.Context, job *batchv1.Job, message string) string {
	client, err := cluster.New(r.Config)
	if err != nil {
		return message
	}
	defer client.Close()
	object := &unstructured.Unstructured{}
	object.SetGroupVersionKind(batchv1.SchemeGroupVersion.WithKind("Job"))
	object.SetNamespace(job.Namespace)
	object.SetName(job.Name)
	found, _ := pods.Inspector{Client: client, Confidential: r.Confidential}.Inspect(ctx, manifests.Object{Unstructured: object}, pods.AnyLog)
	return found.After(message)
}
