package argocd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/sortedmap"
	"github.com/refloat-dev/refloat/manifests"
)

// outside lists generators that need data from outside the repository, with the reason why they are
// left out.
var outside = map[string]string{
	"scmProvider":             "it needs the list of repositories of a hosting service",
	"pullRequest":             "it needs the list of pull requests of a hosting service",
	"oci":                     "it needs the files of an OCI artifact",
	"plugin":                  "it needs data from a plugin",
	"clusterDecisionResource": "it needs an object that only a running cluster has",
}

// generate returns the parameter sets of one generator. depth is the number of enclosing matrix
// and merge generators.
func (s *set) generate(g map[string]any, depth int) ([]params, error) {
	if s.ctx.Err() != nil {
		return nil, context.Cause(s.ctx)
	}
	kind, body, err := generatorOf(g)
	if err != nil {
		return nil, err
	}
	var all []params
	switch {
	case outside[kind] != "":
		return nil, leaveOut("generator %s is %w: %s", kind, manifests.Unsupported, outside[kind])
	case (kind == "matrix" || kind == "merge") && depth >= 2:
		return nil, fmt.Errorf("%s is nested too deeply: at most one matrix or merge within another", kind)
	case kind == "matrix":
		all, err = s.matrix(body, depth+1)
	case kind == "merge":
		all, err = s.merge(body, depth+1)
	default:
		all, err = s.leaf(kind, body)
	}
	if err != nil {
		return nil, err
	}
	if err := s.checkCount(len(all)); err != nil {
		return nil, err
	}
	return s.selected(g, all)
}

// leaf expands a generator that contains no other generators.
func (s *set) leaf(kind string, body map[string]any) ([]params, error) {
	var all []params
	var err error
	switch kind {
	case "list":
		all, err = s.list(body)
	case "clusters":
		all, err = s.clusters(body)
	case "git":
		all, err = s.git(body)
	default:
		return nil, leaveOut("unknown generator %q is %w", cut(kind), manifests.Unsupported)
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", kind, err)
	}
	return all, nil
}

// generatorOf returns the only generator in an entry.
func generatorOf(g map[string]any) (kind string, body map[string]any, err error) {
	for key, value := range sortedmap.All(g) {
		if key == "selector" || value == nil {
			continue
		}
		if kind != "" {
			return "", nil, fmt.Errorf("has both %s and %s: use a separate entry for each", kind, key)
		}
		kind = key
		var ok bool
		if body, ok = value.(map[string]any); !ok {
			return "", nil, fmt.Errorf("%s must be a mapping", key)
		}
	}
	if kind == "" {
		return "", nil, errors.New("has no generator")
	}
	return kind, body, nil
}

// list returns the elements of a list generator.
func (s *set) list(body map[string]any) ([]params, error) {
	elements, _ := body["elements"].([]any)
	var all []params
	for i, element := range elements {
		m, ok := element.(map[string]any)
		if !ok {
			return nil, fmt.Errorf("elements[%d] must be a mapping", i)
		}
		if !s.definition.Spec.GoTemplate {
			flat, err := flatElement(m)
			if err != nil {
				return nil, fmt.Errorf("elements[%d]: %w", i, err)
			}
			m = flat
		}
		all = append(all, m)
	}
	text := nested.String(body, "elementsYaml")
	if text == "" {
		return all, nil
	}
	var more []params
	if err := yaml.Unmarshal([]byte(text), &more); err != nil {
		return nil, errors.New("elementsYaml is not a list of mappings")
	}
	return append(all, more...), nil
}

// flatElement converts an element for simple templates. They accept only text, and one nested level
// under values.
func flatElement(m map[string]any) (params, error) {
	flat := params{}
	for key, value := range m {
		if text, ok := value.(string); ok {
			flat[key] = text
			continue
		}
		below, ok := value.(map[string]any)
		if !ok || key != "values" {
			return nil, fmt.Errorf("%s must be a string, or set goTemplate", key)
		}
		for k, v := range below {
			text, ok := v.(string)
			if !ok {
				return nil, fmt.Errorf("values.%s must be a string, or set goTemplate", k)
			}
			flat["values."+k] = text
		}
	}
	return flat, nil
}

// clusters returns the clusters whose Secrets match the selector. Without a selector it adds the
// cluster that Argo CD runs on, which has no Secret.
func (s *set) clusters(body map[string]any) ([]params, error) {
	selector, err := selectorOf(body["selector"])
	if err != nil {
		return nil, err
	}
	known := s.knownClusters()
	local := func(c Cluster) bool { return strings.TrimRight(c.Server, "/") == InCluster }
	if selector.empty() && !slices.ContainsFunc(known, local) {
		known = append(known, Cluster{ClusterName: Local})
	}
	var all []params
	for _, c := range known {
		if !selector.matches(c.Labels) {
			continue
		}
		p := s.clusterParams(c)
		if err := s.addValues(p, body["values"]); err != nil {
			return nil, err
		}
		all = append(all, p)
	}
	if len(known) == 0 && !selector.empty() {
		s.warn("selects clusters by label, but no cluster Secret is known: " +
			"add them to spec.bootstrapSecrets of a RecoveryPlan or to --bootstrap-file")
	}
	if nested.Bool(body, "flatList") {
		return []params{{"clusters": all}}, nil
	}
	return all, nil
}

// knownClusters returns the clusters from the cluster Secrets. It adds the names of the rebuilt
// cluster from the options if no Secret has them, because Git usually does not contain these
// Secrets.
func (s *set) knownClusters() []Cluster {
	known := slices.Clone(s.settings.Clusters)
	for _, c := range s.options.Clusters {
		is := func(k Cluster) bool { return c.meets(k.ClusterName) }
		if !c.meets(Local) && !slices.ContainsFunc(known, is) {
			known = append(known, Cluster{Name: cmp.Or(c.Name, c.Server), Server: c.Server, Labels: map[string]string{}})
		}
	}
	return known
}

// bookkeeping matches the annotations of a cluster Secret that are not parameters.
var bookkeeping = regexp.MustCompile(`^(argocd\.argoproj\.io/((refresh|hydrate)(-timestamp)?|(tracking|installation)-id)|` +
	`kubectl\.kubernetes\.io/last-applied-configuration)$`)

func (s *set) clusterParams(c Cluster) params {
	p := params{"name": c.Name, "nameNormalized": normalized(c.Name), "server": c.Server, "project": c.Project}
	annotations := maps.Clone(c.Annotations)
	maps.DeleteFunc(annotations, func(key, _ string) bool { return bookkeeping.MatchString(key) })
	if s.definition.Spec.GoTemplate && c.Labels != nil {
		// Templates see the types: index returns "" for an absent key only in a map of strings.
		metadata := params{"labels": maps.Clone(c.Labels)}
		if len(c.Annotations) > 0 {
			metadata["annotations"] = annotations
		}
		p["metadata"] = metadata
		return p
	}
	for key, value := range c.Labels {
		p["metadata.labels."+key] = value
	}
	for key, value := range annotations {
		p["metadata.annotations."+key] = value
	}
	return p
}

// addValues adds the generator's own values. They may use its parameters, but not each other.
func (s *set) addValues(p params, values any) error {
	m, _ := values.(map[string]any)
	out := map[string]string{}
	for key, value := range m {
		text, ok := value.(string)
		if !ok {
			return fmt.Errorf("values.%s must be a string", key)
		}
		rendered, err := s.templates.text(text, p)
		if err != nil {
			return fmt.Errorf("values.%s: %w", key, err)
		}
		out[key] = rendered
	}
	if s.definition.Spec.GoTemplate {
		if len(out) > 0 {
			p["values"] = out
		}
		return nil
	}
	for key, value := range out {
		p["values."+key] = value
	}
	return nil
}

// selected keeps the parameter sets that match the generator's selector.
func (s *set) selected(g map[string]any, all []params) ([]params, error) {
	if g["selector"] == nil {
		return all, nil
	}
	selector, err := selectorOf(g["selector"])
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(all, func(p params) bool { return !selector.matches(flattened(p)) }), nil
}
