package kinds

import (
	"cmp"
	"errors"
	"fmt"
	"path"
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
)

// validate returns the first mistake in a file. A rule that silently did nothing could let a drill
// affect production.
func (p *Product) validate() error {
	if p.Name == "" || p.Source == "" {
		return errors.New("the first document needs name and source")
	}
	for i, c := range p.Controllers {
		if err := c.validate(); err != nil {
			return fmt.Errorf("controllers[%d]: %w", i, err)
		}
		sameStopped := func(other *Controller) bool { return other.Drill == Stop && other.Name == c.Name }
		if c.Drill == Stop && slices.ContainsFunc(p.Controllers[:i], sameStopped) {
			return fmt.Errorf("controllers[%d]: give each controller that a drill stops its own name", i)
		}
	}
	if err := cmp.Or(validateAll("kinds", p.Kinds), validateAll("drillSteps", p.DrillSteps)); err != nil {
		return err
	}
	balancers := slices.Concat(
		p.LoadBalancers.Controllers,
		p.LoadBalancers.IngressClasses,
		p.LoadBalancers.GatewayClasses,
		p.LoadBalancers.Annotations,
	)
	if slices.Contains(slices.Concat(p.EnvPrefixes, p.NodeDirectories, p.CreatesGatewayClasses, balancers), "") {
		return errors.New("envPrefixes, nodeDirectories, createsGatewayClasses and loadBalancers cannot have an empty value, " +
			"which would match everything")
	}
	return cmp.Or(validateAll("pruners", p.Pruners), validateAll("clusterAddresses", p.ClusterAddresses))
}

func (p Pruner) validate() error {
	if len(p.Managers) == 0 || slices.Contains(p.KeepValues, "") {
		return errors.New("it needs managers, and keepValues cannot have an empty value")
	}
	return nil
}

func (a Address) validate() error {
	if a.Domain == "" || a.Pattern == nil || a.Is == "" {
		return errors.New("it needs domain, pattern and is")
	}
	return nil
}

// validateReplacement refuses a file that has the name of a built-in product and omits one of its fields.
// The protection that the field gives would be lost unnoticed, also when an upgrade adds the field.
func (p *Product) validateReplacement() error {
	for _, other := range builtIn().products {
		if other.Name != p.Name {
			continue
		}
		facts := *other
		facts.Ran = "" // it is no fact about the product
		own, replaced := reflect.ValueOf(*p), reflect.ValueOf(facts)
		for i := range own.NumField() {
			if own.Field(i).IsZero() && !replaced.Field(i).IsZero() {
				return fmt.Errorf("it replaces the built-in file of %s, but omits %s; copy that field, or choose another name to add to the product",
					p.Name, own.Type().Field(i).Tag.Get("json"))
			}
		}
	}
	return nil
}

func (c *Controller) validate() error {
	switch {
	case c == nil || len(c.Images) == 0:
		return errors.New("images is required")
	case slices.Contains(c.Names, ""):
		return errors.New("names cannot have an empty value")
	case !slices.Contains(drillActions, c.Drill):
		return fmt.Errorf("unknown drill %q; use Stop, RemoveCredentials, Run or RunWithEgress", c.Drill)
	case c.Drill != "" && c.Why == "":
		return errors.New("drill requires why")
	}
	return cmp.Or(validGlobs(c.Images), c.Handles.validate(), validateAll("creates", c.Creates))
}

func (e *Entry) validate() error {
	if e == nil || len(e.Match) == 0 && (e.External == nil || len(e.External.Categories) == 0) {
		return errors.New("match is required")
	}
	globs := slices.Clone(e.SecretsBeside)
	for _, p := range e.Packages {
		globs = append(globs, p.Groups...)
	}
	return cmp.Or(e.Match.validate(), e.Except.validate(), validGlobs(globs), e.Health.validate(), e.Drill.validate(), e.External.validate(),
		validateAll("creates", e.Creates), validateAll("needs", e.Needs), validateAll("after", e.After),
		validateAll("derived", e.Derived), validateAll("ownFields", e.OwnFields), validateAll("defines", e.Defines),
		validateAll("mistakes", e.Mistakes), validateAll("fills", e.Fills), e.Backup.validate())
}

func (p Patterns) validate() error {
	for _, pattern := range p {
		if builtin.Lookup(schema.GroupKind{Kind: pattern}) != nil {
			continue
		}
		// A group or a resource name in place of a kind would match nothing. A kind in lower case needs a *.
		if kind, group, _ := strings.Cut(pattern, "."); group == "" || kind == strings.ToLower(kind) && !strings.Contains(kind, "*") {
			return fmt.Errorf("%q is not KIND.GROUP; write Backup.example.com, or *.example.com for all kinds of a group", pattern)
		}
	}
	return validGlobs(p)
}

func validGlobs(patterns []string) error {
	for _, pattern := range patterns {
		if _, err := path.Match(pattern, ""); err != nil {
			return fmt.Errorf("%q: %w", pattern, err)
		}
	}
	return nil
}

func validateAll[T interface{ validate() error }](field string, all []T) error {
	for i, one := range all {
		if err := one.validate(); err != nil {
			return fmt.Errorf("%s[%d]: %w", field, i, err)
		}
	}
	return nil
}

func (r Related) validate() error {
	if r.Kind == "" || len(r.Names) == 0 {
		return errors.New("it needs kind and names")
	}
	return r.When.validateOptional()
}

func (n Need) validate() error {
	if n.How == "" {
		return errors.New("how is required")
	}
	return n.Related.validate()
}

func (d Derivation) validate() error {
	switch {
	case d.Why == "":
		return errors.New("why is required")
	case d.From == nil && len(d.By) > 0:
		return d.When.condition.validateOptional()
	case d.From == nil:
		return d.When.condition.validate()
	case d.From.When.given():
		return errors.New("from cannot have when; write the condition next to from")
	}
	return cmp.Or(d.When.condition.validateOptional(), d.From.validate())
}

func (o OwnFields) validate() error {
	if len(o.Keys) == 0 {
		return errors.New("keys is required")
	}
	return nil
}

func (d Definition) validate() error {
	if d.Group == "" || d.Kind == "" {
		return errors.New("it needs group and kind")
	}
	return d.Namespaced.validateOptional()
}

func (h *Health) validate() error {
	if h == nil {
		return nil
	}
	for i, r := range h.Rules {
		if !slices.Contains([]string{"Healthy", "Progressing", "Failed"}, r.Status) {
			return fmt.Errorf("health.rules[%d]: unknown status %q; use Healthy, Progressing or Failed", i, r.Status)
		}
		if err := cmp.Or(r.When.validate(), validValues([]Value{r.Computed}, []string{"spec", "status"})); err != nil {
			return fmt.Errorf("health.rules[%d]: %w", i, err)
		}
	}
	return nil
}

func (x *External) validate() error {
	if x == nil {
		return nil
	}
	if !slices.Contains([]ExternalType{Machine, CloudResource, Cluster, Device, DNSName}, x.Type) {
		return fmt.Errorf("unknown external.type %q; use Machine, CloudResource, Cluster, Device or DNSName", x.Type)
	}
	if x.Keep == "" && x.mayHoldData() {
		return errors.New("external.keep is required, so that a refused teardown can say what to do")
	}
	for i, r := range x.KeptIf {
		if r.Why == "" {
			return fmt.Errorf("external.keptIf[%d]: why is required", i)
		}
		if err := r.When.validate(); err != nil {
			return fmt.Errorf("external.keptIf[%d]: %w", i, err)
		}
	}
	return nil
}
