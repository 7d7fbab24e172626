package handover

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/fluxcd/cli-utils/pkg/object"
	"github.com/fluxcd/pkg/chartutil"
	"github.com/opencontainers/go-digest"
	helmchart "helm.sh/helm/v4/pkg/chart/v2"
	helmrelease "helm.sh/helm/v4/pkg/release/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/cluster"
	"github.com/refloat-dev/refloat/manifests/gitops"
)

// prepareHelmRelease makes helm-controller find an installed release. It upgrades a release that the status of the
// HelmRelease does not name, and a status can only be written after the object. So the object is suspended until
// the write that follows this call. Each step can be repeated.
func (r *releases) prepareHelmRelease(
	ctx context.Context,
	c *cluster.Client,
	h gitops.Handover,
	o manifests.Object,
	res cluster.Resource,
) error {
	if finished, err := isFinished(ctx, c, o, res); finished || err != nil {
		return err // helm-controller has the release already
	}
	stored, err := r.record(ctx, c, h)
	if err != nil || stored == nil {
		return err
	}
	status, err := installedStatus(h, o, stored)
	if err != nil {
		return err
	}
	status["inventory"] = r.inventory(o.ID())
	return suspendWithStatus(ctx, c, o, res, status)
}

// prepareKustomization writes the inventory of a Kustomization that stays suspended. Flux first sees a later commit,
// and prunes only what the inventory lists.
func (r *releases) prepareKustomization(ctx context.Context, c *cluster.Client, o manifests.Object, res cluster.Resource) error {
	if finished, err := isFinished(ctx, c, o, res); finished || err != nil {
		return err
	}
	return suspendWithStatus(ctx, c, o, res, map[string]any{"inventory": r.inventory(o.ID())})
}

// suspendWithStatus applies a definition in suspended form, and writes its status in the name of its controller.
func suspendWithStatus(ctx context.Context, c *cluster.Client, o manifests.Object, res cluster.Resource, status map[string]any) error {
	if !res.StatusSubresource {
		return nil
	}
	suspended := o.DeepCopy()
	if err := unstructured.SetNestedField(suspended.Object, true, "spec", "suspend"); err != nil {
		return err
	}
	if err := applyUnfinished(ctx, c, suspended, res, o.Manager()); err != nil {
		return err
	}
	body, err := json.Marshal(map[string]any{"status": status})
	if err != nil {
		return err
	}
	component, _, _ := strings.Cut(res.Group, ".")
	w := cluster.Write{Resource: res, Namespace: o.GetNamespace(), Name: o.GetName(), Body: body, Manager: component + "-controller"}
	if err := c.Patch(ctx, w, "status"); err != nil {
		return err
	}
	if o.EffectiveRules().Write == manifests.WriteCreate { // the write that follows changes no existing object
		return applyAs(ctx, c, o.Unstructured, res, o.Manager())
	}
	return nil
}

// installedStatus returns the fields of the status from which helm-controller 1.6 concludes that a release is in
// sync. It has no condition Ready, because only the controller can say that.
func installedStatus(h gitops.Handover, definition manifests.Object, stored *helmrelease.Release) (map[string]any, error) {
	var spec digestedSpec
	if err := nested.Decode(nested.Map(definition.Object, "spec"), &spec); err != nil {
		return nil, &recordError{definition.ID(), "spec.postRenderers or spec.commonMetadata has a field of the wrong type"}
	}
	chart, at := stored.Chart.Metadata, metav1.NewTime(stored.Info.LastDeployed)
	snapshot := map[string]any{
		"name": stored.Name, "namespace": stored.Namespace, "version": stored.Version, "status": stored.Info.Status, "action": "install",
		"chartName": chart.Name, "chartVersion": chart.Version, "firstDeployed": at, "lastDeployed": at,
		"configDigest": chartutil.DigestValues(digest.Canonical, stored.Config),
		"digest":       digestOf(observationOf(stored, h.Helm3)),
	}
	if !h.Helm3 {
		snapshot["apiVersion"] = "v2" // the version of the digest
	}
	if chart.AppVersion != "" {
		snapshot["appVersion"] = chart.AppVersion
	}
	released := metav1.Condition{
		Type: "Released", Status: metav1.ConditionTrue, Reason: "InstallSucceeded", LastTransitionTime: at, ObservedGeneration: 1,
		Message: fmt.Sprintf("Refloat installed release %s/%s.v1 with chart %s@%s", stored.Namespace, stored.Name, chart.Name, chart.Version),
	}
	status := map[string]any{
		"history": []any{snapshot}, "conditions": []any{released},
		"storageNamespace": h.StorageNamespace, "lastAttemptedReleaseAction": "install",
	}
	if spec.PostRenderers != nil {
		status["observedPostRenderersDigest"] = digestOf(spec.PostRenderers)
	}
	if spec.CommonMetadata != nil {
		status["observedCommonMetadataDigest"] = digestOf(spec.CommonMetadata)
	}
	return status, nil
}

// inventory lists the objects that have the labels of a definition of Flux.
func (r *releases) inventory(definition manifests.ID) map[string]any {
	entries := []any{}
	for _, o := range r.objects {
		labels := nested.Map(o.Object, "metadata", "labels")
		isMember := labels[definition.Group+"/name"] == definition.Name && labels[definition.Group+"/namespace"] == definition.Namespace
		if rules := o.EffectiveRules(); isMember && rules.Hook == nil && rules.Write != manifests.WriteNever {
			entries = append(entries, map[string]any{
				"id": object.UnstructuredToObjMetadata(o.Unstructured).String(), "v": o.GroupVersionKind().Version,
			})
		}
	}
	return map[string]any{"entries": entries}
}

// digestOf returns the digest of a value as one line of JSON. The order of the fields counts, so the types below
// have that of helm-controller.
func digestOf(value any) digest.Digest {
	digester := digest.Canonical.Digester()
	_ = json.NewEncoder(digester.Hash()).Encode(value) // each value was read from JSON
	return digester.Digest()
}

// digestedSpec has the fields of a HelmRelease whose change causes an upgrade, besides the chart and its values.
type digestedSpec struct {
	PostRenderers []struct {
		Kustomize *struct {
			Patches []struct {
				Patch  string `json:"patch"`
				Target *struct {
					Group              string `json:"group,omitempty"`
					Version            string `json:"version,omitempty"`
					Kind               string `json:"kind,omitempty"`
					Namespace          string `json:"namespace,omitempty"`
					Name               string `json:"name,omitempty"`
					AnnotationSelector string `json:"annotationSelector,omitempty"`
					LabelSelector      string `json:"labelSelector,omitempty"`
				} `json:"target,omitempty"`
			} `json:"patches,omitempty"`
			Images []struct {
				Name    string `json:"name"`
				NewName string `json:"newName,omitempty"`
				NewTag  string `json:"newTag,omitempty"`
				Digest  string `json:"digest,omitempty"`
			} `json:"images,omitempty"`
		} `json:"kustomize,omitempty"`
	} `json:"postRenderers"`
	CommonMetadata *struct {
		Annotations map[string]string `json:"annotations,omitempty"`
		Labels      map[string]string `json:"labels,omitempty"`
	} `json:"commonMetadata"`
}

// observation is the part of a revision that helm-controller recognizes it by.
type observation struct {
	Name    string `json:"name"`
	Version int    `json:"version"`
	Info    struct {
		FirstDeployed time.Time `json:"first_deployed"`
		LastDeployed  time.Time `json:"last_deployed"`
		Deleted       *string   `json:"deleted,omitempty"`
		Description   string    `json:"description,omitempty"`
		Status        string    `json:"status,omitempty"`
		Notes         string    `json:"notes,omitempty"`
	} `json:"info"`
	Chart     *helmchart.Metadata `json:"chartMetadata"`
	Config    map[string]any      `json:"config"`
	Manifest  string              `json:"manifest"`
	Hooks     []json.RawMessage   `json:"hooks"`
	Namespace string              `json:"namespace"`
}

// observationOf leaves out the tests, because a user can run them at any time. Helm 3 writes a time that is not set
// as an empty string, and Helm 4 omits it.
func observationOf(stored *helmrelease.Release, helm3 bool) observation {
	o := observation{
		Name: stored.Name, Namespace: stored.Namespace, Version: stored.Version,
		Chart: stored.Chart.Metadata, Config: stored.Config, Manifest: stored.Manifest,
	}
	o.Info.FirstDeployed, o.Info.LastDeployed = stored.Info.FirstDeployed, stored.Info.LastDeployed
	o.Info.Description, o.Info.Status, o.Info.Notes = stored.Info.Description, stored.Info.Status.String(), stored.Info.Notes
	if helm3 {
		o.Info.Deleted = new("")
	}
	for _, hook := range stored.Hooks {
		if slices.Contains(hook.Events, helmrelease.HookTest) {
			continue
		}
		text, _ := json.Marshal(hook) // it was read from JSON
		if helm3 {
			text = bytes.Replace(text, []byte(`"last_run":{"phase"`), []byte(`"last_run":{"started_at":"","completed_at":"","phase"`), 1)
		}
		o.Hooks = append(o.Hooks, text)
	}
	return o
}
