package lint

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests/decay/retired"
)

// operandsOf returns what controllers download for a custom resource.
func operandsOf(it *item) (all []need) {
	switch group, facts := it.id.Group, it.facts(); {
	case facts.Artifact != "":
		// Without a host, the registry depends on the version of the controller.
		if name := it.text(facts.Artifact); retired.HasRegistry(name) {
			login := nested.Field(it.raw, facts.PullSecrets.Fields()...) != nil
			all = append(all, need{by: it, kind: retired.Package, name: name, in: string(facts.Artifact), login: login})
		}
	case it.text(facts.Registry) != "":
		all = append(all, need{by: it, kind: retired.URL, name: it.text(facts.Registry), in: string(facts.Registry)})
	case strings.HasSuffix(group, "cluster.x-k8s.io") && !strings.HasPrefix(group, "addons."):
		return nodeNeeds(it)
	case facts.ImagesInSpec:
		login := it.spec["imagePullSecrets"] != nil || it.spec["imagePullSecret"] != nil
		walk("spec", it.spec, func(path string, value any) {
			if name, _ := value.(string); name != "" && (strings.HasSuffix(path, ".image") || strings.HasSuffix(path, ".dockerImage")) {
				all = append(all, need{by: it, kind: retired.Image, name: name, in: path, login: login})
			}
		})
	}
	return all
}

// walk visits a value and everything in it, in a fixed order.
func walk(path string, value any, visit func(path string, value any)) {
	visit(path, value)
	switch v := value.(type) {
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(v)) {
			walk(path+"."+key, v[key], visit)
		}
	case []any:
		for i, element := range v {
			walk(fmt.Sprintf("%s[%d]", path, i), element, visit)
		}
	}
}

var (
	urlInText = regexp.MustCompile(`https?://[^\s"'|;<>()\\]+`)
	// downloads matches lines that use their URLs, and removes those that may replace or delete them.
	downloads = regexp.MustCompile(`\b(deb|curl|wget|URIs|baseurl)\b`)
	removes   = regexp.MustCompile(`\b(sed|grep|rm)\b|--remove|\|\|`)
	// pulls matches a command that pulls an image, and imageWord an argument that can be its name.
	pulls     = regexp.MustCompile(`\b(ctr|crictl|docker|nerdctl)\s.*\bpull\s`)
	imageWord = regexp.MustCompile(`^\w[\w.-]*/[\w./:@-]+$`)
	// staticPodImage matches an image in a manifest that is written to a node.
	staticPodImage = regexp.MustCompile(`^\s*(?:- )?image:\s*["']?([^\s"']+)`)
)

// nodeNeeds returns what the commands and files of Cluster API objects download to a node.
func nodeNeeds(it *item) (all []need) {
	walk("spec", it.spec, func(path string, value any) {
		content, _ := value.(string)
		if strings.HasSuffix(path, ".imageRepository") && content != "" {
			all = append(all, need{by: it, kind: retired.URL, name: content, in: path})
		}
		for line := range strings.Lines(content) {
			if m := staticPodImage.FindStringSubmatch(line); m != nil {
				all = append(all, need{by: it, kind: retired.Image, name: m[1], in: path, caveat: "the node may not use this file"})
			}
			line, _, _ = strings.Cut(" "+line, " #")
			for command := range strings.SplitSeq(line, "&&") {
				all = append(all, commandNeeds(need{by: it, in: path, command: strings.TrimSpace(command)}, strings.Contains(line, "||"))...)
			}
		}
	})
	return all
}

// commandNeeds returns a copy of n for each download of its command. mayFail is true if the script
// continues after a failure.
func commandNeeds(n need, mayFail bool) (all []need) {
	if removes.MatchString(n.command) && !downloads.MatchString(n.command) {
		return nil
	}
	words := strings.FieldsFunc(n.command, func(r rune) bool { return strings.ContainsRune(" \t\n\"';", r) })
	if pulls.MatchString(n.command) {
		for _, word := range words {
			all = append(all, need{by: n.by, kind: retired.Image, name: word, in: n.in, login: true, // the node may have credentials
				caveat: "the node may not need this image"})
		}
		return slices.DeleteFunc(all, func(n need) bool { return !imageWord.MatchString(n.name) })
	}
	if mayFail || !downloads.MatchString(n.command) || removes.MatchString(n.command) {
		n.caveat = "the node may not need this address"
	}
	for _, address := range urlInText.FindAllString(n.command, -1) {
		n.kind, n.name, n.charts = retired.URL, address, words
		all = append(all, n)
	}
	return all
}
