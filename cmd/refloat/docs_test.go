package main

import (
	"bytes"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/casetest"
	"github.com/refloat-dev/refloat/internal/yamldoc"
)

// guides returns the pages of the documentation.
func guides(t *testing.T) map[string]string {
	t.Helper()
	files := []string{"../../README.md", "../../SCOPE.md", "../../CHANGELOG.md"}
	for _, dir := range []string{"", "start", "tutorials", "guides", "reference", "internals", "decisions"} {
		pages, err := filepath.Glob(filepath.Join("../../docs", dir, "*.md"))
		if err != nil || len(pages) == 0 {
			t.Fatalf("no page in docs/%s: %v", dir, err)
		}
		files = append(files, pages...)
	}
	out := map[string]string{}
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		out[file] = string(text)
	}
	return out
}

var (
	inline     = regexp.MustCompile("`(refloat [^`\n]+)`")
	typed      = regexp.MustCompile(`(?m)^(?:\$ )?(refloat [^\n]+)$`)
	subcommand = regexp.MustCompile(`^[a-z][a-z-]*$`)
	flag       = regexp.MustCompile(`^--[a-z][a-z-]*`)
)

// TestGuidesNameCommands checks that the commands and flags in the guides exist.
func TestGuidesNameCommands(t *testing.T) {
	root, checked := commandTree(), 0
	for file, text := range guides(t) {
		for _, found := range append(inline.FindAllStringSubmatch(text, -1), typed.FindAllStringSubmatch(text, -1)...) {
			line, _, _ := strings.Cut(found[1], " #")
			words := strings.Fields(line)[1:]
			if strings.ToLower(words[0]) != words[0] && !strings.HasPrefix(words[0], "-") {
				continue // not a command
			}
			cmd, rest, err := root.Find(words)
			if err != nil || !cmd.HasParent() || cmd.HasSubCommands() && cmd.Use == cmd.Name() && len(rest) > 0 && subcommand.MatchString(rest[0]) {
				t.Errorf("%s: %q is no command", file, found[1])
				continue
			}
			checked++
			for _, word := range words {
				if name := flag.FindString(word); name != "" && name != "--help" && cmd.Flag(name[2:]) == nil {
					t.Errorf("%s: %q: %s has no option %s", file, found[1], cmd.CommandPath(), name)
				}
			}
			if strings.Contains(line, "check --now") {
				t.Errorf("%s: %q lacks the plan", file, found[1])
			}
		}
	}
	if checked < 100 {
		t.Errorf("only %d commands were found", checked)
	}
}

// TestReadmeNeedsNoNetwork checks that the example reads the local clone.
func TestReadmeNeedsNoNetwork(t *testing.T) {
	readme, err := os.ReadFile("../../README.md")
	if err != nil {
		t.Fatal(err)
	}
	edit := regexp.MustCompile(`sed "s\|(\S+)\|file://\$PWD\|" examples/plan.yaml >(\S+)`).FindSubmatch(readme)
	if edit == nil || !bytes.Contains(readme, append([]byte("refloat drill -f "), edit[2]...)) {
		t.Fatal("the plan that is drilled does not read the clone")
	}
	example, err := os.ReadFile("../../examples/plan.yaml")
	if err != nil {
		t.Fatal(err)
	}
	plan := &v1beta1.RecoveryPlan{}
	if err := yamldoc.Decode(regexp.MustCompile(string(edit[1])).ReplaceAll(example, []byte("file:///clone")), plan); err != nil {
		t.Fatal(err)
	}
	if plan.Spec.Source.URL != "file:///clone" {
		t.Errorf("the plan reads %s", plan.Spec.Source.URL)
	}
}

var blocks = regexp.MustCompile("(?ms)^```yaml\n(.*?)^```$")

// TestGuidesNameFields checks that the objects in the guides only have existing fields.
func TestGuidesNameFields(t *testing.T) {
	kinds := map[string]func() any{
		"RecoveryPlan":     func() any { return &v1beta1.RecoveryPlan{} },
		"RecoveryRun":      func() any { return &v1beta1.RecoveryRun{} },
		"RecoverySchedule": func() any { return &v1beta1.RecoverySchedule{} },
		"FailoverPolicy":   func() any { return &v1beta1.FailoverPolicy{} },
		"Notifier":         func() any { return &v1beta1.Notifier{} },
	}
	checked := 0
	for file, text := range guides(t) {
		for _, block := range blocks.FindAllStringSubmatch(text, -1) {
			for _, document := range strings.Split(block[1], "\n---\n") {
				var head struct{ Kind string }
				if err := yaml.Unmarshal([]byte(document), &head); err != nil {
					continue // not YAML
				}
				if made := kinds[head.Kind]; made != nil {
					checked++
					if err := yamldoc.Decode([]byte(document), made()); err != nil {
						t.Errorf("%s: %v\n%s", file, err, document)
					}
				}
			}
		}
	}
	if checked < 4 {
		t.Errorf("%d objects were found", checked)
	}
}

// TestSafetyNamesItsProofs checks that the tests and seeded bugs on the page about safety exist.
func TestSafetyNamesItsProofs(t *testing.T) {
	page, err := os.ReadFile("../../docs/safety.md")
	if err != nil {
		t.Fatal(err)
	}
	checked := 0
	for _, row := range regexp.MustCompile("(?m)^\\|.*\\| `([a-z0-9/]+)` (Test[^|;]+).*$").FindAllStringSubmatch(string(page), -1) {
		for name := range strings.SplitSeq(strings.TrimSpace(row[2]), ", ") {
			if checked++; !casetest.HasTest(t, "../../"+row[1], name) {
				t.Errorf("package %s has no test %s", row[1], name)
			}
		}
	}
	for _, bug := range regexp.MustCompile("seeded bug `([^`]+)`").FindAllStringSubmatch(string(page), -1) {
		if _, err := os.Stat("../../e2e/chaos/testdata/bugs/" + bug[1] + ".txtar"); err != nil {
			t.Error(err)
		}
	}
	if rows := strings.Count(string(page), "\n| ") - strings.Count(string(page), "\n| what happens"); checked < rows {
		t.Errorf("%d tests for %d rows", checked, rows)
	}
}

var sourceFile = regexp.MustCompile(`(?:^|[ \x60(])((?:[a-z0-9_]+/)+[a-z0-9_]+\.go)\b`)

// TestGuidesNameFiles checks that the source files in the guides exist.
func TestGuidesNameFiles(t *testing.T) {
	checked := 0
	for guide, text := range guides(t) {
		for _, found := range sourceFile.FindAllStringSubmatch(text, -1) {
			checked++
			if _, err := os.Stat("../../" + found[1]); err != nil {
				t.Errorf("%s: %v", guide, err)
			}
		}
	}
	if checked < 5 {
		t.Errorf("%d files", checked)
	}
}

var (
	relativeLink = regexp.MustCompile(`\]\(([^):#]*)(?:#([^)]*))?\)`)
	pageHeading  = regexp.MustCompile(`(?m)^#+ (.+)$`)
	notInAnchor  = regexp.MustCompile(`[^a-z0-9_ -]`)
)

// hasAnchor reports whether a page has a heading with this anchor.
func hasAnchor(page, anchor string) bool {
	return slices.ContainsFunc(pageHeading.FindAllStringSubmatch(page, -1), func(heading []string) bool {
		return strings.ReplaceAll(notInAnchor.ReplaceAllString(strings.ToLower(heading[1]), ""), " ", "-") == anchor
	})
}

// TestGuidesLinkToFiles checks that the pages, headings and images that the guides link to exist.
func TestGuidesLinkToFiles(t *testing.T) {
	pages := guides(t)
	for _, file := range []string{"../../CONTRIBUTING.md", "../../SECURITY.md"} {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		pages[file] = string(text)
	}
	checked := 0
	for guide, text := range pages {
		for _, found := range relativeLink.FindAllStringSubmatch(text, -1) {
			checked++
			target := guide
			if found[1] != "" {
				target = filepath.Join(filepath.Dir(guide), found[1])
			}
			if _, err := os.Stat(target); err != nil {
				t.Errorf("%s: %v", guide, err)
			} else if found[2] != "" && !hasAnchor(pages[target], found[2]) {
				t.Errorf("%s: %s has no heading #%s", guide, target, found[2])
			}
		}
	}
	if checked < 100 {
		t.Errorf("only %d links were found", checked)
	}
}

// TestGuidesAreInTheContents checks that no page is missing from the site, which has only those in SUMMARY.md.
func TestGuidesAreInTheContents(t *testing.T) {
	contents := guides(t)["../../docs/SUMMARY.md"]
	err := fs.WalkDir(os.DirFS("../../docs"), ".", func(page string, _ fs.DirEntry, err error) error {
		if filepath.Ext(page) == ".md" && page != "SUMMARY.md" && !strings.Contains(contents, "]("+page+")") {
			t.Errorf("docs/SUMMARY.md lacks %s", page)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}
