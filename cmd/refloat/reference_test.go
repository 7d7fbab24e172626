package main

import (
	"fmt"
	"io"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/spf13/cobra"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"

	"github.com/refloat-dev/refloat/api/v1beta1/crds"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
)

// TestReference checks that the reference of commands and kinds is current. With UPDATE_REFERENCE=1, as
// make generate sets it, it writes the pages. It is a test because no other package can import this one.
func TestReference(t *testing.T) {
	var commands, kinds strings.Builder
	commands.WriteString("# Commands\n\n`make generate` generates this page from the help of the commands.\n")
	describeCommand(&commands, newRootCommand(cli.Env{In: strings.NewReader(""), Out: io.Discard, Err: io.Discard}))

	definitions, err := crds.All()
	if err != nil {
		t.Fatal(err)
	}
	kinds.WriteString("# API\n\n`make generate` generates this page from the CRDs. For the status of a kind, run `kubectl explain`.\n")
	for _, d := range definitions {
		schema := d.Spec.Versions[0].Schema.OpenAPIV3Schema
		fmt.Fprintf(&kinds, "\n## %s\n\n%s\n\n| field | type | meaning |\n|---|---|---|\n", d.Spec.Names.Kind, schema.Description)
		describeFields(&kinds, "spec", schema.Properties["spec"])
	}

	for page, want := range map[string]string{"commands.md": commands.String(), "api.md": kinds.String()} {
		file := "../../docs/reference/" + page
		if os.Getenv("UPDATE_REFERENCE") == "1" {
			if err := os.WriteFile(file, []byte(want), 0o644); err != nil {
				t.Fatal(err)
			}
		}
		if got, _ := os.ReadFile(file); string(got) != want {
			t.Errorf("%s is outdated; run make generate:\n%s", page, cmp.Diff(string(got), want))
		}
	}
}

func describeCommand(w io.Writer, cmd *cobra.Command) {
	prepareHelp(cmd)
	parts := []string{"Usage: " + cmd.UseLine(), cmd.Long, cmd.Example, cmd.LocalFlags().FlagUsages()}
	parts = slices.DeleteFunc(parts, func(part string) bool { return part == "" })
	fmt.Fprintf(w, "\n## %s\n\n%s.\n\n```text\n%s\n```\n", cmd.CommandPath(), cmd.Short, strings.TrimSpace(strings.Join(parts, "\n\n")))
	for _, sub := range cmd.Commands() {
		if sub.IsAvailableCommand() {
			describeCommand(w, sub)
		}
	}
}

func describeFields(w io.Writer, path string, schema apiextensionsv1.JSONSchemaProps) {
	if schema.Items != nil {
		path, schema = path+"[]", *schema.Items.Schema
	}
	for _, name := range slices.Sorted(maps.Keys(schema.Properties)) {
		field := schema.Properties[name]
		meaning := strings.NewReplacer("\n", " ", "|", `\|`, "<", `\<`, "*", `\*`).Replace(field.Description)
		fmt.Fprintf(w, "| `%s.%s` | %s | %s |\n", path, name, describeType(field, slices.Contains(schema.Required, name)), meaning)
		describeFields(w, path+"."+name, field)
	}
}

func describeType(field apiextensionsv1.JSONSchemaProps, required bool) string {
	var values []string
	for _, value := range field.Enum {
		values = append(values, string(value.Raw))
	}
	text := field.Type
	switch {
	case field.XIntOrString:
		text = "integer or string"
	case values != nil:
		text = strings.Join(values, " or ")
	}
	if field.Default != nil && field.Type != "object" {
		text += "; default " + string(field.Default.Raw)
	}
	if required {
		text += "; required"
	}
	return text
}
