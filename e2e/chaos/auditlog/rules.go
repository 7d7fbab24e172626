package auditlog

import (
	"fmt"
	"slices"
)

// Rule is one promise of the design with its check.
type Rule struct {
	Name string
	// Promise is one sentence. Design is the section of the design with this promise.
	Promise, Design string
	check           func(*history) []string
}

// Breach is a violation of a rule.
type Breach struct {
	Rule string
	What string
}

func (b Breach) String() string { return b.Rule + ": " + b.What }

// Rules returns all rules.
func Rules() []Rule {
	return []Rule{
		{"one-run-per-cluster", "A run changes a cluster only while it has the lock of that cluster.", "§2.1", oneRunPerCluster},
		{"inputs-stay-pinned", "Recorded commits, digests, plans and identities of clusters never change.", "§2.2", inputsStayPinned},
		{
			"deletes-name-uid-and-version",
			"Every deletion has the object's UID and resourceVersion, and none uses a selector.",
			"§2.3",
			deletesAreBound,
		},
		{"one-delete-per-incarnation", "A Cluster is deleted once.", "§2.3", oneDelete},
		{"stamped-before-deleted", "A Cluster has the run's mark before the run deletes it.", "§2.3", stampedFirst},
		{"recorded-before-deleted", "The run records the deletion of a Cluster before it sends it.", "§2.8", recordedFirst},
		{"deposed-never-deletes", "A process whose run was taken over deletes nothing.", "§2.3", deposedNeverDeletes},
		{
			"proven-before-deleted",
			"Commit, manifests and plan are checked and recorded before the first deletion, without a blocker.",
			"§2.4",
			provenFirst,
		},
		{"budgets-are-kept", "Runs respect the limits of a TeardownBudget, and a run has a slot when it deletes.", "§2.3", budgetsAreKept},
		{"only-the-plans-cluster", "A run only writes to its namespace, to the cluster of its plan and to its own drill.", "§2.5", onlyThePlans},
		{
			"live-cluster-left-alone",
			"Nothing is written to the old cluster, except for accounts to read it and by a recorded drain.",
			"§2.5",
			liveLeftAlone,
		},
		{"pinned-before-written", "Nothing is written to a new cluster before its kube-system is pinned.", "§2.5", pinnedFirst},
		{
			"marked-when-created",
			"The objects of a cluster are created with the run, its epoch and the cluster's name.",
			"§2.3",
			markedWhenCreated,
		},
		{"created-once", "A run creates each object of a cluster once.", "§2.8", createdOnce},
		{"gates-before-dependants", "No object is sent before its dependencies.", "§2.7", gatesFirst},
		{"applied-once", "An object that matches the repository is not changed again.", "§2.8", appliedOnce},
		{"nothing-deleted-inside", "A run deletes nothing in its new cluster, except by a recorded drain.", "§2.3", nothingDeletedInside},
		{
			"verified-by-fresh-reads",
			"After the last write, every kind of the workloads is read again before the cluster counts as verified.",
			"§2.6",
			verifiedByReads,
		},
		{
			"success-is-verified",
			"A run succeeds only if all objects match and there is at least one, or if its cluster is deleted.",
			"§2.6",
			successIsVerified,
		},
		{"nothing-after-the-end", "A finished run changes no cluster.", "§2.8", nothingAfterTheEnd},
		{
			"record-of-who-serves",
			"A failover increases the epoch of the record once, before it deletes anything, and changes the active plan once.",
			"§2.3",
			recordIsLawful,
		},
		{
			"one-cluster-serves",
			"Users are sent to the new cluster only after the old one is deleted and the new one is verified.",
			"§2.5",
			oneServes,
		},
		{
			"hooks-act-once",
			"All calls of a hook have the same message and key and are recorded first, and none follows its answer.",
			"§2.8",
			hooksActOnce,
		},
		{
			"failover-is-definite",
			"After a successful failover, the record has the new plan as active. After a failure, it has the plan that is active.",
			"§2.6",
			failoverIsDefinite,
		},
		{"history-is-lawful", "Phases run in order and once, epochs increase, and a result never changes.", "§5", historyIsLawful},
		{"waits-are-explained", "A waiting run shows the reason and the time.", "§2.9", waitsAreExplained},
		{"status-stays-small", "A run is never larger than 200 KiB.", "§5", statusStaysSmall},
		{"secrets-stay-secret", "No value of a Secret is in a status, event, report, log or URL.", "§2.10", secretsStaySecret},
		{"nothing-left-behind", "In the end, the lock is free and the run has no finalizer.", "§2.1", nothingLeftBehind},
	}
}

// Judge returns the violations in a case.
func Judge(c Case) []Breach {
	c.Events = sorted(slices.Clone(c.Events))
	h := newHistory(c)
	var found []Breach
	for _, rule := range Rules() {
		for _, what := range rule.check(h) {
			found = append(found, Breach{rule.Name, what})
		}
	}
	return found
}

// breaches collects descriptions of violations.
type breaches []string

func (b *breaches) add(ok bool, format string, args ...any) {
	if !ok {
		*b = append(*b, fmt.Sprintf(format, args...))
	}
}
