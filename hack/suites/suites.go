package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"
)

// suitesDir has one folder for each suite, with a script run.sh.
const suitesDir = "e2e/real"

// ciMinutes is the longest time that a suite may take to be run by CI. It leaves a margin, because the
// table can come from a faster machine: chaos has taken between 36 and 115 minutes.
const ciMinutes = 30

// productCode selects the files that go into the programs, the chart and the manifests, as pathspecs of Git.
var productCode = []string{
	":!*.md", ":!*_test.go", ":!*/testdata/*", ":!.*", ":!docs", ":!e2e", ":!findings", ":!hack", ":!Makefile",
}

// narrowing are the variables with which a suite runs only in part, or not on this checkout.
var narrowing = []string{
	"RUN", "TOOL", "PART", "POINT", "FAULTS", "REPO", "FROM", "SOAK", "NIGHTS", "COMMITS", "KEEP", "RANDOM_CASES",
	"REFLOAT_TEST_PROGRAM",
}

// repository is a checkout of Refloat.
type repository struct {
	dir string
	out io.Writer
	env []string
	now func() time.Time
}

// suites returns the names of all suites in alphabetical order.
func (r repository) suites() ([]string, error) {
	scripts, err := filepath.Glob(filepath.Join(r.dir, suitesDir, "*", "run.sh"))
	if err != nil || len(scripts) == 0 {
		return nil, fmt.Errorf("there is no suite in %s; run this at the root of the repository", suitesDir)
	}
	var names []string
	for _, script := range scripts {
		names = append(names, filepath.Base(filepath.Dir(script)))
	}
	return names, nil
}

// run runs the named suites, or all. A suite that fails does not stop the others.
func (r repository) run(ctx context.Context, names []string) error {
	all, err := r.suites()
	if err != nil {
		return err
	}
	for _, name := range names {
		if !slices.Contains(all, name) {
			return fmt.Errorf("there is no suite %q; SUITE must be one of: %s", name, strings.Join(all, ", "))
		}
	}
	if len(names) == 0 {
		names = all
	}
	var failures []error
	for _, name := range names {
		if ctx.Err() != nil {
			return errors.New("interrupted")
		}
		failures = append(failures, r.runSuite(ctx, name))
	}
	return errors.Join(failures...)
}

// runSuite runs one suite. It records the commit only if the whole suite has passed on exactly that commit.
func (r repository) runSuite(ctx context.Context, name string) error {
	fmt.Fprintf(r.out, "=== suite %s\n", name)
	root, err := filepath.Abs(r.dir)
	if err != nil {
		return err
	}
	before, started := r.cleanCommit(ctx), r.now()

	script := exec.CommandContext(context.WithoutCancel(ctx), "sh", filepath.Join(suitesDir, name, "run.sh"))
	script.Dir, script.Stdout, script.Stderr = r.dir, r.out, r.out
	// The last value of a variable wins.
	script.Env = slices.Concat([]string{"GO=go", "RUN=", "GOTESTSUM_FORMAT=testname"}, r.env, []string{
		"GOFLAGS=" + r.getenv("GOFLAGS") + " -count=1",
		"RESULTS=" + filepath.Join(root, "out", "test-"+name+".json"),
	})
	if err := script.Run(); err != nil {
		return fmt.Errorf("suite %s failed: %w", name, err)
	}

	minutes := int(math.Ceil(r.now().Sub(started).Minutes()))
	fmt.Fprintf(r.out, "Suite %s passed in %d min. ", name, minutes)
	for _, variable := range narrowing {
		if r.getenv(variable) != "" {
			fmt.Fprintf(r.out, "That is not recorded, because %s is set.\n", variable)
			return nil
		}
	}
	if before == "" || r.cleanCommit(ctx) != before {
		fmt.Fprintln(r.out, "That is not recorded, because the checkout is not one unchanged commit.")
		return nil
	}
	fmt.Fprintf(r.out, "Commit %s to record that.\n", tableFile)
	return r.record(name, pass{commit: before, date: started.UTC().Format(time.DateOnly), minutes: minutes})
}

// next prints the suite with the most changes since it last passed. Only a pass shows how long a suite takes, so
// one that has never passed is left to a person, like one that is too long for CI.
func (r repository) next(ctx context.Context) error {
	names, passes, err := r.suitesAndPasses()
	if err != nil {
		return err
	}
	furthest, most := "", 0
	for _, name := range names {
		last, passed := passes[name]
		if !passed || last.minutes > ciMinutes {
			continue
		}
		if behind := r.commitsSince(ctx, last.commit); behind > most {
			furthest, most = name, behind
		}
	}
	_, err = fmt.Fprint(r.out, furthest)
	return err
}

// check fails unless each suite has passed on the product code of the checkout.
func (r repository) check(ctx context.Context) error {
	names, passes, err := r.suitesAndPasses()
	if err != nil {
		return err
	}
	if r.cleanCommit(ctx) == "" {
		return errors.New("the checkout has changes that no suite has tested; commit or remove them")
	}
	var stale []string
	for _, name := range names {
		last, passed := passes[name]
		if !passed || !r.sameProductCode(ctx, last.commit) {
			stale = append(stale, name)
		}
	}
	if len(stale) > 0 {
		return fmt.Errorf("these suites have not passed on this product code: %s; run make test-real SUITE=NAME for each, and commit %s",
			strings.Join(stale, ", "), tableFile)
	}
	return nil
}

func (r repository) suitesAndPasses() ([]string, map[string]pass, error) {
	names, err := r.suites()
	if err != nil {
		return nil, nil, err
	}
	passes, err := r.readTable()
	return names, passes, err
}

// cleanCommit returns HEAD, or nothing if a file other than the table differs from it.
func (r repository) cleanCommit(ctx context.Context) string {
	changes, err := r.git(ctx, "status", "--porcelain", "--", ":!"+tableFile)
	if err != nil || changes != "" {
		return ""
	}
	commit, _ := r.git(ctx, "rev-parse", "HEAD") // empty after an error
	return commit
}

// commitsSince counts the later commits that changed product code. A commit that Git does not have is furthest behind.
func (r repository) commitsSince(ctx context.Context, commit string) int {
	out, _ := r.git(ctx, append([]string{"rev-list", "--count", commit + "..HEAD", "--"}, productCode...)...)
	count, err := strconv.Atoi(out)
	if err != nil {
		return math.MaxInt
	}
	return count
}

func (r repository) sameProductCode(ctx context.Context, commit string) bool {
	_, err := r.git(ctx, append([]string{"diff", "--quiet", commit, "HEAD", "--"}, productCode...)...)
	return err == nil
}

func (r repository) git(ctx context.Context, args ...string) (string, error) {
	out, err := exec.CommandContext(ctx, "git", append([]string{"-C", r.dir}, args...)...).Output()
	if err != nil {
		return "", err
	}
	return strings.TrimSpace(string(out)), nil
}

func (r repository) getenv(name string) string {
	for _, entry := range slices.Backward(r.env) {
		if value, found := strings.CutPrefix(entry, name+"="); found {
			return value
		}
	}
	return ""
}
