package kinds

import (
	"bufio"
	"bytes"
	"cmp"
	"embed"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"reflect"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"k8s.io/apimachinery/pkg/runtime/schema"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	utilyaml "k8s.io/apimachinery/pkg/util/yaml"
	"k8s.io/utils/lru"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/internal/text"
)

// Env names the directory with the files of a user.
const Env = "REFLOAT_KINDS"

const (
	// maxFile limits one file, in bytes. A ConfigMap cannot hold more.
	maxFile = 1 << 20
	// maxCached limits the kinds whose facts are kept, because a repository can name any number.
	maxCached = 4096
)

//go:embed products/*.yaml
var embedded embed.FS

// table has all products, in the order in which they apply.
type table struct {
	products    []*Product
	entries     []*Entry
	controllers []*Controller
	facts       *lru.Cache
	scripts     []healthScript
}

var (
	builtIn = sync.OnceValue(func() *table {
		products, err := readAll(embedded, "products", nil)
		if err != nil { // without products, a drill would stop no controller
			panic("this build has an invalid file in manifests/kinds: " + err.Error()) //nolint:forbidigo // no input can cause it
		}
		return newTable(products)
	})
	// extended is nil unless a user has files. The table belongs to the process, like a scheme: every
	// step of a run has to see the same one.
	extended atomic.Pointer[table]
)

func current() *table { return cmp.Or(extended.Load(), builtIn()) }

// Load adds the health checks and the YAML files of a directory, before the built-in products. A
// product replaces the built-in one of the same name. If a file is invalid, nothing changes, and the error
// names it. An empty dir leaves only the built-in products.
func Load(dir string) error {
	if dir == "" {
		extended.Store(nil)
		return nil
	}
	own, err := readAll(os.DirFS(dir), ".", func(p *Product) error { return cmp.Or(p.validate(), p.validateReplacement()) })
	scripts, errScripts := readScripts(os.DirFS(dir))
	if len(own)+len(scripts) == 0 {
		err = cmp.Or(err, errScripts, errors.New("it is not a directory with files named *.yaml, or with health checks"))
	}
	if err = cmp.Or(err, errScripts); err != nil {
		return fmt.Errorf("read the products in %s: %w", dir, err)
	}
	others := slices.DeleteFunc(slices.Clone(builtIn().products), func(p *Product) bool {
		return slices.ContainsFunc(own, func(o *Product) bool { return o.Name == p.Name })
	})
	t := newTable(append(own, others...))
	t.scripts = scripts
	extended.Store(t)
	return nil
}

// readAll reads the products in a directory. check is optional.
func readAll(files fs.FS, dir string, check func(*Product) error) (products []*Product, err error) {
	names, _ := fs.Glob(files, path.Join(dir, "*.y*ml")) // the pattern is valid
	for _, name := range names {
		p, err := read(files, name)
		if err == nil && check != nil {
			err = check(p)
		}
		if err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
		for _, c := range p.Controllers {
			c.Name = cmp.Or(c.Name, p.Name)
		}
		products = append(products, p)
	}
	return products, nil
}

func readFile(files fs.FS, name string) ([]byte, error) {
	if info, err := fs.Stat(files, name); err == nil && (!info.Mode().IsRegular() || info.Size() > maxFile) {
		return nil, errors.New("it must be a regular file of at most 1 MiB")
	}
	return fs.ReadFile(files, name)
}

func read(files fs.FS, name string) (*Product, error) {
	content, err := readFile(files, name)
	if err != nil {
		return nil, err
	}
	first, err := utilyaml.NewYAMLReader(bufio.NewReader(bytes.NewReader(content))).Read()
	if err != nil && !errors.Is(err, io.EOF) {
		return nil, err
	}
	if bytes.Count(append([]byte("\n"), content...), []byte("\nname:")) > 1 {
		return nil, errors.New("it has several products; give each its own file")
	}
	p := &Product{}
	return p, yaml.UnmarshalStrict(first, p)
}

func newTable(products []*Product) *table {
	t := &table{products: products, entries: entriesOf(products), facts: lru.New(maxCached)}
	for _, p := range t.products {
		t.controllers = append(t.controllers, p.Controllers...)
	}
	slices.SortStableFunc(t.controllers, func(a, b *Controller) int {
		return slices.Index(drillActions, a.Drill) - slices.Index(drillActions, b.Drill)
	})
	return t
}

// entriesOf returns first the entries that name their kinds, and then those with a wildcard.
func entriesOf(products []*Product) []*Entry {
	var named, wide []*Entry
	for _, p := range products {
		for _, e := range p.Kinds {
			if strings.Contains(strings.Join(e.Match, ""), "*") {
				wide = append(wide, e)
			} else {
				named = append(named, e)
			}
		}
	}
	return append(named, wide...)
}

// Of returns the facts about a kind; empty ones if it is unknown. Each fact comes from the first entry that
// matches and has it, and Creates, Needs, Derived, OwnFields and Mistakes from all of them. Callers must not change the result.
func Of(gk schema.GroupKind) *Facts {
	t := current()
	cached, _ := t.facts.Get(gk)
	if facts, found := cached.(*Facts); found {
		return facts
	}
	facts := &Facts{}
	for _, e := range t.entries {
		if e.matches(gk) {
			facts.add(e.Facts)
		}
	}
	t.facts.Add(gk, facts)
	return facts
}

func (e *Entry) matches(gk schema.GroupKind) bool { return e.Match.Match(gk) && !e.Except.Match(gk) }

func (f *Facts) add(more Facts) {
	f.Creates, f.Needs = append(f.Creates, more.Creates...), append(f.Needs, more.Needs...)
	f.Derived, f.Mistakes = append(f.Derived, more.Derived...), append(f.Mistakes, more.Mistakes...)
	f.OwnFields = append(f.OwnFields, more.OwnFields...)
	to, from := reflect.ValueOf(f).Elem(), reflect.ValueOf(more)
	for i := range to.NumField() {
		if to.Field(i).IsZero() {
			to.Field(i).Set(from.Field(i))
		}
	}
}

// Controllers returns all controllers, those with the strictest drill action first.
func Controllers() []*Controller { return current().controllers }

// Collect joins one list of all products.
func Collect[T any](list func(*Product) []T) (all []T) {
	for _, p := range current().products {
		all = append(all, list(p)...)
	}
	return all
}

// Find returns the first product that meets a condition, or nil.
func Find(condition func(*Product) bool) *Product {
	products := current().products
	if i := slices.IndexFunc(products, condition); i >= 0 {
		return products[i]
	}
	return nil
}

// CAInjector returns the product that the annotations of an object ask to fill in its caBundle, or nil.
func CAInjector(annotations map[string]string) *Product {
	return Find(func(p *Product) bool {
		return slices.ContainsFunc(p.CAAnnotations, func(key string) bool { return annotations[key] != "" })
	})
}

// InjectsCA reports whether there is such a product.
func InjectsCA(annotations map[string]string) bool { return CAInjector(annotations) != nil }

// IsReplacing reports whether an annotation lets a product delete an object and create it again.
func IsReplacing(key, value string) bool {
	return slices.ContainsFunc(current().products, func(p *Product) bool {
		text, known := p.ReplacingAnnotations[key]
		return known && strings.Contains(value, text)
	})
}

// ImageInjector returns the product whose webhook replaces the name of an image, or nil.
func ImageInjector(image string) *Product {
	return Find(func(p *Product) bool { return slices.Contains(p.ImagePlaceholders, image) })
}

// AnnotatedHosts returns the DNS names that the annotations of an object request.
func AnnotatedHosts(annotations map[string]string) []string {
	return annotated(annotations, func(p *Product) []string { return p.HostAnnotations })
}

// AnnotatedAddresses returns the IP addresses that the annotations of an object request.
func AnnotatedAddresses(annotations map[string]string) []string {
	return annotated(annotations, func(p *Product) []string { return p.AddressAnnotations })
}

func annotated(annotations map[string]string, keys func(*Product) []string) (values []string) {
	for _, key := range Collect(keys) {
		values = append(values, text.SplitList(annotations[key])...)
	}
	return values
}

// Fields are a part of an object.
type Fields map[string]any

// UnmarshalJSON keeps whole numbers as int64, as objects have them.
func (f *Fields) UnmarshalJSON(raw []byte) error {
	return utiljson.Unmarshal(raw, (*map[string]any)(f))
}
