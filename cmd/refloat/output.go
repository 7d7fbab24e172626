package main

import (
	"encoding/json"
	"io"
	"slices"
	"strings"

	"github.com/spf13/pflag"
	"sigs.k8s.io/yaml"
)

// outputFormat is the value of -o: json, yaml, a further format of the command, or empty for text.
type outputFormat string

// addFlag adds -o with the formats that all commands have.
func (o *outputFormat) addFlag(flags *pflag.FlagSet) {
	o.addFlagWith(flags, "output format: text, json or yaml")
}

// addFlagWith adds -o for a command that has further formats.
func (o *outputFormat) addFlagWith(flags *pflag.FlagSet, usage string, further ...string) {
	flags.VarP(formatFlag{o, append([]string{"text", "json", "yaml"}, further...)}, "output", "o", usage)
}

// formatFlag accepts the known formats of a command.
type formatFlag struct {
	format *outputFormat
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
		*f.format = outputFormat(s)
	default:
		return usageError("unknown output format %q; use %s or %s", s, strings.Join(f.known[:last], ", "), f.known[last])
	}
	return nil
}

func (o outputFormat) structured() bool { return o != "" }

// write prints v as JSON or YAML.
func (o outputFormat) write(w io.Writer, v any) error {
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

// print writes v as JSON or YAML, or lets it write itself as text.
func (o outputFormat) print(w io.Writer, v interface{ WriteText(io.Writer) error }) error {
	if o.structured() {
		return o.write(w, v)
	}
	return v.WriteText(w)
}
