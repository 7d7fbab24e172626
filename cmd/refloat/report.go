package main

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/recovery/report"
	"github.com/refloat-dev/refloat/recovery/report/html"
	"github.com/refloat-dev/refloat/recovery/report/junit"
	"github.com/refloat-dev/refloat/recovery/report/markdown"
)

type reportOptions struct {
	format       reportFormat
	files        []string
	dir          string
	trend, chain bool
}

func newReportCommand(t terminal, a *access) *cobra.Command {
	o := reportOptions{}
	cmd := &cobra.Command{
		Use:   "report RUN|PLAN | --trend PLAN | --chain PLAN",
		Short: "Show the report of a run or the recovery times of a plan",
		Long: `Print the report of a run: who requested it, its result, how long each phase took, and how the
live cluster compared with Git. For a plan, it prints the report of the last finished run.

--trend PLAN shows the recovery times of a plan and which phase changed most. With -o html, json or
yaml, it also shows whether the cluster can be rebuilt, what expires, and how that changed.

--chain PLAN checks that no report of a plan was edited or removed. Each report holds the digest
of the one before it, and the plan's status holds that of the last.
Exit codes: 0 intact; 1 a report was edited, removed or added; 2 wrong usage; 3 unknown.

--filename reads reports from JSON files instead of the management cluster. Together with --chain
PLAN, it checks copies of reports that the management cluster no longer has.`,
		Args: func(cmd *cobra.Command, args []string) error { return o.check(cmd, args) },
		RunE: func(cmd *cobra.Command, args []string) error {
			name := ""
			if len(args) > 0 {
				name = args[0]
			}
			switch {
			case o.chain:
				return reportChain(cmd.Context(), t, a, &o, name)
			case o.trend:
				return reportTrend(cmd.Context(), t, a, &o, name)
			}
			return reportRun(cmd.Context(), t, a, &o, name)
		},
	}
	flags := cmd.Flags()
	flags.VarP(&o.format, "output", "o", "output format: text, json, yaml, html, markdown or junit; of a trend text, json, yaml or html")
	flags.StringArrayVarP(&o.files, "filename", "f", nil, "read the report from this JSON file (repeatable with --trend and --chain)")
	flags.StringVar(&o.dir, "report-dir", "", "also write the report in every format, and its attestation, to this directory")
	flags.BoolVar(&o.trend, "trend", false, "show the recovery times of a plan's runs")
	flags.BoolVar(&o.chain, "chain", false, "check that no report of a plan was edited or removed")
	return cmd
}

// check checks the combination of arguments and flags.
func (o *reportOptions) check(cmd *cobra.Command, args []string) error {
	of := o.trend || o.chain
	switch {
	case o.trend && o.chain:
		return usageError("use either --trend or --chain")
	case of && o.dir != "":
		return usageError("--report-dir is for the report of one run")
	case of && (o.format == "markdown" || o.format == "junit"), o.chain && o.format == "html":
		return usageError("-o %s is for the report of one run", o.format)
	}
	return o.source(cmd, args, of)
}

// source checks that the reports come either from the management cluster or from files.
func (o *reportOptions) source(cmd *cobra.Command, args []string, of bool) error {
	switch {
	case len(o.files) > 0 && len(args) > 0 && !o.chain:
		return usageError("give a name or --filename, not both")
	case len(o.files) > 1 && !of:
		return usageError("%s takes one --filename; several need --trend or --chain", cmd.CommandPath())
	case len(o.files) == 0 && len(args) != 1 && of:
		return usageError("give a plan name or --filename. List plans: refloat get plans")
	case len(o.files) == 0 && len(args) != 1:
		return usageError("%s needs exactly one argument: %s", cmd.CommandPath(), whichRunOrPlan)
	}
	return nil
}

// reportFormat is the value of -o of refloat report; empty for text.
type reportFormat string

var _ pflag.Value = (*reportFormat)(nil)

// String implements pflag.Value.
func (f *reportFormat) String() string { return string(*f) }

// Type implements pflag.Value.
func (f *reportFormat) Type() string { return "format" }

// Set implements pflag.Value.
func (f *reportFormat) Set(s string) error {
	switch s {
	case "text", "table":
		*f = ""
	case "json", "yaml", "html", "markdown", "junit":
		*f = reportFormat(s)
	case "md":
		*f = "markdown"
	default:
		return usageError("unknown output format %q; use text, json, yaml, html, markdown or junit", s)
	}
	return nil
}

// loaded is a report with its stored JSON and the digest of that. Both are empty for a run without
// a stored report.
type loaded struct {
	*report.Report
	raw    []byte
	digest string
}

// loadedFrom parses a report from its JSON.
func loadedFrom(raw []byte) (*loaded, error) {
	r, err := report.FromJSON(raw)
	if err != nil {
		return nil, err
	}
	digest, err := report.Digest(raw)
	return &loaded{Report: r, raw: raw, digest: digest}, err
}

// loadReport reads the stored report. Without one, it creates a report from the status of the run.
func loadReport(ctx context.Context, c client.Client, run *v1alpha1.RecoveryRun) (*loaded, error) {
	if run.Status.ReportRef == nil {
		return &loaded{Report: report.Build(run, nil)}, nil
	}
	raw, err := storedReport(ctx, c, run.Namespace, run.Status.ReportRef.Name)
	if err != nil {
		return nil, err
	}
	return loadedFrom(raw)
}

func storedReport(ctx context.Context, c client.Client, namespace, name string) ([]byte, error) {
	stored := &corev1.ConfigMap{}
	key := client.ObjectKey{Namespace: namespace, Name: name}
	if err := c.Get(ctx, key, stored); err != nil {
		return nil, explain(err, fmt.Sprintf("read the report in ConfigMap %s", key))
	}
	return report.RawFromConfigMap(stored)
}

func reportRun(ctx context.Context, t terminal, a *access, o *reportOptions, name string) error {
	l, err := o.load(ctx, t, a, name)
	if err != nil {
		return err
	}
	if o.dir != "" {
		files, err := writeForms(l, o.dir)
		if err != nil {
			return fmt.Errorf("write the report: %w", err)
		}
		for _, f := range files {
			say(t.Err, "written: %s", f)
		}
	}
	return l.write(t.Out, o.format)
}

func (o *reportOptions) load(ctx context.Context, t terminal, a *access, name string) (*loaded, error) {
	if len(o.files) > 0 {
		raw, err := readReport(o.files[0])
		if err != nil {
			return nil, usageError("--filename: %w", err)
		}
		l, err := loadedFrom(raw)
		if err != nil {
			return nil, usageError("--filename %s: %w", o.files[0], err)
		}
		return l, nil
	}
	c, namespace, err := a.connect()
	if err != nil {
		return nil, err
	}
	run, err := findRun(ctx, t, c, client.ObjectKey{Namespace: namespace, Name: name}, true)
	if err != nil {
		return nil, err
	}
	return loadReport(ctx, c, run)
}

// write writes the report in a format.
func (l *loaded) write(w io.Writer, format reportFormat) error {
	switch format {
	case "html":
		return html.Write(w, l.Report, l.digest)
	case "markdown":
		return markdown.Write(w, l.Report, l.digest)
	case "junit":
		return junit.Write(w, l.Report)
	case "yaml":
		return outputFormat("yaml").write(w, l.Report)
	case "json":
		raw, err := l.json()
		if err != nil {
			return err
		}
		_, err = w.Write(raw)
		return err
	}
	return l.WriteText(w)
}

// json returns the JSON as it was stored, so that its digest stays the same.
func (l *loaded) json() ([]byte, error) {
	if l.raw == nil {
		return l.JSON()
	}
	return report.Indented(l.raw)
}

func printReport(ctx context.Context, t terminal, c client.Client, run *v1alpha1.RecoveryRun, output outputFormat) error {
	l, err := loadReport(ctx, c, run)
	if err != nil {
		return err
	}
	return l.write(t.Out, reportFormat(output))
}

// writeReport writes the report of a run in all formats.
func writeReport(ctx context.Context, c client.Client, run *v1alpha1.RecoveryRun, dir string) ([]string, error) {
	l, err := loadReport(ctx, c, run)
	if err != nil {
		return nil, err
	}
	return writeForms(l, dir)
}

// writeForms writes each format completely or not at all.
func writeForms(l *loaded, dir string) ([]string, error) {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, err
	}
	var files []string
	for _, f := range []struct {
		extension string
		write     func(io.Writer) error
	}{
		{".json", func(w io.Writer) error { return l.write(w, "json") }},
		{".txt", func(w io.Writer) error { return l.write(w, "") }},
		{".html", func(w io.Writer) error { return l.write(w, "html") }},
		{".md", func(w io.Writer) error { return l.write(w, "markdown") }},
		{".junit.xml", func(w io.Writer) error { return l.write(w, "junit") }},
		{".attestation.json", func(w io.Writer) error { _, err := w.Write(l.Attestation); return err }},
	} {
		var b bytes.Buffer
		if err := f.write(&b); err != nil {
			return files, err
		}
		if b.Len() == 0 {
			continue
		}
		file := filepath.Join(dir, filepath.Base(l.Run)+f.extension)
		if err := writeWhole(file, b.Bytes()); err != nil {
			return files, err
		}
		files = append(files, file)
	}
	return files, nil
}

// readReport reads a report file in JSON.
func readReport(file string) ([]byte, error) {
	f, err := os.Open(file)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	raw, err := io.ReadAll(io.LimitReader(f, report.MaxBytes+1))
	if err != nil {
		return nil, err
	}
	if len(raw) > report.MaxBytes {
		return nil, fmt.Errorf("%s has more than %d bytes", file, report.MaxBytes)
	}
	return raw, nil
}
