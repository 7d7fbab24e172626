package access

import (
	"bytes"
	"cmp"
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests/verify"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/providers/capi/template"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/data"
	"github.com/refloat-dev/refloat/recovery/report/pack"
)

// Facts are the facts about a cluster that are too large for its record. They are in a ConfigMap.
type Facts struct {
	access             *Access
	namespace, cluster string
}

// FactsOf returns access to the large facts about the cluster of a name.
func (a *Access) FactsOf(namespace, cluster string) Facts { return Facts{a, namespace, cluster} }

// read returns the ConfigMap. It is empty if there is none yet.
func (f Facts) read(ctx context.Context) (*corev1.ConfigMap, error) {
	held := &corev1.ConfigMap{Namespace: f.namespace, Name: recovery.InventoryName(f.cluster)}
	if err := f.access.Reader.Get(ctx, client.ObjectKeyFromObject(held), held); client.IgnoreNotFound(err) != nil {
		return nil, fmt.Errorf("read ConfigMap %s/%s: %w", f.namespace, held.Name, err)
	}
	return held, nil
}

// keyInventory is the key of the ConfigMap's binary data with the inventory of the latest incarnation.
const keyInventory = "inventory.json.gz"

// Inventory returns what the cluster of a name had when it was new; nil if no run recorded that.
func (f Facts) Inventory(ctx context.Context) (*verify.Inventory, error) {
	held, err := f.read(ctx)
	if err != nil || held.BinaryData[keyInventory] == nil {
		return nil, err
	}
	inventory := &verify.Inventory{}
	if err := pack.Unpack(held.BinaryData[keyInventory], inventory); err != nil {
		return nil, recovery.Faultf(v1beta1.ReasonInvalid,
			"key %s of ConfigMap %s/%s is damaged; remove the key", keyInventory, f.namespace, held.Name)
	}
	return inventory, nil
}

// RecordInventory stores the inventory of a new cluster. It never replaces one of the same cluster.
func (f Facts) RecordInventory(ctx context.Context, inventory *verify.Inventory) error {
	held, err := f.read(ctx)
	if err != nil {
		return err
	}
	if before := (verify.Inventory{}); pack.Unpack(held.BinaryData[keyInventory], &before) == nil && before.ClusterID == inventory.ClusterID {
		return nil
	}
	return f.write(ctx, held, keyInventory, inventory)
}

// write sets one key of the ConfigMap's binary data, or removes it for nil.
func (f Facts) write(ctx context.Context, held *corev1.ConfigMap, key string, value any) (err error) {
	var packed []byte
	if value != nil {
		if packed, err = pack.Pack(value); err != nil {
			return fmt.Errorf("encode key %s of ConfigMap %s/%s: %w", key, f.namespace, held.Name, err)
		}
	}
	if bytes.Equal(held.BinaryData[key], packed) {
		return nil
	}
	if held.BinaryData == nil {
		held.BinaryData = map[string][]byte{}
	}
	if held.BinaryData[key] = packed; packed == nil {
		delete(held.BinaryData, key)
	}
	return f.access.save(ctx, "ConfigMap", held)
}

// replace is like write, for a value that does not depend on the old one.
func (f Facts) replace(ctx context.Context, key string, value any) error {
	held, err := f.read(ctx)
	if err != nil {
		return err
	}
	return f.write(ctx, held, key, value)
}

// keyServer is the key of the ConfigMap's binary data with the API server of the incarnation that was deleted last.
const keyServer = "server.json.gz"

// RecordServer stores the API server of a cluster before its deletion.
func (f Facts) RecordServer(ctx context.Context, server *capi.APIServer) error {
	return f.replace(ctx, keyServer, server)
}

// AnswersAt returns the address at which the API server of a deleted Cluster still answers; empty if it does not, or is unknown.
func (f Facts) AnswersAt(ctx context.Context, cluster types.UID) (string, error) {
	var server capi.APIServer
	held, err := f.read(ctx)
	if err != nil || pack.Unpack(held.BinaryData[keyServer], &server) != nil || server.Cluster != cluster || !server.Answers(ctx) {
		return "", err
	}
	return server.URL, nil
}

// dependentsKey returns the key of the ConfigMap's binary data for what the last deleted Cluster of a name owned. The temporary
// name of a drill has no facts, so those of the plan's cluster have a second key.
func dependentsKey(cluster string) string {
	if template.ThrowAway(cluster) {
		return "drill-dependents.json.gz"
	}
	return "dependents.json.gz"
}

// RecordDependents stores what a Cluster owns before its deletion. Later runs wait for it, too.
func (f Facts) RecordDependents(ctx context.Context, cluster string, dependents capi.Dependents) error {
	if len(dependents.Kinds) == 0 && dependents.Incomplete == "" {
		return f.replace(ctx, dependentsKey(cluster), nil)
	}
	return f.replace(ctx, dependentsKey(cluster), dependents)
}

// Dependents returns what RecordDependents has stored; nothing if that is damaged.
func (f Facts) Dependents(ctx context.Context, cluster string) (dependents capi.Dependents, _ error) {
	held, err := f.read(ctx)
	if err != nil || pack.Unpack(held.BinaryData[dependentsKey(cluster)], &dependents) != nil {
		return capi.Dependents{}, err
	}
	return dependents, nil
}

// FactsOfDeleted returns the facts that have the dependents of the cluster which a run deletes.
func (a *Access) FactsOfDeleted(run *v1beta1.RecoveryRun, cluster string) Facts {
	if run.IsDrill() {
		cluster = recovery.ScopeOf(run).Cluster
	}
	return a.FactsOf(run.Namespace, cluster)
}

// keyData is the key of the ConfigMap's binary data with what is known of the cluster's data.
const keyData = "data.json.gz"

// DataMemory returns what is known of the data of the clusters with a name; nil if nothing is.
func (f Facts) DataMemory(ctx context.Context) (*data.Memory, error) {
	held, err := f.read(ctx)
	if err != nil {
		return nil, err
	}
	return memoryIn(held)
}

func memoryIn(held *corev1.ConfigMap) (*data.Memory, error) {
	if held.BinaryData[keyData] == nil {
		return nil, nil
	}
	m := &data.Memory{}
	if pack.Unpack(held.BinaryData[keyData], m) != nil || m.Exact && m.Last == nil {
		return nil, recovery.Faultf(v1beta1.ReasonInvalid,
			"key %s of ConfigMap %s/%s is damaged; remove the key, and set spec.data.restore of the plan to Always",
			keyData, held.Namespace, held.Name)
	}
	return m, nil
}

// ChangeDataMemory changes it, and starts from first if nothing is known yet.
func (f Facts) ChangeDataMemory(ctx context.Context, first data.Memory, change func(*data.Memory)) error {
	held, err := f.read(ctx)
	if err != nil {
		return err
	}
	m, err := memoryIn(held)
	if err != nil {
		return err
	}
	m = cmp.Or(m, &first)
	change(m)
	return f.write(ctx, held, keyData, m)
}

// ForgetData removes it.
func (f Facts) ForgetData(ctx context.Context) error {
	return f.replace(ctx, keyData, nil)
}
