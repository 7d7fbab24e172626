package controller

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/equality"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/fleet/request"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/consent"
	"github.com/refloat-dev/refloat/recovery/point"
)

// recordedClusters are the clusters for which a team can have a record.
var recordedClusters = []string{"prod", "dev", "typo", "standby"}

// recordBackup is an earlier state of a record, with what users knew then.
type recordBackup struct {
	spec v1beta1.ClusterRecordSpec
	memory
}

// recordNow returns the record of a cluster, which is empty if there is none. A record without a storeID has the identity
// that follows from its UID, so a backup from before its first point does not take the points away.
func (t *team) recordNow(cluster string) v1beta1.ClusterRecordSpec {
	record := &v1beta1.ClusterRecord{}
	if t.get(cluster, record) && record.Spec.StoreID == "" {
		record.Spec.StoreID = string(point.NewID(namespace, cluster, record.UID))
	}
	return record.Spec
}

// backUpRecords keeps each state that a record has between two steps.
func (t *team) backUpRecords() {
	for _, cluster := range recordedClusters {
		record, earlier := &v1beta1.ClusterRecord{}, t.records[cluster]
		if t.get(cluster, record) && (len(earlier) == 0 || !equality.Semantic.DeepEqual(earlier[len(earlier)-1].spec, record.Spec)) {
			t.records[cluster] = append(earlier, recordBackup{record.Spec, t.clone()})
		}
	}
}

func (t *team) deleteRecord(plan string) {
	if cluster := t.clusterOf(plan); t.get(cluster, &v1beta1.ClusterRecord{}) {
		t.changeIdentities(func() { t.remove(&v1beta1.ClusterRecord{}, cluster) })
		t.rewind(cluster, memory{})
	}
}

// putBackRecord applies the backup of a record over the present one, or in its place.
func (t *team) putBackRecord(plan string, age int) {
	cluster := t.clusterOf(plan)
	earlier := t.records[cluster]
	if len(earlier) == 0 {
		return
	}
	backup := earlier[len(earlier)-1-age%len(earlier)]
	t.changeIdentities(func() {
		t.must(t.r.ChangeClusterRecord(t.t.Context(), namespace, cluster, func(spec *v1beta1.ClusterRecordSpec) error {
			backup.spec.DeepCopyInto(spec)
			return nil
		}))
	})
	t.rewind(cluster, backup.memory)
}

// rewind forgets what only the record of a cluster could know, and what it did not know then.
func (t *team) rewind(cluster string, then memory) {
	maps.DeleteFunc(t.used, func(key [2]string, _ bool) bool { return key[1] == cluster && !then.used[key] })
	maps.DeleteFunc(t.had, func(key [2]string, _ bool) bool { return key[1] == cluster && !then.had[key] })
	t.unrecorded[cluster] = then.lastFence[cluster] != t.lastFence[cluster] || then.unrecorded[cluster]
	if t.unrecorded[cluster] { // the status of a plan has only failovers that ended
		delete(t.pending, cluster)
	}
}

// changeIdentities lets users do something that can give records other identities in the store.
func (t *team) changeIdentities(change func()) {
	before := map[string]v1beta1.ClusterRecordSpec{}
	for _, cluster := range recordedClusters {
		before[cluster] = t.recordNow(cluster)
	}
	change()
	for _, cluster := range recordedClusters {
		was, is := before[cluster], t.recordNow(cluster)
		if was.StoreID != is.StoreID {
			if was.StoreID != "" {
				t.formerCopies[point.ID(was.StoreID)] = t.copiesOf(cluster)
			}
			t.copies[cluster] = t.formerCopies[point.ID(is.StoreID)]
			t.noteValue(cluster)
			t.estranged[cluster] = !t.hasPoints(point.ID(is.StoreID))
		}
		if was.StoreID != is.StoreID || len(was.KeptSecrets) != len(is.KeptSecrets) {
			t.copiesOf(cluster).unlisted = len(is.KeptSecrets) == 0
		}
	}
}

// hasPoints reports whether the store has a usable point of an identity, even while it does not answer.
func (t *team) hasPoints(id point.ID) bool {
	if id == "" {
		return false
	}
	entries, err := point.New(&faultyStore{files: t.files.files}, t.key).List(t.t.Context(), id)
	t.must(err)
	return len(entries) > 0
}

// lostIdentity reports whether the store has points of a cluster's name, and nothing has replaced them since users
// took them from its record.
func (t *team) lostIdentity(cluster string) bool {
	if !t.estranged[cluster] {
		return false
	}
	present := point.ID(t.recordNow(cluster).StoreID) // an older record can bring a former identity back
	for id := range t.formerCopies {
		sameName := strings.HasPrefix(string(id), namespace+"/"+cluster+"/")
		if sameName && id != present && t.hasPoints(id) {
			return true
		}
	}
	return false
}

// planTest is a run that tested a plan.
type planTest struct {
	run string
	// primary is the cluster from which the run failed over to the plan. Its record says nothing about the standby.
	primary string
}

// lacksLastTest reports whether no record has the last run that tested a plan.
func (t *team) lacksLastTest(plan string) bool {
	last := t.tested[plan]
	return last.run != "" && !slices.ContainsFunc(recordedClusters, func(cluster string) bool {
		if cluster == last.primary && cluster != t.clusterOf(plan) {
			return false
		}
		record := t.recordNow(cluster)
		return consent.Remembers(record, last.run) || record.Incarnation.Run == last.run
	})
}

// restoreCluster does what refloat cluster restore does. It has to work if a refusal would recommend it.
func (t *team) restoreCluster(plan string) {
	cluster := t.clusterOf(plan)
	recommended := t.lostIdentity(cluster) && t.files.fault == nil && !t.files.spoiled && !t.moved
	var err error
	t.changeIdentities(func() { err = t.askForRestore(plan) })
	if recommended && (err != nil || t.lostIdentity(cluster)) {
		t.t.Fatalf("refloat cluster restore %s did not give cluster %s its recovery points back: %v", plan, cluster, err)
	}
	for _, name := range planNames {
		if restored := t.clusterOf(name); restored != "" {
			t.holdFollows(name, restored)
		}
	}
}

func (t *team) askForRestore(plan string) error {
	ctx, points := t.t.Context(), point.New(t.files, t.key)
	q := point.Query{Plan: client.ObjectKey{Namespace: namespace, Name: plan}, Newest: true}
	clusters, err := request.StoredClusters(ctx, t.store.Store, points, q)
	if err != nil {
		return err
	}
	q.ID = clusters[0].ID
	p, _, err := points.Choose(ctx, q)
	if err != nil {
		return err
	}
	_, err = request.Restore(ctx, t.asRoot(), points, p, q.Plan.Name, func(string) {})
	return err
}

// judgeAdvice fails unless users learn how to repair a record that has lost its identity.
func (t *team) judgeAdvice(run *v1beta1.RecoveryRun, before situation) {
	plan, failure := before.plan, run.Status.Failure
	if !before.lostIdentity[plan.Spec.Cluster.Name] || t.files.fault != nil {
		return
	}
	advice := "refloat cluster restore " + plan.Name
	if !strings.Contains(fmt.Sprint(before.checked.Findings), advice) {
		t.t.Fatalf("the record of plan %s has lost its recovery points, and refloat check found %v", plan.Name, before.checked.Findings)
	}
	refused := failure != nil && failure.Reason == v1beta1.ReasonPointUnusable && run.Spec.Point == nil && !recovery.FailsOver(run)
	if refused && !(strings.Contains(failure.Message, advice) && strings.Contains(failure.Message, "refloat drill "+plan.Name)) {
		t.t.Fatalf("%s of plan %s does not say how to repair the record: %s", run.Spec.Operation, plan.Name, failure.Message)
	}
}

// learnOfRecords notes what a run has tested, and whether it gave a record points of its own.
func (t *team) learnOfRecords(run *v1beta1.RecoveryRun) {
	if run.Status.Pinned == nil {
		return
	}
	to, result := recovery.IncomingSide(run), recovery.ResultOf(run)
	if run.Status.RecoveredAt != nil && t.hasPoints(point.ID(t.recordNow(to.Cluster).StoreID)) {
		delete(t.estranged, to.Cluster)
	}
	// The failover from a dead cluster does not ask whose points the store has, and stores one if the cluster answers.
	if from := recovery.OutgoingSide(run).Cluster; recovery.FailsOver(run) && !graceful(run) {
		t.estranged[from] = t.estranged[from] && !t.hasPoints(point.ID(t.recordNow(from).StoreID))
	}
	switch operation := run.Spec.Operation; {
	case operation == v1beta1.OperationDrill && result == v1beta1.ResultFailed:
		t.tested[to.Plan] = planTest{run: run.Name}
	case operation == v1beta1.OperationFailover && run.Status.Failure == nil:
		t.tested[to.Plan] = planTest{run: run.Name, primary: run.Status.Failover.PrimaryCluster}
	case operation != v1beta1.OperationTeardown && run.Status.Failure == nil:
		t.tested[to.Plan] = planTest{run: run.Name}
	}
}
