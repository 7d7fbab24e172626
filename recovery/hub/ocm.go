package hub

import (
	"cmp"
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/verify"
	"github.com/refloat-dev/refloat/recovery"
)

const (
	ocmClusterSet      = "cluster.open-cluster-management.io/clusterset"
	ocmDisableImport   = "import.open-cluster-management.io/disable-auto-import"
	ocmImmediateImport = "import.open-cluster-management.io/immediate-import"
	ocmImportSecret    = "auto-import-secret"
	ocmImported        = "ManagedClusterImportSucceeded"
	ocmLease           = "managed-cluster-lease"
)

var (
	managedClusters = schema.GroupVersionResource{Group: "cluster.open-cluster-management.io", Version: "v1", Resource: "managedclusters"}
	policies        = schema.GroupVersionResource{Group: "policy.open-cluster-management.io", Version: "v1", Resource: "policies"}
	leases          = schema.GroupVersionResource{Group: "coordination.k8s.io", Version: "v1", Resource: "leases"}
)

var ocmKind = kind{
	resource:       managedClusters,
	step:           (*session).ocm,
	registerRights: (*session).ocmRights,
	installs: func(hub v1beta1.Hub, cluster string) []manifests.ID {
		policyCopies := manifests.ID{Kind: "Namespace", Name: managedClusterName(hub, cluster)}
		return []manifests.ID{verify.Klusterlet(), policyCopies}
	},
}

// managedClusterName returns the name that the hub has for a cluster.
func managedClusterName(hub v1beta1.Hub, cluster string) string {
	return cmp.Or(hub.ObjectName, cluster)
}

// ocm never deletes the ManagedCluster or clears hubAcceptsClient. The hub would delete the
// namespace of the cluster with its ManifestWorks, and the agent would delete their workloads.
func (s *session) ocm(ctx context.Context) (recovery.Answer, error) {
	name := managedClusterName(s.Hub, s.Cluster)
	object := "ManagedCluster " + name
	found, err := s.dynamic.Resource(managedClusters).Get(ctx, name, metav1.GetOptions{})
	switch {
	case apierrors.IsNotFound(err) && s.Step != v1beta1.CallRegister:
		return recovery.Answer{Message: object + " does not exist"}, nil
	case apierrors.IsNotFound(err):
		found, err = s.createManagedCluster(ctx, name)
	default:
		err = failed("read", object, err)
	}
	if err != nil {
		return recovery.Answer{}, err
	}
	if err := s.owns(found.DeepCopy(), object); err != nil { // Check needs it without the edits
		return recovery.Answer{}, err
	}
	if err := s.editManagedCluster(ctx, found); err != nil {
		return recovery.Answer{}, err
	}
	if s.Step != v1beta1.CallRegister {
		return s.toggled(object), nil
	}
	return s.joined(ctx, found)
}

func (s *session) createManagedCluster(ctx context.Context, name string) (*unstructured.Unstructured, error) {
	cluster := &unstructured.Unstructured{Object: map[string]any{"spec": map[string]any{"hubAcceptsClient": true}}}
	cluster.SetGroupVersionKind(managedClusters.GroupVersion().WithKind("ManagedCluster"))
	cluster.SetName(name)
	annotate(cluster, keys.AnnotationRegisteredBy, s.Plan)
	s.label(cluster)
	if err := s.Guard(ctx); err != nil {
		return nil, err
	}
	created, err := s.dynamic.Resource(managedClusters).Create(ctx, cluster, metav1.CreateOptions{})
	if apierrors.IsNotFound(err) {
		return nil, errors.New("the hub does not have the kind ManagedCluster; check that ACM or OCM is installed")
	}
	return created, failed("create", "ManagedCluster "+name, err)
}

func (s *session) label(cluster *unstructured.Unstructured) {
	labels := map[string]string{}
	maps.Copy(labels, cluster.GetLabels())
	maps.Copy(labels, s.Hub.Labels)
	if len(labels) > 0 {
		cluster.SetLabels(labels)
	}
}

// editManagedCluster makes the changes of the step, in memory and on the hub.
func (s *session) editManagedCluster(ctx context.Context, cluster *unstructured.Unstructured) error {
	if err := s.forgetImport(ctx, cluster); err != nil {
		return err
	}
	before := cluster.DeepCopy()
	var err error
	switch {
	case s.Step == v1beta1.CallDetach:
		pause(cluster, ocmDisableImport)
	case s.Step == v1beta1.CallReattach:
		unpause(cluster, ocmDisableImport)
	case cluster.GetAnnotations()[keys.AnnotationImported] == string(s.UID)+s.Again:
		err = s.continueImport(ctx, cluster)
	default:
		err = s.startImport(ctx, cluster)
	}
	if err != nil || equality.Semantic.DeepEqual(before, cluster) {
		return err
	}
	if err := s.Guard(ctx); err != nil {
		return err
	}
	_, err = s.dynamic.Resource(managedClusters).Update(ctx, cluster, metav1.UpdateOptions{})
	return failed("update", "ManagedCluster "+cluster.GetName(), err)
}

// forgetImport removes the condition by which the hub's own importer skips a name that it has imported before (OCM 1.3.1).
// It does so once for each new cluster, before startImport.
func (s *session) forgetImport(ctx context.Context, cluster *unstructured.Unstructured) error {
	started := cluster.GetAnnotations()[keys.AnnotationImported] == string(s.UID)+s.Again
	if s.Step != v1beta1.CallRegister || s.Hub.Import != v1beta1.HubImportNone || started || !isTrue(cluster, ocmImported) {
		return nil
	}
	if err := s.Guard(ctx); err != nil {
		return err
	}
	status := nested.Map(cluster.Object, "status")
	conditions, _ := status["conditions"].([]any)
	status["conditions"] = slices.DeleteFunc(conditions, func(c any) bool {
		fields, _ := c.(map[string]any)
		return fields["type"] == ocmImported
	})
	updated, err := s.dynamic.Resource(managedClusters).UpdateStatus(ctx, cluster, metav1.UpdateOptions{})
	if err == nil {
		*cluster = *updated
	}
	return failed("update the status of", "ManagedCluster "+cluster.GetName(), err)
}

// startImport gives the hub a kubeconfig, and changes the ManagedCluster in memory so that the hub
// uses it.
func (s *session) startImport(ctx context.Context, cluster *unstructured.Unstructured) error {
	name := cluster.GetName()
	heartbeat, err := s.heartbeat(ctx, name)
	if err != nil {
		return err
	}
	s.label(cluster)
	annotate(cluster, keys.AnnotationImported, string(s.UID)+s.Again)
	annotate(cluster, keys.AnnotationHeartbeatBeforeImport, heartbeat)
	allowed := unpause(cluster, ocmDisableImport)
	if s.Hub.Import == v1beta1.HubImportNone {
		return nil
	}
	if !allowed {
		return refused("ManagedCluster %s has the annotation %s, which Refloat did not set; remove it to import the cluster",
			name, ocmDisableImport)
	}
	c, err := s.credentials(ctx, importToken)
	if err != nil {
		return err
	}
	if err := s.writeImportSecret(ctx, name, c); err != nil {
		return err
	}
	annotate(cluster, ocmImmediateImport, "") // otherwise ACM does not import a name that it imported before
	address := map[string]any{"url": c.server, "caBundle": base64.StdEncoding.EncodeToString(c.ca)}
	return unstructured.SetNestedSlice(cluster.Object, []any{address}, "spec", "managedClusterClientConfigs")
}

// continueImport requests the import again until the new agent reports. ACM can take the last
// status of the old agent for success. It then marks the request as completed, and stops retrying an
// import that failed. A request is harmless after the import, because ACM has deleted the Secret.
func (s *session) continueImport(ctx context.Context, cluster *unstructured.Unstructured) error {
	if !unpause(cluster, ocmDisableImport) || s.Hub.Import == v1beta1.HubImportNone {
		return nil
	}
	heartbeat, err := s.heartbeat(ctx, cluster.GetName())
	if err == nil && heartbeat == cluster.GetAnnotations()[keys.AnnotationHeartbeatBeforeImport] {
		annotate(cluster, ocmImmediateImport, "")
	}
	return err
}

// writeImportSecret fails until the hub has created the namespace of the cluster.
func (s *session) writeImportSecret(ctx context.Context, namespace string, c credentials) error {
	kubeconfig, err := c.kubeconfig(s.Cluster)
	if err != nil {
		return err
	}
	if err := s.Guard(ctx); err != nil {
		return err
	}
	secret := &corev1.Secret{Name: ocmImportSecret, Data: map[string][]byte{"kubeconfig": kubeconfig}}
	_, err = s.kube.CoreV1().Secrets(namespace).Create(ctx, secret, metav1.CreateOptions{})
	if apierrors.IsNotFound(err) {
		return fmt.Errorf("the hub has not created namespace %s for the ManagedCluster yet", namespace)
	}
	if apierrors.IsAlreadyExists(err) {
		_, err = s.kube.CoreV1().Secrets(namespace).Update(ctx, secret, metav1.UpdateOptions{})
	}
	return failed("write", "Secret "+namespace+"/"+ocmImportSecret, err)
}

// heartbeat returns when an agent last renewed the Lease of the cluster; empty without one.
func (s *session) heartbeat(ctx context.Context, namespace string) (string, error) {
	lease, err := s.dynamic.Resource(leases).Namespace(namespace).Get(ctx, ocmLease, metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		return "", nil
	}
	if err != nil {
		return "", failed("read", "Lease "+namespace+"/"+ocmLease, err)
	}
	return nested.String(lease.Object, "spec", "renewTime"), nil
}

// joined returns an error until the new cluster is available. The conditions alone do not prove
// that: they stay true for minutes after the old cluster is gone.
func (s *session) joined(ctx context.Context, cluster *unstructured.Unstructured) (recovery.Answer, error) {
	name := cluster.GetName()
	for _, condition := range []string{"HubAcceptedManagedCluster", "ManagedClusterJoined", "ManagedClusterConditionAvailable"} {
		if !isTrue(cluster, condition) {
			return recovery.Answer{}, fmt.Errorf("condition %s of ManagedCluster %s is not True", condition, name)
		}
	}
	heartbeat, err := s.heartbeat(ctx, name)
	if err != nil {
		return recovery.Answer{}, err
	}
	if heartbeat == "" || heartbeat == cluster.GetAnnotations()[keys.AnnotationHeartbeatBeforeImport] {
		return recovery.Answer{}, fmt.Errorf("the agent of the new cluster has not renewed Lease %s/%s", name, ocmLease)
	}
	return s.compliance(ctx, name), nil
}

func isTrue(cluster *unstructured.Unstructured, condition string) bool {
	return nested.ConditionIn(nested.Map(cluster.Object, "status"), condition).Status == "True"
}

// compliance returns the result for a cluster that has joined, with the state of its policies.
func (s *session) compliance(ctx context.Context, name string) recovery.Answer {
	r := recovery.Answer{Message: "ManagedCluster " + name + " is joined and available"}
	var violated []string
	total, compliant := 0, 0
	err := s.each(ctx, policies, name, func(policy *unstructured.Unstructured) {
		total++
		switch nested.String(policy.Object, "status", "compliant") {
		case "Compliant":
			compliant++
		case "NonCompliant":
			violated = append(violated, policy.GetName())
		}
	})
	if err != nil {
		r.Warning = "policy compliance is unknown: " + err.Error()
		return r
	}
	if total > 0 {
		pending := total - compliant - len(violated)
		r.Message += fmt.Sprintf(", policies: %d compliant, %d not compliant, %d pending", compliant, len(violated), pending)
	}
	if len(violated) > 0 {
		r.Warning = "not compliant: " + recovery.Some(violated)
	}
	return r
}

// ocmRights returns the rights that Register needs, besides reading the registration.
func (s *session) ocmRights() []right {
	name := managedClusterName(s.Hub, s.Cluster)
	rights := []right{
		rightTo("update", managedClusters, "", name),
		rightTo("get", leases, name, ocmLease),
		rightTo("list", policies, name, ""),
	}
	if s.found == nil {
		accept := right{
			Verb:        "update",
			Group:       "register.open-cluster-management.io",
			Resource:    managedClusters.Resource,
			Subresource: "accept",
			Name:        name,
		}
		rights = append(rights, rightTo("create", managedClusters, "", ""), accept)
	}
	rights = append(rights, joinRights(s.found, s.Hub.Labels[ocmClusterSet])...)
	if s.Hub.Import != v1beta1.HubImportNone {
		rights = append(rights, rightTo("create", secretsResource, name, ""), rightTo("update", secretsResource, name, ocmImportSecret))
	} else if found, ok := s.found.(*unstructured.Unstructured); ok && isTrue(found, ocmImported) {
		status := rightTo("update", managedClusters, "", name)
		status.Subresource = "status"
		rights = append(rights, status)
	}
	return rights
}

// joinRights returns the rights that the webhook of OCM demands to move a cluster to a set: one for
// the old set, and one for the new set. The cluster is nil if it does not exist yet.
func joinRights(cluster metav1.Object, to string) (rights []right) {
	from := ""
	if cluster != nil {
		from = cluster.GetLabels()[ocmClusterSet]
	}
	if to == "" || to == from {
		return nil
	}
	for _, set := range []string{from, to} {
		if set != "" {
			rights = append(rights, right{
				Verb:        "create",
				Group:       managedClusters.Group,
				Resource:    "managedclustersets",
				Subresource: "join",
				Name:        set,
			})
		}
	}
	return rights
}
