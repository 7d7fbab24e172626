package try

import (
	"cmp"
	"io/fs"
	"regexp"
	"strings"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/lint"
)

var (
	// pagesAndScripts matches documentation, and the code that prepares a cluster outside of Flux and Argo CD.
	pagesAndScripts = regexp.MustCompile(`(?i)\.(md|sh|tf)$|(^|/)(makefile|justfile|taskfile\.ya?ml)$|(^|/)(ansible|playbooks)/.*\.ya?ml$`)
	// objectName matches what is unlikely to be a mere word.
	objectName  = regexp.MustCompile(`\x60[a-z0-9]+\x60|\b[a-z0-9]+([.-][a-z0-9]+)+`)
	install     = regexp.MustCompile(`(?m)^[^#\n]*\b(?:helm\b.* (?:install|upgrade) (.*)|kubectl\b.* (?:apply|create) .*https?://(\S+))`)
	installWord = regexp.MustCompile(`[a-z0-9]+(-[a-z0-9]+)*`)
	// instructions matches the files that tell how to set up a cluster. Other documents often have mere examples.
	instructions  = regexp.MustCompile(`(?i)^readme\.md$|(^|/)[^/]*(bootstrap|install|setup)[^/]*(\.md|\.sh|/readme\.md|/[^/]*\.sh)$`)
	createSecret  = regexp.MustCompile(`(?m)^[^#\n]*\bkubectl\b.* create +secret +[a-z-]+ +(?:(?:-n|--namespace)[ =]\S+ +)?["']?([\w.-]+).*`)
	namespaceFlag = regexp.MustCompile(` (?:-n|--namespace)[ =]+["']?([^\s"'\x60]+)`)
)

// stepsByHand reads the pages and scripts of a repository.
func stepsByHand(files fs.FS) lint.ByHand {
	found := lint.ByHand{Created: map[manifests.ID]string{}, Mentioned: map[string]string{}, Installed: map[string]string{}}
	_ = fs.WalkDir(files, ".", func(name string, _ fs.DirEntry, _ error) error { // what cannot be read provides nothing
		if !pagesAndScripts.MatchString(name) {
			return nil
		}
		content, _ := fs.ReadFile(files, name)
		joined := strings.ReplaceAll(string(content), "\\\n", " ")
		keepFirst(found.Mentioned, mentionedIn(joined), name)
		keepFirst(found.Installed, installedIn(joined), name)
		if instructions.MatchString(name) {
			keepFirst(found.Created, createdIn(joined), name)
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

// installedIn returns the words after the commands that install a chart or a published file, with and without their hyphens.
func installedIn(content string) (words []string) {
	for _, match := range install.FindAllStringSubmatch(content, -1) {
		for _, word := range installWord.FindAllString(match[1]+match[2], -1) {
			words = append(words, word)
			words = append(words, strings.Split(word, "-")...)
		}
	}
	return words
}

// mentionedIn returns the names in those paragraphs that speak of Secrets.
func mentionedIn(content string) (names []string) {
	for paragraph := range strings.SplitSeq(content, "\n\n") {
		if !strings.Contains(strings.ToLower(paragraph), "secret") {
			continue
		}
		for _, name := range objectName.FindAllString(paragraph, -1) {
			names = append(names, strings.Trim(name, "`"))
		}
	}
	return names
}

// createdIn returns the Secrets that the commands in a text create.
func createdIn(content string) (secrets []manifests.ID) {
	for _, match := range createSecret.FindAllStringSubmatch(content, -1) {
		command := match[0]
		if strings.Contains(command, "--dry-run") && !strings.Contains(command, " apply ") {
			continue // its output is meant to be encrypted and committed
		}
		secrets = append(secrets, manifests.ID{Kind: "Secret", Namespace: namespaceOf(command), Name: match[1]})
	}
	return secrets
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
