package main

import (
	"time"

	"github.com/spf13/cobra"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery/controller/access/management"
	"github.com/refloat-dev/refloat/recovery/detection"
	"github.com/refloat-dev/refloat/recovery/detection/observer"
	"github.com/refloat-dev/refloat/recovery/detection/probe"
)

func newObserveCommand(t terminal, a *access) *cobra.Command {
	var name string
	cmd := &cobra.Command{
		Use:   "observe POLICY --name NAME",
		Short: "Run an external health observer for a failover policy",
		Long: `Check the cluster of a failover policy from this machine and report the result to the policy,
which lists the observer in spec.observers. While an observer reaches the cluster, the policy
does nothing.

Run it in another network and with other power than the controller.`,
		Args: oneArg("a failover policy"),
		RunE: func(cmd *cobra.Command, args []string) error {
			if name == "" {
				return usageError("--name is required: the name of the observer in spec.observers")
			}
			c, namespace, err := a.connect()
			if err != nil {
				return err
			}
			o := newObserver(c, client.ObjectKey{Namespace: namespace, Name: args[0]}, name, func(s detection.Sighting) {
				line := s.Since.UTC().Format(time.RFC3339) + " " + string(s.State)
				if s.Message != "" {
					line += ": " + s.Message
				}
				say(t.Err, "%s", line)
			})
			return explain(o.Run(cmd.Context()), "observe")
		},
	}
	cmd.Flags().StringVar(&name, "name", "", "name of the observer in spec.observers")
	return cmd
}

// newObserver returns an observer of a policy that calls tell when it sees a change.
func newObserver(c client.Client, policy client.ObjectKey, name string, tell func(detection.Sighting)) *observer.Observer {
	wall := clock.RealClock{}
	clusters := &capi.Clusters{Client: c, Reader: c, Clock: wall, Records: probe.Records(c)}
	return &observer.Observer{
		Client: c, Clusters: clusters, Elsewhere: elsewhere(&management.Finder{Here: clusters, Reader: c}),
		Policy: policy, Name: name, Clock: wall, Tell: tell,
	}
}
