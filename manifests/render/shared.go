package render

import (
	"bufio"
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"fmt"

	"k8s.io/apimachinery/pkg/runtime"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	"sigs.k8s.io/kustomize/api/resource"
	"sigs.k8s.io/kustomize/kyaml/yaml"

	"github.com/refloat-dev/refloat/internal/memo"
)

// Overlays share most of their files and resources, so the work before and after kustomize is done once for each.
// The keys are digests of the content, so all renderings can share these caches.
var (
	knownOutlines  = memo.New[outlineKey]("outlines", 4<<20, func(o outline, _ bool) int { return 500 + 100*o.objects() })
	knownResources = memo.New[[sha256.Size]byte]("resources", 16<<20, func(c converted, _ bool) int { return c.size })
)

// outlineKey has all that the outline of a resource file depends on, if the file has no fault.
type outlineKey struct {
	digest   [sha256.Size]byte
	decrypts bool
}

// converted is a resource of kustomize as an object.
type converted struct {
	content map[string]any
	// placeholders counts those for schemas, and size estimates the memory.
	placeholders, size int
}

// convert returns a resource as an object that the caller may change. Its error continues a sentence about the resource.
func convert(res *resource.Resource) (converted, error) {
	sum := sha256.New()
	buffered := bufio.NewWriterSize(sum, 1<<10)
	plain := writeNode(buffered, res.YNode())
	_ = buffered.Flush() // a hash never fails
	key := [sha256.Size]byte(sum.Sum(nil))
	c, found := knownResources.Get(key)
	if !found {
		text, err := res.MarshalJSON()
		if err != nil {
			return c, fmt.Errorf("cannot be written as JSON: %s", kustomizeReason(err.Error()))
		}
		if err := utiljson.Unmarshal(text, &c.content); err != nil {
			return c, fmt.Errorf("cannot be read: %s", kustomizeReason(err.Error()))
		}
		if c.placeholders, c.size = bytes.Count(text, []byte(placeholderKey)), 2000+2*len(text); !plain {
			return c, nil
		}
		knownResources.Add(key, c)
	}
	c.content = runtime.DeepCopyJSON(c.content)
	return c, nil
}

// writeNode writes all that the encoding of a node depends on. It returns false for one with an alias, whose
// target is not part of that.
func writeNode(to *bufio.Writer, n *yaml.Node) (plain bool) {
	texts := []string{n.Tag, n.Value, n.Anchor, n.HeadComment, n.LineComment, n.FootComment}
	head := to.AvailableBuffer()
	for _, number := range []int{int(n.Kind), int(n.Style), len(n.Content)} {
		head = binary.AppendVarint(head, int64(number))
	}
	for _, text := range texts {
		head = binary.AppendVarint(head, int64(len(text)))
	}
	_, _ = to.Write(head)
	for _, text := range texts {
		_, _ = to.WriteString(text)
	}
	plain = n.Kind != yaml.AliasNode
	for _, child := range n.Content {
		plain = writeNode(to, child) && plain
	}
	return plain
}
