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
	root, err := branchOf(object, 0)
	if err != nil {
		return nil, err
	}
	branches, metadata, err := stores.ExtractMetadata(upstream.TreeBranches{root}, stores.MetadataOpts{})
	if err != nil {
		return nil, sops.Damaged("its sops field cannot be read")
	}
	tree := upstream.Tree{Branches: branches, Metadata: metadata}
	if err := o.open(&tree, false); err != nil {
		return nil, err
	}
	return json.Marshal(valueOf(tree.Branches[0]))
}

func branchOf(m map[string]any, depth int) (upstream.TreeBranch, error) {
	branch := make(upstream.TreeBranch, 0, len(m))
	for key, child := range sortedmap.All(m) {
		v, err := treeOf(child, depth+1)
		if err != nil {
			return nil, err
		}
		branch = append(branch, upstream.TreeItem{Key: key, Value: v})
	}
	return branch, nil
}

func treeOf(v any, depth int) (any, error) {
	if depth > maxDepth {
		return nil, sops.TooLarge("nested deeper than %d levels", maxDepth)
	}
	switch v := v.(type) {
	case map[string]any:
		return branchOf(v, depth)
	case []any:
		list := make([]any, len(v))
		for i := range v {
			var err error
			if list[i], err = treeOf(v[i], depth+1); err != nil {
				return nil, err
			}
		}
		return list, nil
	case int64:
		return int(v), nil
	}
	return v, nil
}

// valueOf converts a decrypted value to the types in an object.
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
	case int:
		return int64(v)
	case []byte:
		return string(v)
	case time.Time:
		return v.Format(time.RFC3339)
	}
	return v
}
