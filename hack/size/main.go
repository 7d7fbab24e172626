// Command size counts the tokens of the product in each top folder, and fails if a folder is above its ceiling.
// It also fails if a commit raised a ceiling together with other changes, or without a reason.
//
// Comments, imports and line breaks do not count. Writing denser code therefore does not lower the number.
package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

// ceilingsFile has a top folder and a number of tokens in each line.
const ceilingsFile = "hack/size/ceilings.txt"

func main() {
	if err := run(context.Background(), ".", os.Stdout); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(ctx context.Context, dir string, out io.Writer) error {
	text, err := os.ReadFile(filepath.Join(dir, ceilingsFile))
	if err != nil {
		return err
	}
	ceilings, err := parseCeilings(string(text))
	if err != nil {
		return err
	}
	sizes, err := folderSizes(ctx, dir)
	if err != nil {
		return err
	}
	var problems []error
	total := 0
	for _, folder := range slices.Sorted(maps.Keys(sizes)) {
		size, ceiling := sizes[folder], ceilings[folder]
		total += size
		fmt.Fprintf(out, "%-14s %7d of %7d\n", folder, size, ceiling)
		if size > ceiling {
			problems = append(problems, fmt.Errorf("%s is %d tokens above its ceiling; remove code, or raise the ceiling in %s "+
				"with a commit of its own that gives the reason", folder, size-ceiling, ceilingsFile))
		}
	}
	fmt.Fprintf(out, "%d tokens\n", total)
	return errors.Join(append(problems, checkRaises(ctx, dir))...)
}

func parseCeilings(text string) (map[string]int, error) {
	ceilings := map[string]int{}
	for i, line := range strings.Split(strings.TrimSpace(text), "\n") {
		if strings.HasPrefix(line, "#") {
			continue
		}
		var folder string
		var tokens int
		if _, err := fmt.Sscan(line, &folder, &tokens); err != nil {
			return nil, fmt.Errorf("%s:%d: want a folder and a number: %w", ceilingsFile, i+1, err)
		}
		ceilings[folder] = tokens
	}
	return ceilings, nil
}

// checkRaises checks each commit that raised a ceiling.
func checkRaises(ctx context.Context, dir string) error {
	commits, err := git(ctx, dir, "log", "--no-merges", "--diff-filter=M", "--format=%h", "--", ceilingsFile)
	if err != nil {
		return err
	}
	for commit := range strings.FieldsSeq(commits) {
		raised, err := raises(ctx, dir, commit)
		if err != nil {
			return err
		}
		if !raised {
			continue
		}
		files, filesErr := git(ctx, dir, "show", "--format=", "--name-only", commit)
		body, bodyErr := git(ctx, dir, "show", "--format=%b", "--no-patch", commit)
		if err := errors.Join(filesErr, bodyErr); err != nil {
			return err
		}
		if files != ceilingsFile || body == "" {
			return fmt.Errorf("commit %s raises a ceiling; it must change only %s, and give the reason in its body", commit, ceilingsFile)
		}
	}
	return nil
}

// raises reports whether a commit has a higher ceiling than its parent, or one for a new folder.
func raises(ctx context.Context, dir, commit string) (bool, error) {
	before, beforeErr := ceilingsAt(ctx, dir, commit+"^")
	after, afterErr := ceilingsAt(ctx, dir, commit)
	if err := errors.Join(beforeErr, afterErr); err != nil {
		return false, err
	}
	for folder, ceiling := range after {
		if ceiling > before[folder] {
			return true, nil
		}
	}
	return false, nil
}

func ceilingsAt(ctx context.Context, dir, commit string) (map[string]int, error) {
	text, err := git(ctx, dir, "show", commit+":"+ceilingsFile)
	if err != nil {
		return nil, err
	}
	return parseCeilings(text)
}

func git(ctx context.Context, dir string, args ...string) (string, error) {
	out, err := exec.CommandContext(ctx, "git", append([]string{"-C", dir}, args...)...).Output()
	if err != nil {
		return "", fmt.Errorf("git %s: %w", strings.Join(args, " "), err)
	}
	return strings.TrimSpace(string(out)), nil
}
