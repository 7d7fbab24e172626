---
apiVersion: v1
kind: Namespace
metadata:
  name: istio-system
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: istiod, namespace: istio-system}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: istio-ingressgateway, namespace: istio-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: istiod-clusterrole-istio-system}
rules:
  - {apiGroups: [admissionregistration.k8s.io], resources: [validatingwebhookconfigurations, mutatingwebhookconfigurations], verbs: [get, list, watch, update, patch]}
  - {apiGroups: [networking.istio.io, security.istio.io, telemetry.istio.io], resources: ["*"], verbs: [get, list, watch, update]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: istiod-clusterrole-istio-system}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: istiod-clusterrole-istio-system}
subjects: [{kind: ServiceAccount, name: istiod, namespace: istio-system}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: istio, namespace: istio-system}
data:
  mesh: |-
    defaultConfig: {discoveryAddress: "istiod.istio-system.svc:15012"}
    rootNamespace: istio-system
---
apiVersion: v1
kind: ConfigMap
metadata: {name: istio-sidecar-injector, namespace: istio-system}
data:
  config: |-
    policy: enabled
    defaultTemplates: [sidecar]
    templates:
      sidecar: |
        metadata: {labels: {service.istio.io/canonical-name: '{{ index .ObjectMeta.Labels "app" }}'}}
  values: '{"global":{"proxy":{"image":"proxyv2"}}}'
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: istiod
  namespace: istio-system
  labels: {app.kubernetes.io/name: istiod}
spec:
  replicas: 1
  selector: {matchLabels: {app.kubernetes.io/name: istiod}}
  template:
    metadata:
      labels: {app.kubernetes.io/name: istiod}
      annotations: {sidecar.istio.io/inject: "false"}
    spec:
      serviceAccountName: istiod
      containers:
        - name: istiod
          image: docker.io/istio/pilot:1.27.1
          args: [discovery, --monitoringAddr=:15014, --domain, cluster.local]
          ports: [{name: webhook, containerPort: 15017}, {name: grpc-xds, containerPort: 15010}]
          volumeMounts: [{name: cacerts, mountPath: /etc/cacerts, readOnly: true}, {name: root, mountPath: /var/run/secrets/istiod/ca, readOnly: true}]
      volumes:
        - {name: cacerts, secret: {secretName: cacerts, optional: true}}
        - {name: root, configMap: {name: istio-ca-root-cert, optional: true}}
---
apiVersion: v1
kind: Service
metadata: {name: istiod, namespace: istio-system}
spec:
  selector: {app.kubernetes.io/name: istiod}
  ports: [{name: grpc-xds, port: 15010}, {name: https-webhook, port: 443, targetPort: 15017}]
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: istiod, namespace: istio-system}
spec:
  minReplicas: 1
  maxReplicas: 5
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: istiod}
  metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 80}}}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: istiod, namespace: istio-system}
spec: {minAvailable: 1, selector: {matchLabels: {app.kubernetes.io/name: istiod}}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: {name: istio-sidecar-injector}
webhooks:
  - name: namespace.sidecar-injector.istio.io
    admissionReviewVersions: [v1]
    failurePolicy: Fail
    sideEffects: None
    reinvocationPolicy: Never
    clientConfig: {service: {name: istiod, namespace: istio-system, path: /inject, port: 443}}
    rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
    namespaceSelector: {matchExpressions: [{key: istio-injection, operator: In, values: [enabled]}]}
    objectSelector: {matchExpressions: [{key: sidecar.istio.io/inject, operator: NotIn, values: ["false"]}]}
  - name: object.sidecar-injector.istio.io
    admissionReviewVersions: [v1]
    failurePolicy: Fail
    sideEffects: None
    clientConfig: {service: {name: istiod, namespace: istio-system, path: /inject, port: 443}}
    rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
    namespaceSelector: {matchExpressions: [{key: istio-injection, operator: DoesNotExist}]}
    objectSelector: {matchExpressions: [{key: sidecar.istio.io/inject, operator: In, values: ["true"]}]}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: istio-validator-istio-system}
webhooks:
  - name: rev.validation.istio.io
    admissionReviewVersions: [v1]
    failurePolicy: Ignore
    sideEffects: None
    clientConfig: {service: {name: istiod, namespace: istio-system, path: /validate}}
    rules: [{apiGroups: [security.istio.io, networking.istio.io, telemetry.istio.io], apiVersions: ["*"], operations: [CREATE, UPDATE], resources: ["*"]}]
