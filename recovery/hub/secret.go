package hub

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/keys"
)

func (s *session) secretName() string {
	return "Secret " + s.Hub.Namespace + "/" + s.Hub.ObjectName
}

// editSecret changes a Secret that belongs to the plan, and returns it. It never creates one: that
// right cannot be limited to a name, and the owner of the hub decides on labels and project.
func (s *session) editSecret(ctx context.Context, change func(*corev1.Secret) error) (*corev1.Secret, error) {
	secrets, object := s.kube.CoreV1().Secrets(s.Hub.Namespace), s.secretName()
	found, err := secrets.Get(ctx, s.Hub.ObjectName, metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		return nil, refused("%s does not exist on the hub; create it with the annotation %s=%s", object, keys.AnnotationRegisteredBy, s.Plan)
	}
	if err != nil {
		return nil, failed("read", object, err)
	}
	if err := s.owns(found, object); err != nil {
		return nil, err
	}
	changed := found.DeepCopy()
	if changed.Data == nil {
		changed.Data = map[string][]byte{}
	}
	if err := change(changed); err != nil || equality.Semantic.DeepEqual(found, changed) {
		return changed, err
	}
	if err := s.Guard(ctx); err != nil {
		return nil, err
	}
	_, err = secrets.Update(ctx, changed, metav1.UpdateOptions{})
	return changed, failed("update", object, err)
}
