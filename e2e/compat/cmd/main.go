// Command cmd compares Refloat with the code of Flux and Argo CD. Run it with "make test-real SUITE=compat".
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/e2e/compat"
)

// mostKept is the number of differences after which a generator stops.
const mostKept = 5

type options struct {
	tool, kind   string
	repository   compat.Input
	random, seed uint64
}

// comparison counts the results of all tools.
type comparison struct {
	options
	compat.Tool
	out                          io.Writer
	ask                          func(compat.Input) (compat.Answer, error)
	compared, differ, deliberate int
}

func main() {
	c := &comparison{out: os.Stdout}
	flag.StringVar(&c.tool, "tool", "", "flux or argocd (default: both)")
	flag.StringVar(&c.repository.Dir, "repo", "", "directory of a repository to compare instead of the cases")
	flag.StringVar(&c.repository.Path, "path", ".", "entry point in the repository")
	flag.StringVar(&c.repository.URL, "url", "", "address by which the manifests refer to the repository")
	flag.StringVar(&c.repository.Secrets, "secrets", "", "file with the Secrets and ConfigMaps on the cluster")
	flag.Uint64Var(&c.random, "random", 0, "number of random cases of each kind to compare instead")
	flag.Uint64Var(&c.seed, "seed", 0, "number of the first random case")
	flag.StringVar(&c.kind, "kind", "", "only this kind of random cases")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	err := c.run(ctx)
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "compat:", err)
		os.Exit(2)
	}
	os.Exit(min(c.differ, 1))
}

func (c *comparison) run(ctx context.Context) (err error) {
	compare := c.recordedCases
	if c.random > 0 {
		compare = c.randomCases
	} else if c.repository.Dir != "" {
		compare = c.oneRepository
	}
	for _, c.Tool = range compat.Tools() {
		if c.tool != "" && c.tool != c.Name {
			continue
		}
		if c.ask, err = c.Start(ctx); err != nil {
			return err
		}
		if err := compare(ctx); err != nil {
			return err
		}
	}
	if c.compared == 0 {
		return errors.New("nothing was compared; check the tool, the kind and the path")
	}
	fmt.Fprintf(c.out, "%d compared, %d differ, %d deliberate\n", c.compared, c.differ, c.deliberate)
	return nil
}

func (c *comparison) recordedCases(ctx context.Context) error {
	cases, err := c.Cases("e2e/compat/testdata")
	if err != nil {
		return err
	}
	work, err := os.MkdirTemp("", "refloat-compat-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(work)
	for _, each := range cases {
		dir := filepath.Join(work, each.Name)
		if err := each.Write(dir); err != nil {
			return err
		}
		expected, err := c.ask(c.Case(dir))
		if err != nil {
			return fmt.Errorf("%s/%s: %w", c.Name, each.Name, err)
		}
		c.count(each.Name, c.Compare(ctx, c.Case(dir), expected))
	}
	return nil
}

func (c *comparison) count(name string, differences []string) {
	switch c.compared++; {
	case len(differences) == 0:
	case c.Deliberate[name] != "":
		c.deliberate++
		fmt.Fprintf(c.out, "deliberate: %s/%s: %s\n", c.Name, name, c.Deliberate[name])
	default:
		c.differ++
		fmt.Fprintf(c.out, "differs: %s/%s\n%s\n", c.Name, name, strings.Join(differences, "\n"))
	}
}

// oneRepository counts objects, not cases.
func (c *comparison) oneRepository(ctx context.Context) error {
	expected, err := c.ask(c.repository)
	if err != nil {
		return err
	}
	differences := c.Compare(ctx, c.repository, expected)
	for _, each := range differences {
		fmt.Fprintln(c.out, "differs:", each)
	}
	fmt.Fprintf(c.out, "%s: %d objects; %d units fail, and %d cannot be rendered here\n",
		c.Name, len(expected.Objects), len(expected.Failed), len(expected.Skipped))
	c.compared, c.differ = c.compared+len(expected.Objects), c.differ+len(differences)
	return nil
}

// randomCases keeps the smallest form of each case that differs in out/compat.
func (c *comparison) randomCases(ctx context.Context) error {
	for _, kind := range slices.Sorted(maps.Keys(c.Generators)) {
		if c.kind != "" && c.kind != kind {
			continue
		}
		n, refused, before := uint64(0), 0, c.differ
		for ; n < c.random && c.differ < before+mostKept; n++ {
			files := c.Generators[kind](rand.New(rand.NewPCG(c.seed+n, 0)))
			failed, err := c.randomCase(ctx, fmt.Sprint(kind, "-", c.seed+n), files)
			if err != nil {
				return err
			}
			refused += min(failed, 1)
		}
		fmt.Fprintf(c.out, "%s: %d random %s, of which it refuses %d\n", c.Name, n, kind, refused)
	}
	return nil
}

// randomCase returns the number of units on which the tool fails.
func (c *comparison) randomCase(ctx context.Context, name string, files compat.Files) (int, error) {
	dir, err := filepath.Abs(filepath.Join("out/compat", c.Name, name))
	if err != nil {
		return 0, err
	}
	try := func(files compat.Files) ([]string, int, error) {
		if err := files.Write(dir); err != nil {
			return nil, 0, err
		}
		expected, err := c.ask(c.Case(dir))
		return c.Compare(ctx, c.Case(dir), expected), len(expected.Failed), err
	}
	differences, failed, err := try(files)
	if err != nil {
		return 0, fmt.Errorf("%s: %w", dir, err)
	}
	if len(differences) == 0 {
		c.count(name, nil)
		return failed, os.RemoveAll(dir)
	}
	first, _, _ := strings.Cut(differences[0], "\n")
	differences, _, err = try(files.Shrink(func(smaller compat.Files) bool {
		still, fails, err := try(smaller)
		return err == nil && fails == failed && len(still) > 0 && strings.HasPrefix(still[0], first)
	}))
	c.count(name, append(differences, "kept in "+dir))
	return failed, err
}
