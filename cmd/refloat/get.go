package main

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1alpha1"
)

type getOptions struct {
	namespace, name string
	all             bool
	output          getFormat
	watch           bool
}

func newGetCommand(t terminal, a *access) *cobra.Command {
	var o getOptions
	cmd := &cobra.Command{
		Use:       "get plans|runs|points|schedules|holds|budgets|policies|notifiers [NAME]",
		Short:     "List plans, runs, schedules and other resources",
		ValidArgs: []string{"plans", "runs", "points", "schedules", "holds", "budgets", "policies", "notifiers"},
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) == 0 || len(args) > 2 {
				return usageError("give a resource: plans, runs, points, schedules, holds, budgets, policies or notifiers, and optionally a name")
			}
			return nil
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) == 2 {
				o.name = args[1]
			}
			if args[0] == "points" || args[0] == "point" {
				return getPoints(cmd.Context(), t, a, o)
			}
			kind, err := listedKindOf(args[0])
			if err != nil {
				return err
			}
			c, namespace, err := a.connect()
			if err != nil {
				return err
			}
			if !o.all {
				o.namespace = namespace
			}
			if o.watch {
				return watchObjects(cmd.Context(), t, c, kind, o)
			}
			return getObjects(cmd.Context(), t, c, kind, o)
		},
	}
	flags := cmd.Flags()
	flags.BoolVarP(&o.all, "all-namespaces", "A", false, "list in all namespaces")
	flags.BoolVarP(&o.watch, "watch", "w", false, "print changes until interrupted")
	flags.VarP(&o.output, "output", "o", "output format: text, wide, name, json or yaml")
	return cmd
}

// getFormat is the output format of get.
type getFormat struct {
	outputFormat
	wide, name bool
}

// Set implements pflag.Value.
func (f *getFormat) Set(s string) error {
	*f = getFormat{wide: s == "wide", name: s == "name"}
	if f.wide || f.name {
		return nil
	}
	if err := f.outputFormat.Set(s); err != nil {
		return usageError("unknown output format %q; use text, wide, name, json or yaml", s)
	}
	return nil
}

// getObjects prints the objects of a kind, or the named one.
func getObjects(ctx context.Context, t terminal, c client.Reader, kind *listedKind, o getOptions) error {
	items, _, err := kind.objects(ctx, c, o)
	if err != nil {
		return err
	}
	if len(items) == 0 && !o.output.structured() {
		say(t.Err, "no %s found in %s", kind.plural, o.where())
		return nil
	}
	if o.output.structured() {
		return writeObjects(t, o, items)
	}
	if o.name != "" && kind.problems != nil && !o.output.name {
		if err := kind.problems(ctx, t, c, items[0]); err != nil {
			return err
		}
	}
	table := newTable(t.Out, kind, o)
	return table.print(ctx, c, items...)
}

func (o getOptions) where() string {
	if o.all {
		return "any namespace"
	}
	return fmt.Sprintf("namespace %q", o.namespace)
}

// objects lists the objects of the kind, the oldest first, and returns the resource version of the
// list.
func (k *listedKind) objects(ctx context.Context, c client.Reader, o getOptions) ([]client.Object, string, error) {
	list := k.list()
	if err := c.List(ctx, list, client.InNamespace(o.namespace)); err != nil {
		return nil, "", explain(err, "list "+k.plural)
	}
	items := []client.Object{}
	err := meta.EachListItem(list, func(item runtime.Object) error {
		if object, ok := item.(client.Object); ok && (o.name == "" || object.GetName() == o.name) {
			object.GetObjectKind().SetGroupVersionKind(v1alpha1.GroupVersion.WithKind(k.kind))
			items = append(items, object)
		}
		return nil
	})
	if err == nil && o.name != "" && len(items) == 0 {
		err = usageError("%q not found in %s", o.name, o.where()) // a usage error, as in every other command with a name
	}
	if k.byAge {
		slices.SortStableFunc(items, func(a, b client.Object) int {
			return a.GetCreationTimestamp().Compare(b.GetCreationTimestamp().Time)
		})
	}
	return items, list.GetResourceVersion(), err
}

// writeObjects prints the named object, or a List like kubectl.
func writeObjects(t terminal, o getOptions, items []client.Object) error {
	if o.name != "" {
		return o.output.write(t.Out, items[0])
	}
	return o.output.write(t.Out, struct {
		APIVersion string          `json:"apiVersion"`
		Kind       string          `json:"kind"`
		Items      []client.Object `json:"items"`
	}{"v1", "List", items})
}

// table prints rows in aligned columns. Later rows keep the widths of earlier ones.
type table struct {
	out    io.Writer
	kind   *listedKind
	o      getOptions
	widths []int
}

func newTable(out io.Writer, kind *listedKind, o getOptions) *table {
	return &table{out: out, kind: kind, o: o}
}

// print prints the objects, after the header the first time.
func (t *table) print(ctx context.Context, c client.Reader, items ...client.Object) (err error) {
	row := t.kind.row
	if t.kind.rows != nil && !t.o.output.name {
		if row, err = t.kind.rows(ctx, c, t.o.namespace); err != nil {
			return err
		}
	}
	var rows [][]string
	if t.widths == nil && !t.o.output.name {
		rows = append(rows, t.row("NAMESPACE", t.kind.header, t.kind.wide))
	}
	for _, item := range items {
		if t.o.output.name {
			rows = append(rows, []string{strings.ToLower(t.kind.kind) + "/" + item.GetName()})
			continue
		}
		columns, wide := row(item)
		rows = append(rows, t.row(item.GetNamespace(), columns, wide))
	}
	return t.write(rows)
}

func (t *table) write(rows [][]string) error {
	for _, row := range rows {
		for i, cell := range row {
			if i == len(t.widths) {
				t.widths = append(t.widths, 0)
			}
			t.widths[i] = max(t.widths[i], len([]rune(cell)))
		}
	}
	var b strings.Builder
	for _, row := range rows {
		for i, cell := range row {
			if i == len(row)-1 {
				b.WriteString(cell + "\n")
				break
			}
			fmt.Fprintf(&b, "%-*s   ", t.widths[i], cell)
		}
	}
	_, err := io.WriteString(t.out, b.String())
	return err
}

func (t *table) row(namespace string, columns, wide []string) []string {
	row := slices.Clone(columns)
	if t.o.output.wide {
		row = append(row, wide...)
	}
	if t.o.all {
		row = slices.Insert(row, 0, namespace)
	}
	return row
}
