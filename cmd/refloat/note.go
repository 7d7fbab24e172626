package main

import (
	"context"
	"fmt"
	"time"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/internal/username"
	"github.com/refloat-dev/refloat/recovery/queue"
)

func newNoteCommand(t terminal, a *access) *cobra.Command {
	var actions []string
	cmd := &cobra.Command{
		Use: "note RUN TEXT", Short: "Add a note with actions to the report of a run",
		Long: `Add a note to the report of a finished run, with your name and the actions that the team has decided on.
The controller also writes it to the store. A note cannot be changed or removed.`,
		Example: `  refloat run note shop-drill-x7k2p "The registry was slow" --action "Ada: add a mirror by March"`,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) != 2 || args[1] == "" {
				return usageError("give the name of a run and the text of the note, in quotes. List runs: refloat get runs")
			}
			return nil
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			c, namespace, err := a.connect()
			if err != nil {
				return err
			}
			note := v1alpha1.RunNote{At: metav1.NewTime(time.Now()), Text: args[1], Actions: actions}
			if note.By, err = username.Ask(cmd.Context(), c); err != nil {
				return explain(err, "ask the management cluster for your user name")
			}
			key := client.ObjectKey{Namespace: namespace, Name: args[0]}
			if err := retry.RetryOnConflict(retry.DefaultRetry, func() error { return addNote(cmd.Context(), c, key, note) }); err != nil {
				return err
			}
			_, err = fmt.Fprintf(t.Out, "recoveryrun/%s noted\n", key.Name)
			return err
		},
	}
	cmd.Flags().StringArrayVar(&actions, "action", nil, "what is to be done, and by whom (repeatable)")
	return cmd
}

func addNote(ctx context.Context, c client.Client, key client.ObjectKey, note v1alpha1.RunNote) error {
	run, err := readRun(ctx, c, key)
	if err != nil {
		return err
	}
	if withResult(run).Status.FinishedAt == nil {
		return usageError("run %s has no result yet. Wait for it: refloat run watch %[1]s -n %s", run.Name, run.Namespace)
	}
	before := run.DeepCopy()
	run.Spec.Notes = append(run.Spec.Notes, note)
	delete(run.Labels, queue.LabelPast) // the controller has to see the run again
	return explain(c.Patch(ctx, run, client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{})), "add the note")
}
