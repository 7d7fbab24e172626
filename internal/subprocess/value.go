package subprocess

import (
	"encoding/json"
	"fmt"
	"math"
	"reflect"
	"slices"
	"strings"
)

// Value carries untyped data to a child with its exact Go types, because templates can tell them
// apart. JSON would lose the difference between 1 and 1.0, and gob that between [] and null.
type Value struct {
	// Type is the index in types.
	Type  int
	Nil   bool
	Text  string
	Bits  uint64
	Keys  []string
	Items []Value
}

// types are the types that a Value can have. The first is that of nil.
var types = []reflect.Type{
	nil, reflect.TypeFor[string](), reflect.TypeFor[map[string]any](), reflect.TypeFor[[]any](), reflect.TypeFor[bool](),
	reflect.TypeFor[float64](), reflect.TypeFor[int64](), reflect.TypeFor[int](), reflect.TypeFor[json.Number](),
	reflect.TypeFor[[]string](), reflect.TypeFor[map[string]string](), reflect.TypeFor[[]map[string]any](),
}

// Pack returns the Value for data, which is the same for equal data. It fails for types that decoded YAML or JSON does not have.
func Pack(data any) (Value, error) {
	v := Value{Type: slices.Index(types, reflect.TypeOf(data))}
	if v.Type < 0 {
		return v, fmt.Errorf("internal error in Refloat; please report it: a %T cannot be sent to a child process", data)
	}
	var items []any
	switch r := reflect.ValueOf(data); r.Kind() {
	case reflect.String:
		v.Text = r.String()
	case reflect.Bool:
		if r.Bool() {
			v.Bits = 1
		}
	case reflect.Int, reflect.Int64:
		v.Bits = uint64(r.Int())
	case reflect.Float64:
		v.Bits = math.Float64bits(r.Float())
	case reflect.Slice:
		v.Nil = r.IsNil()
		for i := range r.Len() {
			items = append(items, r.Index(i).Interface())
		}
	case reflect.Map:
		v.Nil = r.IsNil()
		keys := r.MapKeys()
		slices.SortFunc(keys, func(a, b reflect.Value) int { return strings.Compare(a.String(), b.String()) })
		for _, key := range keys {
			v.Keys, items = append(v.Keys, key.String()), append(items, r.MapIndex(key).Interface())
		}
	}
	v.Items = make([]Value, len(items))
	for i, item := range items {
		var err error
		if v.Items[i], err = Pack(item); err != nil {
			return v, err
		}
	}
	return v, nil
}

// Unpack returns a copy of the data that Pack got.
func (v Value) Unpack() any {
	if v.Type == 0 {
		return nil
	}
	t := types[v.Type]
	r := reflect.New(t).Elem()
	switch kind := t.Kind(); {
	case v.Nil:
	case kind == reflect.String:
		r.SetString(v.Text)
	case kind == reflect.Bool:
		r.SetBool(v.Bits == 1)
	case kind == reflect.Float64:
		r.SetFloat(math.Float64frombits(v.Bits))
	case kind == reflect.Slice:
		r.Set(reflect.MakeSlice(t, len(v.Items), len(v.Items)))
		for i, item := range v.Items {
			r.Index(i).Set(item.as(t.Elem()))
		}
	case kind == reflect.Map:
		r.Set(reflect.MakeMapWithSize(t, len(v.Items)))
		for i, item := range v.Items {
			r.SetMapIndex(reflect.ValueOf(v.Keys[i]), item.as(t.Elem()))
		}
	default:
		r.SetInt(int64(v.Bits))
	}
	return r.Interface()
}

// as returns the data for an element of type t.
func (v Value) as(t reflect.Type) reflect.Value {
	if v.Type == 0 {
		return reflect.Zero(t)
	}
	return reflect.ValueOf(v.Unpack())
}
