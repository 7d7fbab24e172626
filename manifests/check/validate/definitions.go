package validate

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/version"

	"github.com/refloat-dev/refloat/internal/helper"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/cluster"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
	"github.com/refloat-dev/refloat/manifests/packed"
)

// The functions of refloat-helper that answer a DefinitionRequest and a CustomRequest.
const (
	DefinitionFunction = "definition"
	CustomFunction     = "custom"
)

// DefinitionRequest asks whether an API server would accept a new CustomResourceDefinition.
type DefinitionRequest struct {
	// Body is the definition as JSON.
	Body []byte
	// Release is the Kubernetes version of the API server. It can be empty.
	Release string
}

// CustomRequest asks whether an API server would accept new objects of one version of a custom kind.
type CustomRequest struct {
	Definition DefinitionRequest
	Version    string
	// Objects are JSON.
	Objects [][]byte
}

// CustomAnswer is empty if the API server would accept the object.
type CustomAnswer struct {
	Status *metav1.Status
	// Gap is the reason why the object was not validated.
	Gap string
}

var definitionResource = cluster.Resource{
	GroupVersionResource: apiextensionsv1.SchemeGroupVersion.WithResource("customresourcedefinitions"),
	Kind:                 index.CRD.Kind,
	StatusSubresource:    true,
}

// customKind is one version of a kind that the manifests define.
type customKind struct {
	schema.GroupVersionKind
	definition manifests.Object
	// completed is true if a webhook of the manifests changes the objects before they are validated.
	completed bool
	// objects has the indexes of the objects of this kind.
	objects []int
}

// split returns the kinds that the manifests define and use, and the indexes of all other objects.
func split(objects []manifests.Object) (used []*customKind, others []int) {
	defined, kinds, webhooks := map[schema.GroupVersionKind]*customKind{}, &cluster.Kinds{}, mutated(objects)
	for _, o := range objects {
		if o.GroupKind() != index.CRD || Exempt(o) {
			continue
		}
		for _, r := range kinds.Announce(o.Unstructured) {
			defined[r.GroupVersionKind()] = &customKind{
				GroupVersionKind: r.GroupVersionKind(), definition: o,
				completed: slices.ContainsFunc(webhooks, func(rule admissionv1.Rule) bool {
					return matches(rule.APIGroups, r.Group) && matches(rule.Resources, r.Resource)
				}),
			}
		}
	}
	for i, o := range objects {
		switch kind := defined[o.GroupVersionKind()]; {
		case Exempt(o):
		case kind == nil:
			others = append(others, i)
		default:
			kind.objects = append(kind.objects, i)
			if len(kind.objects) == 1 {
				used = append(used, kind)
			}
		}
	}
	return used, others
}

// mutated returns the rules by which the mutating webhooks in the manifests see new objects.
func mutated(objects []manifests.Object) []admissionv1.Rule {
	var rules []admissionv1.Rule
	for _, o := range objects {
		if o.GroupKind() != index.MutatingWebhooks {
			continue
		}
		c := &admissionv1.MutatingWebhookConfiguration{}
		if runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, c) != nil {
			continue // the webhook configuration itself is rejected
		}
		for _, w := range c.Webhooks {
			for _, rule := range w.Rules {
				if slices.Contains(rule.Operations, admissionv1.Create) || slices.Contains(rule.Operations, admissionv1.OperationAll) {
					rules = append(rules, rule.Rule)
				}
			}
		}
	}
	return rules
}

func matches(list []string, name string) bool {
	return text.Overlap(list, []string{name, "*", "*/*"})
}

// checkCustom validates the objects of a kind.
func (l local) checkCustom(ctx context.Context, k *customKind, objects []manifests.Object, verdicts []verdict) error {
	key := fmt.Appendf(nil, "custom %s %s %x", l.Release, k.Version, packed.DigestOf(k.definition.Unstructured))
	for _, i := range k.objects {
		key = fmt.Appendf(key, " %x", packed.DigestOf(objects[i].Unstructured))
	}
	var answers []CustomAnswer
	all, err := l.Memory.validate(key, func() (Answer, error) {
		request := CustomRequest{Definition: l.definitionRequest(k.definition), Version: k.Version, Objects: make([][]byte, len(k.objects))}
		for n, i := range k.objects {
			request.Objects[n], _ = json.Marshal(objects[i].Object) // the helper reports an empty one
		}
		err := helper.Call(ctx, CustomFunction, request, &answers)
		return Answer{Supported: slices.Equal(answers, make([]CustomAnswer, len(k.objects)))}, err
	})
	if all.Supported {
		answers = make([]CustomAnswer, len(k.objects))
	}
	failed, err := gapOf(ctx, err)
	if err != nil {
		return fmt.Errorf("test the creation of %s: %w", objects[k.objects[0]].ID(), err)
	}
	for n, i := range k.objects {
		if n < len(answers) {
			verdicts[i] = l.judgeCustom(k, answers[n])
		} else if failed.gap != "" {
			verdicts[i] = failed
		}
	}
	return nil
}

func (l local) judgeCustom(k *customKind, a CustomAnswer) verdict {
	if a.Status == nil {
		return verdict{gap: a.Gap}
	}
	refusal := serverMessage(&apierrors.StatusError{ErrStatus: *a.Status}, k.GroupKind(), l.Confidential)
	if k.completed {
		return verdict{gap: "refused, unless a webhook in the manifests completes it first: " + refusal}
	}
	return verdict{refusal: refusal}
}

// checkDefinition validates a new definition.
func (l local) checkDefinition(ctx context.Context, o manifests.Object) (verdict, error) {
	memoKey := fmt.Appendf(nil, "definition %s %x", l.Release, packed.DigestOf(o.Unstructured))
	a, err := l.Memory.validate(memoKey, func() (a Answer, err error) {
		err = helper.Call(ctx, DefinitionFunction, l.definitionRequest(o), &a)
		a.Supported = true
		return a, err
	})
	v, err := gapOf(ctx, err)
	if a.Status != nil {
		v.refusal = serverMessage(&apierrors.StatusError{ErrStatus: *a.Status}, index.CRD, l.Confidential)
		if newer(l.Release) && onlyRules(a.Status) {
			v = verdict{gap: fmt.Sprintf("Kubernetes %s refuses its CEL rules, but %s may accept them: %s", builtin.Release, l.Release, v.refusal)}
		}
	}
	return v, err
}

// newer reports whether a release came after the code that validates locally.
func newer(release string) bool {
	v, err := version.ParseGeneric(release)
	return err == nil && v.Minor() > version.MustParseGeneric(builtin.Release).Minor()
}

// onlyRules reports whether a definition is refused only for its CEL rules, whose functions and costs change
// with the releases.
//
// Foreign text: the API server reports the total cost of the rules for the whole schema, and does not classify errors of CEL.
func onlyRules(s *metav1.Status) bool {
	return s.Details != nil && !slices.ContainsFunc(s.Details.Causes, func(c metav1.StatusCause) bool {
		return !strings.Contains(c.Field+c.Message, "x-kubernetes-validations") || strings.Contains(c.Message, "Syntax error")
	})
}

func (l local) definitionRequest(o manifests.Object) DefinitionRequest {
	body, _ := json.Marshal(cluster.Desired(o.Unstructured, definitionResource)) // the helper reports an empty one
	return DefinitionRequest{Body: body, Release: l.Release}
}
