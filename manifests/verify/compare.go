package verify

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/cluster"
	"github.com/refloat-dev/refloat/manifests/jq"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

const lastAppliedAnnotation = "kubectl.kubernetes.io/last-applied-configuration"

// comparison compares a rendered object with the live one.
type comparison struct {
	item     int
	resource cluster.Resource
	object   manifests.Object
	desired  map[string]any
	live     *unstructured.Unstructured
	ignored  ignores
	secret   bool

	proven bool
	// additions are differences unless a dry run shows that admission adds them. trusted is true if
	// there are more, which count as the installer's for lack of an inventory.
	additions []difference
	trusted   bool
	// added are fields that are set on the live object but not rendered. A dry run does not
	// show them. In a listing, the other fields are still compared, because changed values
	// are also lost.
	added   []difference
	whole   bool
	found   []difference
	used    uses
	weak    string // reason why only rendered fields were compared
	trouble string // reason why nothing was compared
}

// comparer finds the differences between rendered and live objects, with dry runs where they are needed.
type comparer struct {
	*target
	inventory *inventoryCheck
	scaled    map[manifests.ID]manifests.ID
	jq        *jq.Cache
}

func (m *comparer) comparison(ctx context.Context, i int, live *unstructured.Unstructured) (*comparison, error) {
	o := m.objects[i]
	r, _ := m.kinds.Lookup(o.GroupVersionKind())
	c := &comparison{item: i, resource: r, object: o, desired: cluster.Desired(o.Unstructured, r), live: live,
		ignored: ignoredIn(o, m.scaled), secret: o.GroupKind() == cluster.Secret, used: uses{}}
	c.proven = !m.Thorough && proven(c.applied(), live, o.Manager())
	want, have, err := m.pruned(ctx, c, c.desired, c.used)
	if err != nil {
		return c, c.unprunable(ctx, err)
	}
	notManual := slices.Concat(c.ignored, ownFields(o.ID()))
	c.added, c.whole = setByHand(want, have, live.GetManagedFields(), notManual, c.used, m.most()), m.most() > maxDifferences
	c.found = c.added
	if rules, ok := o.Object["rules"]; ok && o.Object["aggregationRule"] != nil && len(diff(rules, live.Object["rules"], nil)) > 0 {
		c.used.add(aggregated, []string{"rules"})
	}
	if createdOnly(o) && (c.whole || len(c.found) == 0) {
		d := differ{subset: true, lenient: true, ignored: c.ignored, used: c.used, most: m.most()}
		d.walk(nil, want, have)
		attribute(d.found, have, live.GetManagedFields(), o.Manager())
		if c.whole { // changes by programs are intended for such objects
			d.found = slices.DeleteFunc(d.found, func(f difference) bool { return !ByHand(f.manager) })
		}
		c.found = slices.Concat(c.added, d.found)
	}
	m.findAdditions(c, want, have)
	return c, nil
}

// applied returns the desired object with the last-applied annotation that a run wrote for Argo CD. That is a record
// of the live object and not a part of the rendering.
func (c *comparison) applied() map[string]any {
	record := nested.String(c.live.Object, "metadata", "annotations", lastAppliedAnnotation)
	if record == "" {
		return c.desired
	}
	owned, _ := ownedBy(c.live, c.object.Manager())
	if nested.Field(owned, "f:metadata", "f:annotations", "f:"+lastAppliedAnnotation) == nil {
		return c.desired
	}
	return manifests.WithAnnotation(c.desired, lastAppliedAnnotation, record)
}

// most returns the maximum number of differences to collect for one object.
func (m *comparer) most() int {
	if m.Listing != nil || m.AllChanges {
		return mostDifferences
	}
	return maxDifferences
}

// pruned returns both objects without the fields that rules of the repository ignore, and without the empty fields
// that their controller rewrites.
func (m *comparer) pruned(ctx context.Context, c *comparison, want map[string]any, used uses) (w, h map[string]any, err error) {
	p := pruner{rules: ignoreRules(c.object), record: c.live.GetManagedFields(), jq: m.jq, used: used}
	w, h, err = p.prune(ctx, want, c.live.Object)
	if rewrite := kinds.Of(c.object.GroupKind()).RewritesEmpty; rewrite != nil && err == nil {
		w, h = withoutRewritten(w, h, rewrite.Except)
	}
	return w, h, err
}

// unprunable records that the object cannot be compared with the rules of the repository.
func (c *comparison) unprunable(ctx context.Context, err error) error {
	if ctx.Err() != nil {
		return ctx.Err()
	}
	c.trouble = err.Error()
	return nil
}

// settled reports whether no dry run is needed.
func (c *comparison) settled() bool {
	return c.proven || len(c.found) > 0 && !c.whole || c.trouble != "" || createdOnly(c.object)
}

// asRendered reports whether applying the object would change nothing.
func (c *comparison) asRendered() bool { return len(c.found) == len(c.added) }

// rounds limits how often an object is compared again because it changed between the two reads.
// It also limits the attempts of a request.
const rounds = 4

// ask checks with a dry run what applying the object would change. An error means that the
// cluster did not answer.
//
// In thorough mode, the dry run uses a manager that owns nothing, which shows changed values
// but no removed fields. If needed, a second dry run as the manager that applied the object
// shows those.
func (m *comparer) ask(ctx context.Context, c *comparison) error {
	if c.settled() {
		return nil
	}
	ours := c.object.Manager()
	if !m.Thorough {
		return m.askAs(ctx, c, ours)
	}
	if err := m.askAs(ctx, c, Manager); err != nil || c.trouble != "" || c.weak != "" || !c.asRendered() {
		return err
	}
	if nothingToRemove(c.applied(), c.live, ours) {
		return nil
	}
	return m.askAs(ctx, c, ours)
}

func (m *comparer) askAs(ctx context.Context, c *comparison, manager string) error {
	body, err := json.Marshal(c.applied())
	if err != nil {
		return fmt.Errorf("encode %s: %w", c.object.ID(), err)
	}
	w := cluster.Write{Resource: c.resource, Namespace: c.live.GetNamespace(), Name: c.live.GetName(), Body: body,
		Manager: manager, DryRun: true, Answer: true}
	for range rounds {
		result, err := m.dryRun(ctx, (*cluster.Client).Apply, w)
		if err != nil {
			return m.unanswered(ctx, c, err)
		}
		if err := m.compare(ctx, c, result.Object, &differ{}); err != nil || c.asRendered() || c.trouble != "" {
			return err
		}
		// The object may have changed between the list and the dry run.
		fresh, err := m.client.Get(ctx, c.resource, w.Namespace, w.Name)
		if err != nil {
			return m.unanswered(ctx, c, err)
		}
		same := fresh.GetResourceVersion() == c.live.GetResourceVersion()
		c.live = fresh
		if same {
			return nil
		}
		if err := m.compare(ctx, c, result.Object, &differ{}); err != nil || c.asRendered() || c.trouble != "" {
			return err
		}
	}
	return nil
}

// compare compares the expected with the live object, without the ignored fields.
func (m *comparer) compare(ctx context.Context, c *comparison, should map[string]any, d *differ) error {
	used := uses{}
	want, have, err := m.pruned(ctx, c, should, used)
	if err != nil {
		return c.unprunable(ctx, err)
	}
	d.ignored, d.used, d.most = c.ignored, used, m.most()
	d.walk(nil, want, have)
	attribute(d.found, have, c.live.GetManagedFields(), c.object.Manager())
	c.found = slices.Concat(c.added, d.found)
	maps.Copy(c.used, used)
	return nil
}

// verb is a method of the client that writes.
type verb func(*cluster.Client, context.Context, cluster.Write) (*unstructured.Unstructured, error)

// dryRun retries when the server is busy or the connection breaks.
func (m *comparer) dryRun(ctx context.Context, send verb, w cluster.Write) (*unstructured.Unstructured, error) {
	asker := cmp.Or(m.asker, m.client)
	var last error
	for attempt := range rounds {
		result, err := send(asker, ctx, w)
		if err == nil || !temporary(err) || m.needsPods(err) {
			return result, err
		}
		last = err
		select {
		case <-m.Clock.After(100 * time.Millisecond << (2 * attempt)):
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
	return nil, last
}

// temporary reports whether an error is temporary and independent of the object.
func temporary(err error) bool {
	var status apierrors.APIStatus
	if !errors.As(err, &status) {
		return !errors.Is(err, context.Canceled)
	}
	switch status.Status().Code {
	case http.StatusTooManyRequests, http.StatusServiceUnavailable, http.StatusGatewayTimeout, http.StatusBadGateway:
		return true
	}
	return webhookFailed(err) // its backend may be moving to a new node
}

// needsPods reports whether a request has failed because a simulated cluster runs no webhook.
func (m *comparer) needsPods(err error) bool { return m.Simulated && webhookFailed(err) }

// webhookFailed reports whether an error of the API server is about a webhook that does not answer.
//
// Foreign text: it has no reason of its own for that.
func webhookFailed(err error) bool {
	return text.ContainsAny(err.Error(), "failed calling webhook", "failed to call webhook", "conversion webhook for")
}

// unanswered handles a failed dry run. If the server can never answer it, the rendered fields alone are compared.
func (m *comparer) unanswered(ctx context.Context, c *comparison, err error) error {
	var status apierrors.APIStatus
	if ctx.Err() != nil || !errors.As(err, &status) {
		return fmt.Errorf("compare %s: %w", c.object.ID(), err)
	}
	message := cluster.Explain(err, c.resource.GroupVersionKind().GroupKind(), m.Confidential)
	if !m.needsPods(err) && !refusesDryRun(status.Status().Message, int(status.Status().Code)) {
		c.trouble = message
		return nil
	}
	c.weak = "only its rendered fields were compared: " + message
	return m.compare(ctx, c, c.desired, &differ{subset: true, lenient: true})
}

// refusesDryRun reports whether the server can never answer a dry run for this object. This
// happens if a webhook has side effects, or if server-side apply rejects the object.
//
// Foreign text: the API server has no reasons of their own for these.
func refusesDryRun(message string, code int) bool {
	return text.ContainsAny(message, "does not support dry run", "duplicate entries for key") ||
		code == http.StatusMethodNotAllowed || code == http.StatusUnsupportedMediaType
}
