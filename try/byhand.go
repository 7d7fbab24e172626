package try

import (
	"cmp"
	"io/fs"
	"regexp"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/lint"
)

var (
	// pagesAndScripts matches documentation, and the code that prepares a cluster outside of Flux and Argo CD.
	pagesAndScripts = regexp.MustCompile(`(?i)\.(md|sh|tf)$|(^|/)(makefile|justfile|tiltfile|taskfile\.ya?ml)$|` +
		`(^|/)(ansible|playbooks)/.*\.ya?ml$`)
	// historyOrForeign matches those that do not describe the present cluster.
	historyOrForeign = regexp.MustCompile(`(?i)(^|/)(changelog[^/]*$|(charts|node_modules|vendor)/)`)
	// objectName matches what is unlikely to be a mere word.
	objectName = regexp.MustCompile(`\x60[a-z0-9]+\x60|\b[a-z0-9]+([.-][a-z0-9]+)+`)
	// install matches a command that installs a chart or a published file, and the call for a chart in a Tiltfile.
	// Only flags can be between helm and its verb.
	install = regexp.MustCompile(`(?m)^[^#\n]*\b(?:helm(?: +-\S+(?: +\S+)?)* +(?:install|upgrade) (.*)|` +
		`kubectl\b.* (?:apply|create) .*https?://(\S+)|helm_(?:resource|remote)\(([^)]*))`)
	// programVariable matches a variable that stands for kubectl or helm.
	programVariable = regexp.MustCompile(`"?\$[{(]?(KUBECTL|HELM)\b[})]?"?`)
	installWord     = regexp.MustCompile(`[a-z0-9]+(-[a-z0-9]+)*`)
	// instructions matches the files that tell how to set up a cluster. Other documents often have mere examples.
	instructions = regexp.MustCompile(`(?i)^readme\.md$|(^|/)[^/]*(bootstrap|install|setup)[^/]*(\.md|\.sh|/readme\.md|/[^/]*\.sh)$`)
	// create matches a command that creates one of createdKinds. Only the namespace can be before the name.
	create = regexp.MustCompile(`(?m)^[^#\n]*\bkubectl\b.* create +(?:(secret) +[a-z-]+|(configmap|cm|namespace|ns)) +` +
		`(?:(?:-n|--namespace)[ =]\S+ +)?["']?([\w.-]+).*`)
	createdKinds = map[string]string{
		"secret": "Secret", "configmap": "ConfigMap", "cm": "ConfigMap", "namespace": "Namespace", "ns": "Namespace",
	}
	namespaceFlag = regexp.MustCompile(` (?:-n|--namespace)[ =]+["']?([^\s"'\x60]+)`)
)

// The most that is read of one page or script, and of all. What only a further one provides stays an error.
const maxPageBytes, maxPagesBytes = 256 << 10, 4 << 20

// stepsByHand reads the pages and scripts of a repository.
func stepsByHand(files fs.FS) lint.ByHand {
	found := lint.ByHand{Created: map[manifests.ID]string{}, Mentioned: map[manifests.ID]string{}, Installed: map[string]string{}}
	left := int64(maxPagesBytes)
	_ = fs.WalkDir(files, ".", func(name string, _ fs.DirEntry, _ error) error { // what cannot be read provides nothing
		if !pagesAndScripts.MatchString(name) || historyOrForeign.MatchString(name) {
			return nil
		}
		info, err := fs.Stat(files, name)
		if err != nil || info.Size() > min(left, maxPageBytes) {
			return nil
		}
		left -= info.Size()
		content, _ := fs.ReadFile(files, name)
		joined := strings.ReplaceAll(strings.ReplaceAll(string(content), "\r", ""), "\\\n", " ")
		joined = programVariable.ReplaceAllStringFunc(joined, func(v string) string { return strings.ToLower(strings.Trim(v, `"${}()`)) })
		created := createdIn(joined)
		keepFirst(found.Mentioned, slices.Concat(created, mentionedIn(joined)), name)
		keepFirst(found.Installed, installedIn(joined), name)
		if instructions.MatchString(name) {
			keepFirst(found.Created, created, name)
		}
		return nil
	})
	return found
}

func keepFirst[K comparable](files map[K]string, keys []K, file string) {
	for _, key := range keys {
		files[key] = cmp.Or(files[key], file)
	}
}

// installedIn returns the words of the commands that install something, such as gateway-api, and their first parts.
func installedIn(content string) (words []string) {
	for _, match := range install.FindAllStringSubmatch(content, -1) {
		for _, word := range installWord.FindAllString(match[1]+match[2]+match[3], -1) {
			first, _, _ := strings.Cut(word, "-")
			words = append(words, word, first)
		}
	}
	return words
}

// mentionedIn returns a Secret for each name in those paragraphs that speak of Secrets.
func mentionedIn(content string) (names []manifests.ID) {
	for paragraph := range strings.SplitSeq(content, "\n\n") {
		if !strings.Contains(strings.ToLower(paragraph), "secret") {
			continue
		}
		for _, name := range objectName.FindAllString(paragraph, -1) {
			names = append(names, manifests.ID{Kind: "Secret", Name: strings.Trim(name, "`")})
		}
	}
	return names
}

// createdIn returns the objects that the commands in a text create.
func createdIn(content string) (objects []manifests.ID) {
	for _, match := range create.FindAllStringSubmatch(content, -1) {
		command := match[0]
		if strings.Contains(command, "--dry-run") && !strings.Contains(command, " apply ") {
			continue // its output is meant to be committed
		}
		id := manifests.ID{Kind: createdKinds[match[1]+match[2]], Name: match[3]}
		if id.Kind != "Namespace" {
			id.Namespace = namespaceOf(command)
		}
		objects = append(objects, id)
	}
	return objects
}

// namespaceOf returns the namespace of a command of kubectl; "" if it is a variable.
func namespaceOf(command string) string {
	match := namespaceFlag.FindStringSubmatch(command)
	switch {
	case match == nil:
		return "default"
	case strings.ContainsAny(match[1], "$<{"):
		return ""
	}
	return match[1]
}
