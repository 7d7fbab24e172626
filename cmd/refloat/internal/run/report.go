package run

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/report"
	"github.com/refloat-dev/refloat/recovery/report/html"
	"github.com/refloat-dev/refloat/recovery/report/junit"
	"github.com/refloat-dev/refloat/recovery/report/markdown"
)

type reportOptions struct {
	format           cli.Format
	file, dir        string
	since, operation string
	selector         string
	all              bool
	store            cli.StoreFlags
}

// NewReportCommand returns refloat report.
func NewReportCommand(env cli.Env) *cobra.Command {
	o := reportOptions{}
	cmd := &cobra.Command{
		Use:   "report RUN|PLAN | -l SELECTOR | --since DATE [PLAN]",
		Short: "Show the report of a run or of a period",
		Long: `Print the report of a run: its result, RTO and RPO, what was not tested, who requested and
approved it, and its signature. -v adds the details. For a plan, it prints the report of the last
finished run. With -l, it prints one report for the newest run of each plan with these labels.

--since DATE lists the runs of a period, with missed objectives and the trend of the recovery
times. With the store and its key, it needs no management cluster, and checks the signature of each
report and its link to the one before. With -o json or yaml, it prints the full reports.
Exit codes: 0 intact; 1 a report is missing or damaged; 2 wrong usage; 3 unknown.`,
		Args: o.check,
		RunE: func(cmd *cobra.Command, args []string) error {
			name := optionalName(args)
			switch {
			case o.selector != "":
				return reportSelected(cmd.Context(), env, &o)
			case o.since != "":
				return reportSince(cmd.Context(), env, &o, name)
			}
			return reportRun(cmd.Context(), env, &o, name)
		},
	}
	flags := cmd.Flags()
	o.format.AddFlagWith(flags, "output format: text, json, yaml, html, markdown or junit", "html", "markdown", "junit")
	flags.StringVarP(&o.file, "filename", "f", "", "read the report from this JSON file")
	flags.StringVar(&o.dir, "report-dir", "", "also write the report in every format, and its attestation, to this directory")
	flags.StringVarP(&o.selector, "selector", "l", "", "select plans by label instead of by name, e.g. region=eu")
	flags.StringVar(&o.since, "since", "", "report on the runs since this date (UTC) or time, such as 2026-03-01")
	flags.StringVar(&o.operation, "operation", "", "with --since, only this operation: "+strings.Join(reportedOperations, ", "))
	flags.BoolVarP(&o.all, "all-namespaces", "A", false, "with --since, list all namespaces")
	o.store.Add(flags)
	return cmd
}

// check checks the combination of arguments and flags.
func (o *reportOptions) check(cmd *cobra.Command, args []string) error {
	switch {
	case o.since == "" && (o.all || o.operation != "" || o.store != cli.StoreFlags{}):
		return cli.UsageError("--all-namespaces, --operation, --store and --store-key require --since")
	case o.selector != "":
		return o.bySelector(args)
	case o.since != "":
		return o.ofPeriod(args)
	case o.file != "" && len(args) > 0:
		return cli.UsageError("give a name or --filename, not both")
	case o.file == "" && len(args) != 1:
		return cli.UsageError("%s needs exactly one argument: %s", cmd.CommandPath(), whichRunOrPlan)
	}
	return nil
}

// bySelector checks what may go with --selector.
func (o *reportOptions) bySelector(args []string) error {
	if len(args) > 0 || o.file != "" || o.since != "" || !slices.Contains([]cli.Format{"", "json", "yaml"}, o.format) {
		return cli.UsageError("-l can be combined only with -o json or yaml, and with --report-dir for the other formats")
	}
	return nil
}

// ofPeriod checks what may go with --since.
func (o *reportOptions) ofPeriod(args []string) error {
	switch {
	case o.dir != "" || o.file != "":
		return cli.UsageError("--report-dir and --filename are for the report of one run")
	case o.format == "markdown" || o.format == "junit":
		return cli.UsageError("-o %s is for the report of one run", o.format)
	case len(args) > 1 || len(args) == 1 && o.all:
		return cli.UsageError("--since takes the name of one plan, or --all-namespaces, or neither")
	}
	return nil
}

// LoadReport reads the stored report. Without one, it creates a report from the status of the run.
func LoadReport(ctx context.Context, c client.Client, run *v1beta1.RecoveryRun) (*report.Report, error) {
	stored := &corev1.ConfigMap{}
	key := client.ObjectKey{Namespace: run.Namespace, Name: recovery.ReportName(run)}
	err := c.Get(ctx, key, stored)
	absent := client.IgnoreNotFound(err) == nil && !metav1.IsControlledBy(stored, run)
	if absent && run.Status.ReportBytes == 0 {
		return report.Current(run, nil), nil
	}
	if err != nil {
		return nil, cli.Explain(err, fmt.Sprintf("read the report in ConfigMap %s", key))
	}
	r, err := report.FromConfigMap(stored)
	if err != nil {
		return nil, err
	}
	return report.Current(run, r), nil
}

func reportRun(ctx context.Context, env cli.Env, o *reportOptions, name string) error {
	r, err := o.load(ctx, env, name)
	if err != nil {
		return err
	}
	if o.dir != "" {
		files, err := WriteForms(r, o.dir)
		if err != nil {
			return fmt.Errorf("write the report: %w", err)
		}
		env.SayEach("written: %s", files)
	}
	if o.format != "" || env.Verbose() {
		return printReport(env.Out, o.format, r)
	}
	if err := report.SummaryOf(r).WriteText(env.Out); err != nil {
		return err
	}
	env.Print("\nAdd -v for the details.")
	return nil
}

func (o *reportOptions) load(ctx context.Context, env cli.Env, name string) (*report.Report, error) {
	if o.file != "" {
		return cli.ParseFile("--filename", o.file, report.MaxBytes, report.FromJSON)
	}
	c, namespace, err := env.Connect()
	if err != nil {
		return nil, err
	}
	run, err := findRun(ctx, env, c, client.ObjectKey{Namespace: namespace, Name: name}, true)
	if err != nil {
		return nil, err
	}
	return LoadReport(ctx, c, withResult(run))
}

// printReport writes a report in a format. Files can also have the format "attestation".
func printReport(w io.Writer, format cli.Format, r *report.Report) error {
	switch format {
	case "html":
		return html.Write(w, r)
	case "markdown":
		return markdown.Write(w, r)
	case "junit":
		return junit.Write(w, r)
	case "attestation": // only for files
		_, err := w.Write(r.Attestation)
		return err
	case "json":
		raw, err := r.JSON()
		if err != nil {
			return err
		}
		_, err = w.Write(raw)
		return err
	}
	return format.Print(w, r)
}

// WriteReport writes the report of a run in all formats.
func WriteReport(ctx context.Context, c client.Client, run *v1beta1.RecoveryRun, dir string) ([]string, error) {
	r, err := LoadReport(ctx, c, run)
	if err != nil {
		return nil, err
	}
	return WriteForms(r, dir)
}

// WriteForms writes each format completely or not at all.
func WriteForms(r *report.Report, dir string) ([]string, error) {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, err
	}
	var files []string
	for _, f := range []struct {
		extension string
		format    cli.Format
	}{
		{".json", "json"},
		{".txt", ""},
		{".html", "html"},
		{".md", "markdown"},
		{".junit.xml", "junit"},
		{".attestation.json", "attestation"},
	} {
		var b bytes.Buffer
		if err := printReport(&b, f.format, r); err != nil {
			return files, err
		}
		if b.Len() == 0 {
			continue
		}
		file := filepath.Join(dir, filepath.Base(r.Run)+f.extension)
		if err := cli.WriteWhole(file, b.Bytes()); err != nil {
			return files, err
		}
		files = append(files, file)
	}
	return files, nil
}
