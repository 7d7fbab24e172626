package run

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"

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
	format     cli.Format
	files      []string
	dir, since string
	selector   string
	trend, all bool
	store      cli.StoreFlags
}

// NewReportCommand returns refloat report.
func NewReportCommand(env cli.Env) *cobra.Command {
	o := reportOptions{}
	cmd := &cobra.Command{
		Use:   "report RUN|PLAN | -l SELECTOR | --trend PLAN | --since DATE [PLAN]",
		Short: "Show the reports of runs or the recovery times of a plan",
		Long: `Print the report of a run: who requested it, its result, how long each phase took, and how the
live cluster compared with Git. For a plan, it prints the report of the last finished run.
With -l, it prints one report for the newest run of each plan with these labels.

--trend PLAN shows the recovery times of a plan and which phase changed most. With -o html, json or
yaml, it also shows whether the cluster can be rebuilt, what expires, and how that changed.

--filename reads reports from JSON files instead of the management cluster.

--since DATE lists the reports in the store, of one plan or of all plans in the namespace. It needs
the store and its key, but no management cluster. It checks the signature of each report and its
link to the one before. With -o json or yaml, it prints the full reports.
Exit codes: 0 intact; 1 a report is missing or damaged; 2 wrong usage; 3 unknown.`,
		Args: o.check,
		RunE: func(cmd *cobra.Command, args []string) error {
			name := optionalName(args)
			switch {
			case o.selector != "":
				return reportSelected(cmd.Context(), env, &o)
			case o.since != "":
				return reportSince(cmd.Context(), env, &o, name)
			case o.trend:
				return reportTrend(cmd.Context(), env, &o, name)
			}
			return reportRun(cmd.Context(), env, &o, name)
		},
	}
	flags := cmd.Flags()
	o.format.AddFlagWith(flags, "output format: text, json, yaml, html, markdown or junit; of a trend text, json, yaml or html",
		"html", "markdown", "junit")
	flags.StringArrayVarP(&o.files, "filename", "f", nil, "read the report from this JSON file (repeatable with --trend)")
	flags.StringVar(&o.dir, "report-dir", "", "also write the report in every format, and its attestation, to this directory")
	flags.StringVarP(&o.selector, "selector", "l", "", "select plans by label instead of by name, e.g. region=eu")
	flags.BoolVar(&o.trend, "trend", false, "show the recovery times of a plan's runs")
	flags.StringVar(&o.since, "since", "", "list the reports in the store since this date (UTC) or time, such as 2026-03-01")
	flags.BoolVarP(&o.all, "all-namespaces", "A", false, "with --since, list all namespaces")
	o.store.Add(flags)
	return cmd
}

// check checks the combination of arguments and flags.
func (o *reportOptions) check(cmd *cobra.Command, args []string) error {
	several := o.trend || o.since != ""
	switch {
	case o.selector != "":
		return o.bySelector(args)
	case several && o.dir != "":
		return cli.UsageError("--report-dir is for the report of one run")
	case several && (o.format == "markdown" || o.format == "junit"), o.since != "" && o.format == "html":
		return cli.UsageError("-o %s is for the report of one run", o.format)
	case o.since != "":
		return o.fromStore(args)
	case o.all || o.store != cli.StoreFlags{}:
		return cli.UsageError("--all-namespaces, --store and --store-key require --since")
	}
	return o.source(cmd, args)
}

// bySelector checks what may go with --selector.
func (o *reportOptions) bySelector(args []string) error {
	if len(args)+len(o.files) > 0 || o.trend || o.all || o.since != "" || !slices.Contains([]cli.Format{"", "json", "yaml"}, o.format) {
		return cli.UsageError("-l can be combined only with -o json or yaml, and with --report-dir for the other formats")
	}
	return nil
}

// fromStore checks what may go with --since.
func (o *reportOptions) fromStore(args []string) error {
	switch {
	case o.trend || len(o.files) > 0:
		return cli.UsageError("--since reads the store, so it cannot be used with --trend or --filename")
	case len(args) > 1 || len(args) == 1 && o.all:
		return cli.UsageError("--since takes the name of one plan, or --all-namespaces, or neither")
	}
	return nil
}

// source checks that the reports come either from the management cluster or from files.
func (o *reportOptions) source(cmd *cobra.Command, args []string) error {
	switch {
	case len(o.files) > 0 && len(args) > 0:
		return cli.UsageError("give a name or --filename, not both")
	case len(o.files) > 1 && !o.trend:
		return cli.UsageError("%s takes one --filename; several need --trend", cmd.CommandPath())
	case len(o.files) == 0 && len(args) != 1 && o.trend:
		return cli.UsageError("give a plan name or --filename. List plans: refloat get plans")
	case len(o.files) == 0 && len(args) != 1:
		return cli.UsageError("%s needs exactly one argument: %s", cmd.CommandPath(), whichRunOrPlan)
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
	return printReport(env.Out, o.format, r)
}

func (o *reportOptions) load(ctx context.Context, env cli.Env, name string) (*report.Report, error) {
	if len(o.files) > 0 {
		return readReport(o.files[0])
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

// readReport reads the report in a file of --filename.
func readReport(file string) (*report.Report, error) {
	return cli.ParseFile("--filename", file, report.MaxBytes, report.FromJSON)
}
