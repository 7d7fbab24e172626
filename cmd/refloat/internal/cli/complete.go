package cli

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// CompleteName completes the first argument of a command with names from the management cluster.
// The usage line shows which kind of object the argument is.
func CompleteName(cmd *cobra.Command, env Env) {
	words := strings.Fields(cmd.Use)
	if len(words) < 2 {
		return
	}
	lists := map[string]client.ObjectList{
		"PLAN": &v1beta1.RecoveryPlanList{}, "RUN": &v1beta1.RecoveryRunList{},
		"SCHEDULE": &v1beta1.RecoveryScheduleList{}, "POLICY": &v1beta1.FailoverPolicyList{},
	}
	kinds := slices.DeleteFunc(strings.Split(strings.Trim(words[1], "[.]"), "|"), func(kind string) bool { return lists[kind] == nil })
	if len(kinds) == 0 {
		return
	}
	cmd.ValidArgsFunction = func(cmd *cobra.Command, args []string, _ string) ([]string, cobra.ShellCompDirective) {
		if len(args) > 0 {
			return nil, cobra.ShellCompDirectiveDefault
		}
		var names []string
		for _, kind := range kinds {
			names = append(names, namesOf(cmd.Context(), env, lists[kind])...)
		}
		return names, cobra.ShellCompDirectiveNoFileComp
	}
}

// namesOf returns the names of the objects in the namespace, or none if the management cluster does
// not answer at once.
func namesOf(ctx context.Context, env Env, list client.ObjectList) []string {
	const completionTimeout, most = 2 * time.Second, 500
	ctx, cancel := context.WithTimeout(ctx, completionTimeout)
	defer cancel()
	c, namespace, err := env.Connect()
	if err != nil || c.List(ctx, list, client.InNamespace(namespace), client.Limit(most)) != nil {
		return nil
	}
	var names []string
	_ = meta.EachListItem(list, func(o runtime.Object) error {
		if named, err := meta.Accessor(o); err == nil {
			names = append(names, named.GetName())
		}
		return nil
	})
	return names
}
