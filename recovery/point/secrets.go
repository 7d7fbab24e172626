package point

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// secretsFile has the Secrets of spec.keptSecrets at one time. They are not a part of a point, because a run that
// uses an old point still needs the newest ones.
type secretsFile struct {
	Format int       `json:"format"`
	ID     ID        `json:"id"`
	Time   time.Time `json:"time"`
	// CompromisedSince is that of the plan at that time. The Secrets are then from the cluster after the attack.
	CompromisedSince time.Time       `json:"compromisedSince,omitzero"`
	Secrets          []corev1.Secret `json:"secrets"`
}

func (f *secretsFile) name(signature string) fileName {
	return fileName{prefix: secretsPrefix, owner: f.ID.inNames(), time: stamp(f.Time), signature: signature}
}

func (f *secretsFile) allowedBy(q Query) bool {
	return Entry{Time: f.Time, compromisedSince: f.CompromisedSince}.Predates(q.CompromisedSince)
}

// Pick returns for each name the first Secret that has it, if there is one.
func Pick(names []v1beta1.KeptSecret, from []corev1.Secret) (picked []corev1.Secret) {
	for _, n := range names {
		if i := slices.IndexFunc(from, func(s corev1.Secret) bool { return s.Namespace == n.Namespace && s.Name == n.Name }); i >= 0 {
			picked = append(picked, from[i])
		}
	}
	return picked
}

// AddSecrets stores the named Secrets of a cluster and reads them back, unless they are the newest ones already. For a
// name that live lacks, the earlier copy stays: the cluster may have failed before it got that.
func (l *Library) AddSecrets(ctx context.Context, q Query, names []v1beta1.KeptSecret, live []corev1.Secret, now time.Time) error {
	files, err := l.filesOf(ctx, secretsPrefix, q.ID.inNames())
	if err != nil {
		return err
	}
	next := &secretsFile{
		Format:           format,
		ID:               q.ID,
		Time:             now.UTC(),
		CompromisedSince: q.CompromisedSince,
		Secrets:          Pick(names, live),
	}
	for i, file := range slices.Backward(files) {
		held, err := l.secrets(ctx, file)
		if errors.Is(err, ErrUnusable) {
			continue
		} else if err != nil {
			return err
		}
		if after := held.Time.Add(time.Millisecond); after.After(next.Time) { // the clock may have gone back
			next.Time = after
		}
		if held.allowedBy(q) {
			next.Secrets = Pick(names, slices.Concat(live, held.Secrets))
			if i == len(files)-1 && equality.Semantic.DeepEqual(next.Secrets, held.Secrets) {
				if _, err := New(l.files, l.key.withoutOlder()).secrets(ctx, file); !errors.Is(err, ErrUnusable) {
					return err
				}
			}
			break
		}
	}
	content, err := json.Marshal(next)
	if err != nil {
		return fmt.Errorf("encode the Secrets: %w", err)
	}
	file := next.name(l.key.sign(forSecrets, content))
	return l.write(ctx, file.String(), forSecrets, file.signature, content)
}

// Secrets returns the newest Secrets of a cluster that were not saved during an attack. If their file cannot be used,
// the error wraps ErrUnusable: older ones could be an outdated Terraform state.
func (l *Library) Secrets(ctx context.Context, q Query) ([]corev1.Secret, error) {
	file, err := l.newestSecrets(ctx, q)
	return file.Secrets, err
}

func (l *Library) newestSecrets(ctx context.Context, q Query) (secretsFile, error) {
	files, err := l.filesOf(ctx, secretsPrefix, q.ID.inNames())
	for _, file := range slices.Backward(files) {
		if held, err := l.secrets(ctx, file); err != nil {
			return secretsFile{}, err
		} else if held.allowedBy(q) {
			return *held, nil
		}
	}
	return secretsFile{}, err
}

func (l *Library) secrets(ctx context.Context, file fileName) (*secretsFile, error) {
	f := &secretsFile{}
	return f, l.decode(ctx, file, forSecrets, f, &f.Format)
}

// pruneSecrets deletes the files that Retention would not keep if they were points.
func (l *Library) pruneSecrets(ctx context.Context, r Retention, now time.Time) error {
	files, err := l.filesOf(ctx, secretsPrefix, "")
	newer := map[string]int{}
	for _, file := range slices.Backward(files) {
		held, err := l.secrets(ctx, file)
		if errors.Is(err, ErrUnusable) || err == nil && r.Exempt[held.ID] {
			continue
		}
		if newer[file.owner]++; err == nil && newer[file.owner] > max(r.Count, 1) && now.Sub(held.Time) > r.Age {
			err = l.files.Delete(ctx, file.String())
		}
		if err != nil {
			return fmt.Errorf("delete expired copies of Secrets: %w", err)
		}
	}
	return err
}
