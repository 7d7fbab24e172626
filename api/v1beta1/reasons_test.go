package v1beta1_test

import (
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// literalReason matches the usual ways to set or compare a reason with a string literal.
var literalReason = regexp.MustCompile(`(Faultf\(|Failedf\(o, |InputFault\(|\b[rR]eason(:| ==| !=| =) +|metav1\.Condition(True|False|Unknown), |` +
	`refusedf\(|notReadyf\(|Failure = failed\(|\.inactive\(|` +
	`corev1\.EventType\w+, |\.event\([\w.]+, |[rR]eason \{\s+case |v1beta1\.Reason\w+[:,]\s+case )"[A-Z]\w+"`)

// TestReasonsAreConstants keeps reasons.go complete. With a literal, the compiler would not notice
// that a reason is misspelled or no longer used.
func TestReasonsAreConstants(t *testing.T) {
	if !literalReason.MatchString(`recovery.Faultf("Held", "the cluster is held")`) {
		t.Fatal("the pattern does not find a literal")
	}
	root := os.DirFS("../..")
	for _, dir := range []string{"cmd", "fleet", "notifications", "providers/capi", "recovery", "schedules/controller", "try"} {
		err := fs.WalkDir(root, dir, func(path string, _ fs.DirEntry, err error) error {
			switch {
			case err != nil:
				return err
			case !strings.HasSuffix(path, ".go"), strings.HasSuffix(path, "_test.go"):
				return nil
			}
			source, err := fs.ReadFile(root, path)
			for _, found := range literalReason.FindAll(source, -1) {
				t.Errorf("%s: %s: use a constant of api/v1beta1/reasons.go", path, found)
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
}

// TestFewReasons keeps the list short enough to read, and to write alerts for.
func TestFewReasons(t *testing.T) {
	source, err := os.ReadFile("reasons.go")
	if err != nil {
		t.Fatal(err)
	}
	const most = 120
	if n := len(regexp.MustCompile(`\bReason\w+ += "`).FindAll(source, -1)); n == 0 || n > most {
		t.Errorf("there are %d reasons (limit %d); use one with the same remedy, and put the detail in the message", n, most)
	}
}

// TestTroubleshootingExplainsEveryReason keeps the page complete that users search for a reason, and free of reasons that are gone.
func TestTroubleshootingExplainsEveryReason(t *testing.T) {
	declared := findAll(t, "reasons.go", `\bReason\w+ += "(\w+)"`)
	var explained []string
	for _, cell := range findAll(t, "../../docs/reference/troubleshooting.md", "(?m)^\\| `([^|]+)` \\| [^|]+ \\| [^|]+ \\|$") {
		explained = append(explained, strings.Split(cell, "`, `")...)
	}
	for _, reason := range declared {
		if !slices.Contains(explained, reason) {
			t.Errorf("docs/reference/troubleshooting.md lacks a row that says what %s means and what to do", reason)
		}
	}
	for _, reason := range explained {
		if !slices.Contains(declared, reason) {
			t.Errorf("docs/reference/troubleshooting.md explains %s, which is not in reasons.go", reason)
		}
	}
}

// findAll returns the first group of each match in a file. It fails the test if there is no match.
func findAll(t *testing.T, file, pattern string) []string {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	var groups []string
	for _, match := range regexp.MustCompile(pattern).FindAllStringSubmatch(string(text), -1) {
		groups = append(groups, match[1])
	}
	if len(groups) == 0 {
		t.Fatalf("nothing in %s matches %s", file, pattern)
	}
	return groups
}
