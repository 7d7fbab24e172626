package data

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

const (
	// factCanary is the fact with the time of the newest write, in the format of RFC 3339.
	factCanary = "canary"
	// maxFacts limits the line with the facts, in bytes.
	maxFacts = 2048
)

// proven has the facts that one proof printed.
type proven struct {
	name  string
	facts map[string]string
}

// prove runs the proofs in these namespaces. Their Jobs stay until cleanUp, so that a repeated call reads the
// same facts, also after the database has stopped. toStart limits the time until a pod runs; 0 for no limit.
func (c *Cluster) prove(ctx context.Context, p *Plan, namespaces []string, attempt string, toStart time.Duration) ([]proven, error) {
	proofs := slices.DeleteFunc(slices.Clone(p.proofs), func(u *unstructured.Unstructured) bool {
		return !slices.Contains(namespaces, u.GetNamespace())
	})
	all := make([]proven, len(proofs))
	group, ctx := errgroup.WithContext(ctx)
	for i, proof := range proofs {
		group.Go(func() error {
			job := jobOf(proof, attempt)
			all[i].name = key(proof)
			if err := c.await(ctx, toStart, func(v *view) (string, error) { return v.startProof(job, all[i].name) }); err != nil {
				return err
			}
			return c.await(ctx, 0, func(v *view) (waiting string, err error) {
				all[i].facts, waiting, err = v.factsOf(job, all[i].name)
				return waiting, err
			})
		})
	}
	return all, group.Wait()
}

func jobOf(cronJob *unstructured.Unstructured, attempt string) *unstructured.Unstructured {
	name := fmt.Sprintf("refloat-proof-%.8x", sha256.Sum256([]byte(key(cronJob)+attempt)))
	job := object(jobKind, cronJob.GetNamespace(), name)
	job.SetLabels(map[string]string{keys.LabelData: name})
	spec := runtime.DeepCopyJSON(nested.Map(cronJob.Object, "spec", "jobTemplate", "spec"))
	delete(spec, "ttlSecondsAfterFinished")
	if spec != nil {
		job.Object["spec"] = spec
		_ = unstructured.SetNestedField(spec, name, "template", "metadata", "labels", keys.LabelData) // the API server refuses such a template
	}
	return job
}

func podsOf(job *unstructured.Unstructured) query {
	return query{kind: podKind, namespace: job.GetNamespace(), labels: keys.LabelData + "=" + job.GetName()}
}

// startProof creates a Job if needed, and waits until it has had a running pod or has ended.
func (v *view) startProof(job *unstructured.Unstructured, proof string) (waiting string, err error) {
	live := v.list(named(job))
	if len(live) == 0 && v.err == nil {
		if err = v.guard(v.ctx); err == nil {
			err = v.create(v.ctx, job)
		}
	}
	if len(live) > 0 && len(nested.Maps(live[0].Object, "status", "conditions")) > 0 {
		return "", nil
	}
	why := []string{"the Job of proof " + proof + " to start"}
	for _, pod := range v.list(podsOf(job)) {
		if nested.String(pod.Object, "status", "phase") != "Pending" {
			return "", nil
		}
		why = slices.Concat(why,
			kinds.Path("status.conditions.reason").Strings(pod.Object),
			kinds.Path("status.containerStatuses.state.waiting.reason").Strings(pod.Object))
	}
	return strings.Join(slices.Compact(why), ": "), err
}

// factsOf returns the facts of a Job, or what it waits for.
func (v *view) factsOf(job *unstructured.Unstructured, proof string) (facts map[string]string, waiting string, err error) {
	for _, u := range v.list(named(job)) {
		if failed := nested.ConditionIn(nested.Map(u.Object, "status"), "Failed"); failed.Status == "True" {
			return nil, "", failf("the Job of proof %s failed (%s); try it: kubectl create job test --from cronjob/%s -n %s",
				proof, failed.Reason, strings.TrimPrefix(proof, job.GetNamespace()+"/"), job.GetNamespace())
		}
	}
	for _, pod := range v.list(podsOf(job)) {
		if nested.String(pod.Object, "status", "phase") != "Succeeded" {
			continue
		}
		container := nested.String(nested.Maps(pod.Object, "spec", "containers")[0], "name")
		o := &corev1.PodLogOptions{Container: container, TailLines: new(int64(1)), LimitBytes: new(int64(maxFacts))}
		line, err := v.core.CoreV1().Pods(pod.GetNamespace()).GetLogs(pod.GetName(), o).DoRaw(v.ctx)
		if err != nil {
			return nil, "", fmt.Errorf("read the log of proof %s: %w", proof, err)
		}
		facts = parseFacts(line)
		if len(facts) == 0 { // the line may be anything, so it is not quoted
			return nil, "", failf("the last line of proof %s is not a JSON object with facts, or has more than %d bytes", proof, maxFacts)
		}
		return facts, "", nil
	}
	return nil, "the Job of proof " + proof + " to succeed", nil
}

// parseFacts keeps numbers as they were printed, because large ones would lose digits.
func parseFacts(line []byte) map[string]string {
	var raw map[string]json.RawMessage
	if json.Unmarshal(line, &raw) != nil {
		return nil
	}
	facts := map[string]string{}
	for name, value := range raw {
		facts[name] = string(bytes.Trim(value, `"`))
	}
	return facts
}

// differences fails if the facts after a restore are not those from before the backup. A fact that only one side
// has is no difference, because the repository can change the Job overnight. compared is false if none is left.
func differences(p Proof) (compared bool, err error) {
	var changed []string
	for _, name := range slices.Sorted(maps.Keys(p.Before)) {
		after, printed := p.After[name]
		compared = compared || printed
		if printed && after != p.Before[name] {
			changed = append(changed, fmt.Sprintf("%s was %s and is %s", name, p.Before[name], after))
		}
	}
	if len(changed) > 0 {
		return true, failf("proof %s shows other data than before the backup: %s", p.Name, some(changed))
	}
	return compared, nil
}
