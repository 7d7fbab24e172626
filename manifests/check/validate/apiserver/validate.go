// Package apiserver validates new objects with the code of the API server. It runs in refloat-helper.
package apiserver

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"
	_ "time/tzdata" // for the time zones of CronJobs, because the image has no files

	"github.com/go-logr/logr"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	"k8s.io/apimachinery/pkg/util/version"
	"k8s.io/apiserver/pkg/endpoints/request"
	"k8s.io/apiserver/pkg/registry/rest"
	"k8s.io/apiserver/pkg/util/feature"
	"k8s.io/klog/v2"
	apiregistration "k8s.io/kube-aggregator/pkg/apis/apiregistration/install"
	"k8s.io/kube-aggregator/pkg/registry/apiservice"
	"k8s.io/kubernetes/pkg/api/legacyscheme"
	coreservice "k8s.io/kubernetes/pkg/api/service"
	"k8s.io/kubernetes/pkg/apis/core"
	"k8s.io/kubernetes/pkg/capabilities"

	// These packages register the API groups in legacyscheme.
	_ "k8s.io/kubernetes/pkg/apis/admissionregistration/install"
	_ "k8s.io/kubernetes/pkg/apis/apps/install"
	_ "k8s.io/kubernetes/pkg/apis/autoscaling/install"
	_ "k8s.io/kubernetes/pkg/apis/batch/install"
	_ "k8s.io/kubernetes/pkg/apis/coordination/install"
	_ "k8s.io/kubernetes/pkg/apis/core/install"
	_ "k8s.io/kubernetes/pkg/apis/discovery/install"
	_ "k8s.io/kubernetes/pkg/apis/flowcontrol/install"
	_ "k8s.io/kubernetes/pkg/apis/networking/install"
	_ "k8s.io/kubernetes/pkg/apis/node/install"
	_ "k8s.io/kubernetes/pkg/apis/policy/install"
	_ "k8s.io/kubernetes/pkg/apis/rbac/install"
	_ "k8s.io/kubernetes/pkg/apis/scheduling/install"
	_ "k8s.io/kubernetes/pkg/apis/storage/install"
	"k8s.io/kubernetes/pkg/registry/admissionregistration/mutatingwebhookconfiguration"
	"k8s.io/kubernetes/pkg/registry/admissionregistration/resolver"
	"k8s.io/kubernetes/pkg/registry/admissionregistration/validatingadmissionpolicy"
	"k8s.io/kubernetes/pkg/registry/admissionregistration/validatingadmissionpolicybinding"
	"k8s.io/kubernetes/pkg/registry/admissionregistration/validatingwebhookconfiguration"
	"k8s.io/kubernetes/pkg/registry/apps/controllerrevision"
	"k8s.io/kubernetes/pkg/registry/apps/daemonset"
	"k8s.io/kubernetes/pkg/registry/apps/deployment"
	"k8s.io/kubernetes/pkg/registry/apps/replicaset"
	"k8s.io/kubernetes/pkg/registry/apps/statefulset"
	"k8s.io/kubernetes/pkg/registry/autoscaling/horizontalpodautoscaler"
	"k8s.io/kubernetes/pkg/registry/batch/cronjob"
	"k8s.io/kubernetes/pkg/registry/batch/job"
	"k8s.io/kubernetes/pkg/registry/coordination/lease"
	"k8s.io/kubernetes/pkg/registry/core/configmap"
	"k8s.io/kubernetes/pkg/registry/core/endpoint"
	"k8s.io/kubernetes/pkg/registry/core/limitrange"
	"k8s.io/kubernetes/pkg/registry/core/namespace"
	"k8s.io/kubernetes/pkg/registry/core/persistentvolume"
	"k8s.io/kubernetes/pkg/registry/core/persistentvolumeclaim"
	"k8s.io/kubernetes/pkg/registry/core/pod"
	"k8s.io/kubernetes/pkg/registry/core/podtemplate"
	"k8s.io/kubernetes/pkg/registry/core/replicationcontroller"
	"k8s.io/kubernetes/pkg/registry/core/resourcequota"
	"k8s.io/kubernetes/pkg/registry/core/secret"
	"k8s.io/kubernetes/pkg/registry/core/service"
	"k8s.io/kubernetes/pkg/registry/core/serviceaccount"
	"k8s.io/kubernetes/pkg/registry/discovery/endpointslice"
	"k8s.io/kubernetes/pkg/registry/flowcontrol/flowschema"
	"k8s.io/kubernetes/pkg/registry/flowcontrol/prioritylevelconfiguration"
	"k8s.io/kubernetes/pkg/registry/networking/ingress"
	"k8s.io/kubernetes/pkg/registry/networking/ingressclass"
	"k8s.io/kubernetes/pkg/registry/networking/networkpolicy"
	"k8s.io/kubernetes/pkg/registry/networking/servicecidr"
	"k8s.io/kubernetes/pkg/registry/node/runtimeclass"
	"k8s.io/kubernetes/pkg/registry/policy/poddisruptionbudget"
	"k8s.io/kubernetes/pkg/registry/rbac/clusterrole"
	"k8s.io/kubernetes/pkg/registry/rbac/clusterrolebinding"
	"k8s.io/kubernetes/pkg/registry/rbac/role"
	"k8s.io/kubernetes/pkg/registry/rbac/rolebinding"
	"k8s.io/kubernetes/pkg/registry/scheduling/priorityclass"
	"k8s.io/kubernetes/pkg/registry/storage/csidriver"
	"k8s.io/kubernetes/pkg/registry/storage/storageclass"
	"k8s.io/kubernetes/pkg/registry/storage/volumeattributesclass"

	"github.com/refloat-dev/refloat/manifests/check/validate"
)

// strategies contains the code with which the API server of builtin.Release prepares and
// validates new objects.
var strategies = func() map[schema.GroupKind]rest.RESTCreateStrategy {
	all := map[schema.GroupKind]rest.RESTCreateStrategy{}
	for group, kinds := range map[string]map[string]rest.RESTCreateStrategy{
		"": {
			"ConfigMap": configmap.Strategy, "Endpoints": endpoint.Strategy, "LimitRange": limitrange.Strategy, "Namespace": namespace.Strategy,
			"PersistentVolume": persistentvolume.Strategy, "PersistentVolumeClaim": persistentvolumeclaim.Strategy, "Pod": pod.Strategy,
			"PodTemplate": podtemplate.Strategy, "ReplicationController": replicationcontroller.Strategy, "ResourceQuota": resourcequota.Strategy,
			"Secret": secret.Strategy, "Service": service.Strategy, "ServiceAccount": serviceaccount.Strategy,
		},
		"admissionregistration.k8s.io": {
			"MutatingWebhookConfiguration":   mutatingwebhookconfiguration.Strategy,
			"ValidatingWebhookConfiguration": validatingwebhookconfiguration.Strategy,
			// The resolver is not used without an authorizer.
			"ValidatingAdmissionPolicy":        validatingadmissionpolicy.NewStrategy(nil, unresolved),
			"ValidatingAdmissionPolicyBinding": validatingadmissionpolicybinding.NewStrategy(nil, nil, unresolved),
		},
		"apiregistration.k8s.io": {"APIService": apiservice.NewStrategy(legacyscheme.Scheme)},
		"apps": {
			"ControllerRevision": controllerrevision.Strategy, "DaemonSet": daemonset.Strategy, "Deployment": deployment.Strategy,
			"ReplicaSet": replicaset.Strategy, "StatefulSet": statefulset.Strategy,
		},
		"autoscaling":         {"HorizontalPodAutoscaler": horizontalpodautoscaler.Strategy},
		"batch":               {"CronJob": cronjob.Strategy, "Job": job.Strategy},
		"coordination.k8s.io": {"Lease": lease.Strategy},
		"discovery.k8s.io":    {"EndpointSlice": endpointslice.Strategy},
		"flowcontrol.apiserver.k8s.io": {
			"FlowSchema": flowschema.Strategy, "PriorityLevelConfiguration": prioritylevelconfiguration.Strategy,
		},
		"networking.k8s.io": {
			"Ingress":       ingress.Strategy,
			"IngressClass":  ingressclass.Strategy,
			"NetworkPolicy": networkpolicy.Strategy,
			"ServiceCIDR":   servicecidr.Strategy,
		},
		"node.k8s.io": {"RuntimeClass": runtimeclass.Strategy},
		"policy":      {"PodDisruptionBudget": poddisruptionbudget.Strategy},
		"rbac.authorization.k8s.io": {
			"ClusterRole":        clusterrole.Strategy,
			"ClusterRoleBinding": clusterrolebinding.Strategy,
			"Role":               role.Strategy,
			"RoleBinding":        rolebinding.Strategy,
		},
		"scheduling.k8s.io": {"PriorityClass": priorityclass.Strategy},
		"storage.k8s.io": {
			"CSIDriver": csidriver.Strategy, "StorageClass": storageclass.Strategy, "VolumeAttributesClass": volumeattributesclass.Strategy,
		},
	} {
		for kind, strategy := range kinds {
			all[schema.GroupKind{Group: group, Kind: kind}] = strategy
		}
	}
	return all
}()

var unresolved = resolver.ResourceResolverFunc(func(schema.GroupVersionKind) (schema.GroupVersionResource, error) {
	return schema.GroupVersionResource{}, nil
})

var decoder = func() runtime.Decoder {
	apiregistration.Install(legacyscheme.Scheme)
	codecs := serializer.NewCodecFactory(legacyscheme.Scheme, serializer.EnableStrict)
	info, _ := runtime.SerializerInfoForMediaType(codecs.SupportedMediaTypes(), runtime.ContentTypeJSON)
	return codecs.DecoderToVersion(info.StrictSerializer, runtime.InternalGroupVersioner)
}()

// gates keeps the feature gates, which are global, from changing during a validation.
var gates sync.Mutex

// emulate sets the feature gates of a release, until the result is called.
func emulate(release string) (done func()) {
	gates.Lock()
	wanted, err := version.Parse(release)
	if err == nil && !wanted.EqualTo(feature.DefaultMutableFeatureGate.EmulationVersion()) {
		_ = feature.DefaultMutableFeatureGate.SetEmulationVersion(wanted) // it fails only for gates that were set by hand
	}
	return gates.Unlock
}

// errUnknown is no refusal. Another release may have the field or version, and other checks know which one does.
var errUnknown = errors.New("the code does not know a field or the version")

// Create runs the steps of the API server for a new object, up to storing it.
func Create(ctx context.Context, r validate.Request) (validate.Answer, error) {
	strategy := strategies[schema.GroupKind{Group: r.Of.Group, Kind: r.Of.Kind}]
	if strategy == nil {
		return validate.Answer{}, nil
	}
	capabilities.Setup(true, 0) // --allow-privileged, which is off by default but which every distribution sets
	defer emulate(r.Release)()
	err := create(ctx, r, strategy)
	if errors.Is(err, errUnknown) {
		return validate.Answer{}, nil
	}
	var status apierrors.APIStatus
	if errors.As(err, &status) {
		s := status.Status()
		return validate.Answer{Supported: true, Status: &s}, nil
	}
	return validate.Answer{Supported: true}, err
}

func create(ctx context.Context, r validate.Request, strategy rest.RESTCreateStrategy) error {
	object, _, err := decoder.Decode(r.Body, nil, nil)
	if runtime.IsStrictDecodingError(err) || runtime.IsNotRegisteredError(err) {
		return errUnknown
	}
	if err != nil {
		return apierrors.NewBadRequest(err.Error())
	}
	metadata, err := meta.Accessor(object)
	if err != nil {
		return fmt.Errorf("read the metadata: %w", err)
	}
	if r.Of.Namespaced && metadata.GetNamespace() == "" {
		metadata.SetNamespace(metav1.NamespaceDefault)
	}
	rest.FillObjectMetaSystemFields(metadata)
	if metadata.GetName() == "" && metadata.GetGenerateName() != "" {
		metadata.SetName(strategy.GenerateName(metadata.GetGenerateName()))
	}
	if s, ok := object.(*core.Service); ok {
		allocate(s)
	}
	ctx = klog.NewContext(ctx, logr.Discard()) // the validation code can log values
	ctx = request.WithNamespace(ctx, metadata.GetNamespace())
	ctx = request.WithRequestInfo(ctx, &request.RequestInfo{
		IsResourceRequest: true,
		Verb:              "create",
		APIGroup:          r.Of.Group,
		APIVersion:        r.Of.Version,
		Resource:          r.Of.Resource,
		Namespace:         metadata.GetNamespace(),
	})
	return rest.BeforeCreate(strategy, ctx, object)
}

// allocate sets the fields that the API server assigns to a Service before it validates it.
func allocate(s *core.Service) {
	if s.Spec.ClusterIP != "" && len(s.Spec.ClusterIPs) == 0 {
		s.Spec.ClusterIPs = []string{s.Spec.ClusterIP}
	}
	if coreservice.NeedsHealthCheck(s) {
		s.Spec.HealthCheckNodePort = cmp.Or(s.Spec.HealthCheckNodePort, 30000)
	}
}
