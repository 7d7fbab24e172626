package cli

import (
	"encoding/json"
	"io"
	"slices"
	"strings"

	"github.com/spf13/pflag"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/internal/text"
)

// Format is the value of -o: json, yaml, a further format of the command, or empty for text.
type Format string

// AddFlag adds -o with the formats that all commands have.
func (o *Format) AddFlag(flags *pflag.FlagSet) {
	o.AddFlagWith(flags, "output format: text, json or yaml")
}

// AddFlagWith adds -o for a command that has further formats.
func (o *Format) AddFlagWith(flags *pflag.FlagSet, usage string, further ...string) {
	flags.VarP(formatFlag{o, append([]string{"text", "json", "yaml"}, further...)}, "output", "o", usage)
}

// formatFlag accepts the known formats of a command.
type formatFlag struct {
	format *Format
	known  []string
}

// String implements pflag.Value.
func (f formatFlag) String() string { return string(*f.format) }

// Type implements pflag.Value.
func (formatFlag) Type() string { return "format" }

// Set implements pflag.Value.
func (f formatFlag) Set(s string) error {
	switch last := len(f.known) - 1; {
	case s == "text" || s == "table":
		*f.format = ""
	case s == "md" && slices.Contains(f.known, "markdown"):
		*f.format = "markdown"
	case slices.Contains(f.known, s):
		*f.format = Format(s)
	default:
		return UsageError("unknown output format %q; use %s or %s", s, strings.Join(f.known[:last], ", "), f.known[last])
	}
	return nil
}

// Structured reports whether the format is another one than text.
func (o Format) Structured() bool { return o != "" }

// Write prints v as JSON or YAML.
func (o Format) Write(w io.Writer, v any) error {
	data, err := json.MarshalIndent(v, "", "  ")
	if err != nil {
		return err
	}
	if o == "yaml" {
		if data, err = yaml.JSONToYAML(data); err != nil {
			return err
		}
	}
	_, err = io.WriteString(w, strings.TrimRight(string(data), "\n")+"\n")
	return err
}

// Print writes v as JSON or YAML, or lets it write itself as text.
func (o Format) Print(w io.Writer, v interface{ WriteText(io.Writer) error }) error {
	if o.Structured() {
		return o.Write(w, v)
	}
	return v.WriteText(w)
}

// WriteTable prints rows in aligned columns.
func WriteTable(w io.Writer, rows [][]string) error {
	_, err := io.WriteString(w, text.Table(3, rows))
	return err
}
