package opener

import (
	"encoding/json"
	"time"

	upstream "github.com/getsops/sops/v3"
	"github.com/getsops/sops/v3/stores"
	utiljson "k8s.io/apimachinery/pkg/util/json"

	"github.com/refloat-dev/refloat/internal/sortedmap"
	"github.com/refloat-dev/refloat/manifests/render/sops"
)

// object decrypts the content of an object without converting it to text, so that numbers keep
// their type.
func (o *opener) object(text []byte) ([]byte, error) {
	var object map[string]any
	if err := utiljson.Unmarshal(text, &object); err != nil {
		return nil, sops.Damaged("it cannot be read")
	}
	branches, metadata, err := stores.ExtractMetadata(upstream.TreeBranches{branchOf(object)}, stores.MetadataOpts{})
	if err != nil {
		return nil, sops.Damaged("its sops field cannot be read")
	}
	tree := upstream.Tree{Branches: branches, Metadata: metadata}
	if err := o.open(&tree, false); err != nil {
		return nil, err
	}
	return json.Marshal(valueOf(tree.Branches[0]))
}

// branchOf needs no limits: the decoder of JSON has one for the depth, and open checks the cost before it decrypts.
func branchOf(m map[string]any) upstream.TreeBranch {
	branch := upstream.TreeBranch{}
	for key, child := range sortedmap.All(m) {
		branch = append(branch, upstream.TreeItem{Key: key, Value: treeOf(child)})
	}
	return branch
}

func treeOf(v any) any {
	switch v := v.(type) {
	case map[string]any:
		return branchOf(v)
	case []any:
		list := make([]any, len(v))
		for i := range v {
			list[i] = treeOf(v[i])
		}
		return list
	case int64:
		return int(v)
	}
	return v
}

// valueOf converts a decrypted value to what JSON can encode.
func valueOf(v any) any {
	switch v := v.(type) {
	case upstream.TreeBranch:
		fields := map[string]any{}
		for _, item := range v {
			if key, ok := item.Key.(string); ok {
				fields[key] = valueOf(item.Value)
			}
		}
		return fields
	case []any:
		list := make([]any, 0, len(v))
		for _, element := range v {
			if _, comment := element.(upstream.Comment); !comment {
				list = append(list, valueOf(element))
			}
		}
		return list
	case []byte:
		return string(v)
	case time.Time:
		return v.Format(time.RFC3339)
	}
	return v
}
