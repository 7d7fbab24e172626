package point

import (
	"context"
	"crypto/hmac"
	"errors"
	"fmt"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// Ticket asks the controller to give a cluster the identity that it had in a recovery point. Its proof shows that
// one user has the key of the store. Other users can read it in the request, but cannot use it.
type Ticket struct {
	ID    ID     `json:"id"`
	Point string `json:"point"`
	Proof string `json:"proof"`
}

// Ticket returns the ticket of a user for a point.
func (l *Library) Ticket(p *Point, user string) Ticket {
	t := Ticket{ID: p.ID, Point: p.Name}
	t.Proof = l.key.proof(t, p.Plan.Namespace, user)
	return t
}

func (k *Key) proof(t Ticket, namespace, user string) string {
	return k.sign(forTicket, fmt.Appendf(nil, "%q %q %q %q", t.ID, t.Point, namespace, user))
}

// PlanSpec returns the plan that a restore creates from a point.
func (p *Point) PlanSpec() v1beta1.RecoveryPlanSpec { return ptr.Deref(p.Setting.Spec, p.Spec) }

// Restore creates the Secrets that the plan of a point names, and gives the record of its cluster the identity of the
// point. It leaves Secrets alone that exist, so it can be repeated. It returns a line for each object.
func (k Keeper) Restore(ctx context.Context, t Ticket, namespace, user string) (lines []string, err error) {
	if k.Points == nil || !hmac.Equal([]byte(t.Proof), []byte(k.Points.key.proof(t, namespace, user))) {
		return nil, errors.New("the request does not prove that you have the key of the controller's store. Give both the same store and key")
	}
	if !strings.HasPrefix(string(t.ID), namespace+"/") {
		return nil, fmt.Errorf("recovery point %s is not of a cluster in namespace %s", t.Point, namespace)
	}
	p, _, err := k.Points.Choose(ctx, Query{ID: t.ID, Name: t.Point})
	if _, none := errors.AsType[*NoPointError](err); none {
		return nil, fmt.Errorf("the controller's store has no recovery point %s. Give the controller the same store", t.Point)
	} else if err != nil {
		return nil, err
	}
	if err := k.restoreRecord(ctx, p); err != nil {
		return nil, err
	}
	lines = append(lines, fmt.Sprintf("clusterrecord/%s restored", p.PlanSpec().Cluster.Name))
	for _, secret := range p.Setting.Secrets {
		secret.Namespace = namespace
		switch err := k.Clusters.Client.Create(ctx, &secret); {
		case apierrors.IsAlreadyExists(err):
			lines = append(lines, fmt.Sprintf("secret/%s exists and was not changed", secret.Name))
		case err != nil: // an admission policy may quote the Secret that it refuses
			return nil, fmt.Errorf("create Secret %s/%s: the request failed (%s); create it yourself, and repeat the command",
				namespace, secret.Name, apierrors.ReasonForError(err))
		default:
			lines = append(lines, fmt.Sprintf("secret/%s created", secret.Name))
		}
	}
	return lines, nil
}

// restoreRecord does not change a record that has the identity already, because that knows more than the point.
func (k Keeper) restoreRecord(ctx context.Context, p *Point) error {
	cluster := p.PlanSpec().Cluster.Name
	restored, err := k.recordFrom(ctx, p)
	if err != nil {
		return err
	}
	return k.changeRecord(ctx, p.Plan.Namespace, cluster, func(record *v1beta1.ClusterRecordSpec) error {
		if record.StoreID == restored.StoreID {
			return nil
		}
		others, err := k.Points.List(ctx, ID(record.StoreID)) // a run that failed leaves an identity without points
		if err != nil {
			return err
		}
		if record.StoreID != "" && record.Holder != nil {
			return fmt.Errorf("run %s is working on the cluster. Repeat the command when it has ended", record.Holder.Name)
		}
		if len(others) > 0 {
			return fmt.Errorf("the cluster has other recovery points by now. To give them up, wait until it has no run, and let a "+
				`cluster administrator run: kubectl patch clusterrecord %s -n %s --type merge -p '{"spec":{"storeID":null}}'`,
				cluster, p.Plan.Namespace)
		}
		record.StoreID, record.KeptSecrets, record.CAKeysSavedAt = restored.StoreID, restored.KeptSecrets, restored.CAKeysSavedAt
		if restored.Compromise != nil {
			record.Compromise = earliest(record.Compromise, *restored.Compromise)
		}
		if record.Compromise != nil {
			record.CAKeysSavedAt = nil // the attacker may have these keys
		}
		return nil
	})
}

// recordFrom returns what the store says about the cluster of a point.
func (k Keeper) recordFrom(ctx context.Context, p *Point) (record v1beta1.ClusterRecordSpec, err error) {
	spec := p.PlanSpec()
	record.StoreID = string(p.ID)
	if !p.CompromisedSince.IsZero() {
		record.Compromise = &v1beta1.Compromise{Since: metav1.NewTime(p.CompromisedSince), Replacement: spec.Cluster.Name}
	}
	if len(spec.KeptSecrets) > 0 {
		saved, err := k.savedSecrets(ctx, Query{ID: p.ID, CompromisedSince: p.CompromisedSince})
		if err != nil {
			return record, err
		}
		record.KeptSecrets = mustHave(spec.KeptSecrets, nil, saved)
	}
	keys, savedAt, err := k.newestCAKeys(ctx, p.ID)
	if err != nil && spec.Cluster.CA == v1beta1.CAKeep {
		return record, fmt.Errorf("read the saved CA keys: %w", err)
	}
	if len(keys) > 0 {
		record.CAKeysSavedAt = savedAt
	}
	return record, nil
}
