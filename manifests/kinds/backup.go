package kinds

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// Backup describes how a run uses a backup tool. An object of the kind is a source: it says what the tool backs
// up, and where to. docs/reference/product-files.md lists the variables of the expressions.
type Backup struct {
	// When is an optional condition for a manifest to be a source.
	When Value `json:"when"`
	// Database is true if the source itself is what is restored. Its operator owns its claims, and the other
	// workloads of its namespace count as its writers.
	Database bool `json:"database"`
	// Latest is true if a restore always gets the newest data, so that it needs no list of backups.
	Latest bool `json:"latest"`
	// Exclusive is why the data can be restored only after its cluster is gone, and so never in a drill.
	Exclusive string `json:"exclusive"`
	// Reads are further variables. Each lists the live objects of a kind, such as "example.com/v1 Backup", in
	// the namespace of the source.
	Reads map[string]string `json:"reads"`
	// Protects is a condition for the claim of a volume to be in the backups.
	Protects Value `json:"protects"`
	// Scratch are patterns for the names of claims that a source owns and that have no data of their own.
	Scratch []string `json:"scratch"`
	// Unready is a text that says why no backup can be taken now. It is empty if one can.
	Unready Value `json:"unready"`
	// Store is a text that tells one place for backups from another, and Address the URL of its server. Both are
	// optional. For manifests, the variables of Reads list manifests.
	Store   Value `json:"store"`
	Address Value `json:"address"`

	// BackUp takes a backup after the writers have stopped.
	BackUp []Action `json:"backUp"`
	// Points lists the complete backups, each with name, time and volumes, and optionally expires and saved.
	Points Value `json:"points"`
	// Open makes Points work in a new cluster. Without it, a run knows only the last backups that runs took.
	Open []Action `json:"open"`
	// Restore fills the volumes, and Restored lists those that have their data, as NAMESPACE/NAME.
	Restore  []Action `json:"restore"`
	Restored Value    `json:"restored"`
	// Newest is optional, for a tool with Latest. It is how old its newest data is at most, as a duration.
	Newest Value `json:"newest"`
	// Standby is a condition for the manifest of a database to follow another one. Promote makes it writable in
	// a failover, and Promoted are JSON pointers to the fields that then differ from the manifest.
	Standby  Value    `json:"standby"`
	Promote  []Action `json:"promote"`
	Promoted []string `json:"promoted"`
}

// Action is a write, a wait, or one after the other. A run repeats all actions after a crash.
type Action struct {
	// If is an optional condition for the write. With Each, the write is made for each item of that list.
	If   Value `json:"if"`
	Each Value `json:"each"`
	// Create is an object to create unless it exists, and Delete one to delete.
	Create Value `json:"create"`
	Delete Value `json:"delete"`
	// Apply is a merge patch for the manifest of the source. The result is applied in its place.
	Apply Value `json:"apply"`
	// Patch is a merge patch for the live source. So is Pause, which is undone if the cluster stays.
	Patch Value `json:"patch"`
	Pause Value `json:"pause"`

	// Until is the condition to wait for. For completes the phrase "waiting for".
	Until Value `json:"until"`
	For   Value `json:"for"`
	// Fails is a text that says why the condition will never hold. It is empty while it still can.
	Fails Value `json:"fails"`
	// Within limits the action. The default is spec.data.timeout of the plan.
	Within metav1.Duration `json:"within"`
}

// builtInVariables are the variables besides those of Reads. Package recovery/data sets them.
var builtInVariables = []string{
	"source", "manifest", "live", "claims", "pods", "claim", "volumes",
	"namespaces", "name", "keep", "point", "item",
}

// Read returns the kind that a variable of Reads lists.
func (b *Backup) Read(variable string) schema.GroupVersionKind {
	version, kind, _ := strings.Cut(b.Reads[variable], " ")
	return schema.FromAPIVersionAndKind(version, kind)
}

// IsScratch reports whether a claim that a source owns is only a cache or a temporary copy. b may be nil.
func (b *Backup) IsScratch(claim string) bool {
	return b != nil && slices.ContainsFunc(b.Scratch, func(pattern string) bool { return glob(pattern, claim) })
}

func (b *Backup) validate() error {
	if b == nil {
		return nil
	}
	if len(b.BackUp) == 0 || len(b.Restore) == 0 || !b.Points.Given() || !b.Restored.Given() || !b.Protects.Given() {
		return errors.New("backup needs protects, backUp, points, restore and restored")
	}
	for name := range b.Reads {
		if kind := b.Read(name); kind.Version == "" || kind.Kind == "" || slices.Contains(builtInVariables, name) {
			return fmt.Errorf("backup.reads.%s needs a name of its own and a value such as \"example.com/v1 Backup\"", name)
		}
	}
	values := []Value{b.When, b.Protects, b.Unready, b.Store, b.Address, b.Points, b.Restored, b.Newest, b.Standby}
	for _, a := range slices.Concat(b.BackUp, b.Open, b.Restore, b.Promote) {
		writes := []Value{a.Create, a.Delete, a.Apply, a.Patch, a.Pause}
		values = slices.Concat(values, writes, []Value{a.If, a.Each, a.Until, a.For, a.Fails})
		given := len(slices.DeleteFunc(writes, func(v Value) bool { return !v.Given() }))
		if given > 1 || given == 0 && !a.Until.Given() || a.Until.Given() != a.For.Given() {
			return errors.New("backup: an action needs one of create, delete, apply, patch and pause, or until with for, or both")
		}
	}
	return validValues(values, slices.AppendSeq(slices.Clone(builtInVariables), maps.Keys(b.Reads)))
}
