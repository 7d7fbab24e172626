package capi

import (
	"cmp"
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/providers/capi/template"
)

// maxTroubled limits the objects that Trouble reads.
const maxTroubled = 20

// Trouble returns the error that the infrastructure provider reports for a cluster or one of its machines; empty if
// there is none. The conditions of the Cluster have only a summary, such as "6 of 8 completed".
func (c *Catalog) Trouble(ctx context.Context, inc Incarnation) (string, error) {
	items, err := c.Contents(ctx, inc)
	items = slices.DeleteFunc(items, func(i Item) bool { return !i.ofProvider() || strings.HasSuffix(i.Kind, "Template") })
	for _, item := range items[:min(len(items), maxTroubled)] {
		live := newUnstructured(item.gvk)
		if err := c.reader.Get(ctx, types.NamespacedName{Namespace: inc.Namespace, Name: item.Name}, live); client.IgnoreNotFound(err) != nil {
			return "", fmt.Errorf("read %s %s: %w", item.Kind, item.Name, err)
		}
		if failure := failureOf(live); failure != "" {
			return fmt.Sprintf("%s %s reports %s", item.Kind, item.Name, failure), nil
		}
	}
	return "", err
}

// ofProvider reports whether an item stands for infrastructure or for a control plane that a cloud runs.
func (i Item) ofProvider() bool {
	return strings.HasPrefix(i.gvk.Group, "infrastructure.") || template.IsManaged(i.Kind)
}

// failedReason matches the reasons of errors.
var failedReason = regexp.MustCompile(`Fail|Error|Invalid|NotFound|Unreachable`)

// failureOf returns the condition or message of an object that tells of an error, unlike one that tells of a wait.
// Ready counts last, because it summarizes the others. Some providers report errors only in deprecated fields.
//
// Foreign text: conditions of v1beta2 have no severity, so only their reason tells.
func failureOf(live *unstructured.Unstructured) (summary string) {
	current := nested.Map(live.Object, "status")
	for _, status := range []map[string]any{current, nested.Map(current, "deprecated", "v1beta1")} {
		for _, c := range nested.Maps(status, "conditions") {
			reason := nested.String(c, "reason")
			failed := c["severity"] == "Error" || c["severity"] == "Warning" || failedReason.MatchString(reason)
			if c["status"] != "False" || !failed {
				continue
			}
			described := strings.TrimSuffix(fmt.Sprintf("%s: %s: %s", c["type"], reason, oneLine(nested.String(c, "message"))), ": ")
			if c["type"] != "Ready" {
				return described
			}
			summary = cmp.Or(summary, described)
		}
		if message := cmp.Or(nested.String(status, "failureMessage"), nested.String(status, "errorMessage")); message != "" {
			return "an error: " + oneLine(message)
		}
	}
	return summary
}
