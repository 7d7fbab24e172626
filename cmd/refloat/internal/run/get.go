package run

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/internal/text"
)

// resources maps the nouns of get to the resources of the API.
var resources = map[string]string{
	"plans": "recoveryplans", "runs": "recoveryruns", "schedules": "recoveryschedules", "holds": "holds",
	"budgets": "teardownbudgets", "policies": "failoverpolicies", "notifiers": "notifiers",
}

const none = "<none>"

type getOptions struct {
	name   string
	all    bool
	output cli.Format
}

// NewGetCommand returns refloat get.
func NewGetCommand(env cli.Env) *cobra.Command {
	var o getOptions
	nouns := []string{"plans", "runs", "points", "schedules", "holds", "budgets", "policies", "notifiers"}
	cmd := &cobra.Command{
		Use:   "get " + strings.Join(nouns, "|") + " [NAME]",
		Short: "List plans, runs, schedules and other resources",
		Long: `Print the table of the API server, or the recovery points of the plan NAME. To watch, sort or select,
use kubectl get. 'refloat status' shows the state of the clusters.`,
		ValidArgs: nouns,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) == 0 || len(args) > 2 {
				return cli.UsageError("give a resource, and optionally a name. The resources are: %s", strings.Join(nouns, ", "))
			}
			return nil
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) == 2 {
				o.name = args[1]
			}
			switch noun := args[0]; {
			case noun == "points":
				return getPoints(cmd.Context(), env, o)
			case noun == "clusters" || noun == "cluster":
				return cli.UsageError("unknown resource %q; did you mean 'refloat status'? It lists the clusters of all plans", noun)
			case resources[noun] == "":
				return cli.UsageError("unknown resource %q. Use: %s", noun, strings.Join(nouns, ", "))
			case o.all && o.name != "":
				return cli.UsageError("a name needs its namespace. Use --namespace instead of --all-namespaces")
			default:
				return getObjects(cmd.Context(), env, noun, o)
			}
		},
	}
	cmd.Flags().BoolVarP(&o.all, "all-namespaces", "A", false, "list in all namespaces")
	o.output.AddFlag(cmd.Flags())
	return cmd
}

// getObjects prints the objects of a resource, or the named one, as the API server presents them.
func getObjects(ctx context.Context, env cli.Env, noun string, o getOptions) error {
	config, err := env.Config()
	if err != nil {
		return err
	}
	namespace, err := env.CurrentNamespace()
	if err != nil {
		return err
	}
	if o.all {
		namespace = metav1.NamespaceAll
	}
	api, err := rest.UnversionedRESTClientFor(dynamic.ConfigFor(config))
	if err != nil {
		return fmt.Errorf("reach the management cluster at %s: %w", config.Host, err)
	}
	request := api.Get().AbsPath("apis", v1beta1.GroupVersion.String()).NamespaceIfScoped(namespace, !o.all).Resource(resources[noun])
	if o.name != "" {
		request.Name(o.name)
	}
	if !o.output.Structured() {
		request.SetHeader("Accept", "application/json;as=Table;v=v1;g=meta.k8s.io")
	}
	result := request.Do(ctx)
	err = result.Error()
	// Without the CRD, the answer is 404 too, but it is not a Status.
	if apierrors.IsNotFound(err) && !apierrors.IsUnexpectedServerError(err) {
		return cli.UsageError("%q not found in namespace %q", o.name, namespace)
	}
	if err != nil {
		return cli.Explain(err, "list "+noun)
	}
	body, _ := result.Raw() // its error was handled above
	if o.output.Structured() {
		return o.output.Write(env.Out, json.RawMessage(body))
	}
	var table metav1.Table
	if err := json.Unmarshal(body, &table); err != nil {
		return fmt.Errorf("read the table of %s: %w", noun, err)
	}
	if len(table.Rows) == 0 {
		sayNone(env, noun, namespace)
		return nil
	}
	_, err = io.WriteString(env.Out, tableText(table, o.all, time.Now()))
	return err
}

// sayNone says that a list is empty, and how to look further.
func sayNone(env cli.Env, noun, namespace string) {
	hint := ". For all namespaces, add -A"
	if namespace == metav1.NamespaceAll {
		hint = ""
	}
	env.Say("no %s found in %s%s", noun, describeNamespace(namespace), hint)
}

func describeNamespace(namespace string) string {
	if namespace == metav1.NamespaceAll {
		return "any namespace"
	}
	return fmt.Sprintf("namespace %q", namespace)
}

// tableText returns a table with the columns that kubectl shows by default, and times in the zone of now. If it is too
// wide for the terminal, the columns with sentences or long names become notes below it.
func tableText(table metav1.Table, namespaces bool, now time.Time) string {
	const maxCell, maxWord = 300, 24
	full, names := make([][]string, 1+len(table.Rows)), make([]string, len(table.Rows))
	for i, row := range table.Rows {
		var object metav1.PartialObjectMetadata
		_ = json.Unmarshal(row.Object.Raw, &object) // without the metadata, the names are empty
		names[i] = object.Name
		if namespaces {
			full[0], full[i+1] = []string{"NAMESPACE"}, []string{object.Namespace}
			names[i] = object.Namespace + "/" + object.Name
		}
	}
	narrow := slices.Clone(full) // appending copies a row, which has no spare capacity
	var notes []note
	for n, column := range table.ColumnDefinitions {
		if column.Priority > 0 {
			continue
		}
		cells, long := []string{strings.ToUpper(column.Name)}, false
		for _, row := range table.Rows {
			cell := none
			if n < len(row.Cells) && row.Cells[n] != nil {
				cell = fmt.Sprint(row.Cells[n])
			}
			long = long || len(cell) > maxWord || strings.Contains(cell, " ")
			cells = append(cells, text.Printable(localTimes(cell, now), maxCell))
		}
		for i, cell := range cells {
			full[i] = append(full[i], cell)
			if n == 0 || !long {
				narrow[i] = append(narrow[i], cell)
			} else if i > 0 && cell != none {
				notes = append(notes, note{names[i-1], strings.ToLower(column.Name) + ": " + cell})
			}
		}
	}
	whole := text.Table(3, full)
	tooWide := slices.ContainsFunc(strings.Split(whole, "\n"), func(line string) bool { return !text.Fits(line) })
	if !tooWide || len(notes) == 0 {
		return whole
	}
	return text.Table(3, narrow) + "\n" + notesText(notes, len(names))
}
