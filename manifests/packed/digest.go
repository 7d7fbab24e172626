package packed

import (
	"bufio"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// Digest identifies the content of an object, as the key for a verdict about it.
type Digest struct {
	// Head covers apiVersion, kind and metadata, and Body the other fields.
	Head, Body [sha256.Size]byte
}

// DigestOf returns the digest of an object. That takes no time for one that was unpacked lately.
func DigestOf(u *unstructured.Unstructured) (d Digest) {
	if c, found := known.Load(u); found {
		return Digest{c.(content).head.digest, c.(content).body.digest}
	}
	head, body := split(u)
	d.Head, _ = digestOf(head)
	d.Body, _ = digestOf(body)
	return d
}

// These estimate the memory of decoded JSON, besides the text of strings.
const perMap, perEntry, perValue = 300, 40, 24

// digester hashes decoded JSON. It is several times faster than encoding it, and tells 1 from 1.0.
type digester struct {
	out  *bufio.Writer
	size int
}

// digestOf returns a digest of the fields, and estimates their memory in bytes.
func digestOf(fields map[string]any) (digest [sha256.Size]byte, size int) {
	sum := sha256.New()
	d := &digester{out: bufio.NewWriterSize(sum, 1<<10)}
	d.value(fields)
	_ = d.out.Flush() // a hash never fails
	sum.Sum(digest[:0])
	return digest, d.size
}

func (d *digester) value(value any) {
	d.size += perValue
	switch v := value.(type) {
	case string:
		d.text('s', v)
	case map[string]any:
		d.size += perMap + perEntry*max(len(v)-8, 0)
		d.begin('m', len(v), v == nil)
		for _, key := range slices.Sorted(maps.Keys(v)) {
			d.text('k', key)
			d.value(v[key])
		}
	case []any:
		d.begin('l', len(v), v == nil)
		for _, item := range v {
			d.value(item)
		}
	default:
		d.text('v', fmt.Sprintf("%T %#v", v, v))
	}
}

func (d *digester) text(kind byte, text string) {
	d.size += len(text)
	d.begin(kind, len(text), false)
	_, _ = d.out.WriteString(text)
}

// begin writes the length before the content, so that different values never have the same bytes.
func (d *digester) begin(kind byte, length int, null bool) {
	if null {
		length = -1
	}
	_, _ = d.out.Write(binary.AppendVarint(append(d.out.AvailableBuffer(), kind), int64(length)))
}
