// Package packed keeps rendered objects in little memory. The clusters of a fleet have most objects in common, so
// equal objects are stored once, and so is the content of objects that differ only in their metadata.
package packed

import (
	"crypto/sha256"
	"maps"
	"reflect"
	"runtime"
	"slices"
	"sync"
	"weak"

	"github.com/minio/minlz"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	cbor "k8s.io/apimachinery/pkg/runtime/serializer/cbor/direct"

	"github.com/refloat-dev/refloat/internal/memo"
	"github.com/refloat-dev/refloat/manifests"
)

const (
	// mostOpen limits the memory of the objects that stay unpacked because they were used last, in bytes.
	mostOpen = 64 << 20
	// overhead is the memory of a part besides its data.
	overhead = 200
)

// Pool stores the content of objects for as long as any List has it. It is safe for concurrent use.
type Pool struct {
	mu    sync.Mutex
	parts map[[sha256.Size]byte]weak.Pointer[part]
	open  *memo.Cache[content, opened]
}

// known finds the content of an open object of any Pool without reading it.
var known sync.Map // *unstructured.Unstructured -> content

// part is a set of top-level fields.
type part struct {
	digest     [sha256.Size]byte
	compressed []byte
	// fields replaces compressed if they have a type that would not come back.
	fields map[string]any
	// size estimates the memory of the fields when they are unpacked.
	size int
}

// content is an object. Overlays often change the head, and seldom the body, which is all other fields. Without a
// head, it is the key of an open body.
type content struct{ head, body *part }

var inHead = []string{"apiVersion", "kind", "metadata"}

type opened struct {
	content
	object *unstructured.Unstructured
}

// NewPool returns an empty Pool.
func NewPool() *Pool {
	p := &Pool{parts: map[[sha256.Size]byte]weak.Pointer[part]{}}
	p.open = memo.New[content]("objects", mostOpen, func(o opened, added bool) int {
		if o.head == nil {
			return overhead + o.body.size
		}
		if added {
			known.Store(o.object, o.content)
		} else {
			known.Delete(o.object)
		}
		return overhead + o.head.size
	})
	return p
}

// List is a list of packed objects. It can contain Secrets, and is safe for concurrent use.
type List struct {
	pool *Pool
	// objects have no content.
	objects  []manifests.Object
	contents []content
}

// Pack returns the objects as a List. It does not change them.
func (p *Pool) Pack(objects []manifests.Object) *List {
	l := &List{pool: p, objects: slices.Clone(objects), contents: make([]content, len(objects))}
	for i, o := range objects {
		l.objects[i].Unstructured, l.contents[i] = nil, p.contentOf(o.Unstructured)
	}
	return l
}

func (p *Pool) contentOf(u *unstructured.Unstructured) content {
	if c, found := known.Load(u); found {
		return c.(content)
	}
	head, body := split(u)
	return content{p.partOf(head), p.partOf(body)}
}

func split(u *unstructured.Unstructured) (head, body map[string]any) {
	head, body = map[string]any{}, map[string]any{}
	for name, value := range u.Object {
		if slices.Contains(inHead, name) {
			head[name] = value
		} else {
			body[name] = value
		}
	}
	return head, body
}

func (p *Pool) partOf(fields map[string]any) *part {
	digest, size := digestOf(fields)
	if shared := p.share(digest, nil); shared != nil {
		return shared
	}
	made := &part{digest: digest, size: size}
	if plain, err := cbor.Marshal(fields); err == nil { // unlike JSON, it keeps the types of numbers
		compressed, _ := minlz.Encode(nil, plain, minlz.LevelFastest) // it fails above 8 MiB, and the fields are then kept as they are
		made.compressed = slices.Clone(compressed)
	}
	if !reflect.DeepEqual(made.unpack(), fields) {
		made.compressed, made.fields = nil, fields
	}
	return p.share(digest, made)
}

// share returns the part with a digest. If there is none, it adds and returns made, which may be nil.
func (p *Pool) share(digest [sha256.Size]byte, made *part) *part {
	p.mu.Lock()
	defer p.mu.Unlock()
	if shared := p.parts[digest].Value(); shared != nil || made == nil {
		return shared
	}
	p.parts[digest] = weak.Make(made)
	runtime.AddCleanup(made, p.forget, digest)
	return made
}

func (p *Pool) forget(digest [sha256.Size]byte) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.parts[digest].Value() == nil {
		delete(p.parts, digest)
	}
}

// unpack returns nil only before partOf has checked the part.
func (p *part) unpack() map[string]any {
	if p.fields != nil {
		return p.fields
	}
	var fields map[string]any
	if plain, err := minlz.Decode(nil, p.compressed); err != nil || cbor.Unmarshal(plain, &fields) != nil {
		return nil
	}
	return fields
}

// Objects unpacks the list. Other callers get the same content, so it must not be changed.
func (l *List) Objects() []manifests.Object {
	objects := slices.Clone(l.objects)
	for i, c := range l.contents {
		objects[i].Unstructured = l.pool.unpack(c)
	}
	return objects
}

func (p *Pool) unpack(c content) *unstructured.Unstructured {
	// The body is used after its object, so that the cache counts it for as long as it has the object.
	whole, found := p.open.Get(c)
	body, open := p.open.Get(content{body: c.body})
	if found && open {
		return whole.object
	}
	if !open {
		body = opened{content{body: c.body}, &unstructured.Unstructured{Object: c.body.unpack()}}
	}
	whole = opened{c, &unstructured.Unstructured{Object: maps.Clone(c.head.unpack())}}
	maps.Copy(whole.object.Object, body.object.Object)
	if overhead+c.body.size <= mostOpen {
		p.open.Add(c, whole)
		p.open.Add(body.content, body)
	}
	return whole.object
}

// Len returns the number of objects.
func (l *List) Len() int { return len(l.objects) }

// Size estimates the memory of the unpacked objects, in bytes.
func (l *List) Size() (bytes int) {
	for _, c := range l.contents {
		bytes += c.head.size + c.body.size
	}
	return bytes
}

// Tally counts the memory of several lists, and what they share only once. The zero value is ready for use. It is
// not safe for concurrent use.
type Tally struct{ uses map[*part]int }

// Count adds or removes a list, and returns by how many bytes that changes the sum.
func (t *Tally) Count(l *List, added bool) (bytes int) {
	if t.uses == nil {
		t.uses = map[*part]int{}
	}
	step, only := -1, 0
	if added {
		step, only = 1, 1
	}
	for _, c := range l.contents {
		for _, p := range []*part{c.head, c.body} {
			if t.uses[p] += step; t.uses[p] == only {
				bytes += p.packedSize()
			}
			if t.uses[p] == 0 {
				delete(t.uses, p)
			}
		}
	}
	return bytes + overhead*len(l.contents)
}

func (p *part) packedSize() int {
	if p.fields != nil {
		return overhead + p.size
	}
	return overhead + len(p.compressed)
}
