apiVersion: v1
kind: ServiceAccount
metadata: {name: kyverno, namespace: operators}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: kyverno, namespace: operators}
spec:
  selector: {matchLabels: {app: kyverno}}
  template:
    metadata: {labels: {app: kyverno}}
    spec:
      serviceAccountName: kyverno
      containers:
        - name: kyverno
          image: reg.kyverno.io/kyverno/kyverno:v1.19.1
          args: [--disableMetrics, --caSecretName=kyverno-ca, --tlsSecretName=kyverno-tls,
            --backgroundServiceAccountName=system:serviceaccount:operators:kyverno-background]
          env:
            - {name: KYVERNO_NAMESPACE, value: operators}
            - {name: KYVERNO_POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: KYVERNO_SERVICEACCOUNT_NAME, value: kyverno}
            - {name: KYVERNO_DEPLOYMENT, value: kyverno}
            - {name: KYVERNO_ROLE_NAME, value: kyverno}
            - {name: INIT_CONFIG, value: kyverno}
            - {name: METRICS_CONFIG, value: kyverno-metrics}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: kyverno-background, namespace: operators}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: kyverno-background, namespace: operators}
spec:
  selector: {matchLabels: {app: kyverno-background}}
  template:
    metadata: {labels: {app: kyverno-background}}
    spec:
      serviceAccountName: kyverno-background
      containers:
        - name: kyverno-background
          image: reg.kyverno.io/kyverno/background-controller:v1.19.1
          args: [--disableMetrics]
          env:
            - {name: KYVERNO_NAMESPACE, value: operators}
            - {name: KYVERNO_POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: KYVERNO_SERVICEACCOUNT_NAME, value: kyverno-background}
            - {name: KYVERNO_DEPLOYMENT, value: kyverno-background}
            - {name: KYVERNO_ROLE_NAME, value: kyverno}
            - {name: INIT_CONFIG, value: kyverno}
            - {name: METRICS_CONFIG, value: kyverno-metrics}
---
# Kyverno checks its rights without the groups of its accounts.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: kyverno}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
subjects: [{kind: ServiceAccount, name: kyverno, namespace: operators}, {kind: ServiceAccount, name: kyverno-background, namespace: operators}]
---
apiVersion: v1
kind: Service
metadata: {name: kyverno-svc, namespace: operators}
spec: {selector: {app: kyverno}, ports: [{port: 443}]}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: kyverno, namespace: operators}
data: {resourceFilters: "[*/*,kube-system,*][*/*,operators,*]"}
---
# Kyverno registers its webhooks itself, for the kinds that policies name.
apiVersion: kyverno.io/v1
kind: ClusterPolicy
metadata: {name: tenants}
spec:
  rules:
    - name: owner
      match: {any: [{resources: {kinds: [Deployment], namespaces: [tenant]}}]}
      mutate: {patchStrategicMerge: {metadata: {labels: {kyverno: was-here}}}}
    - name: settings
      match: {any: [{resources: {kinds: [Namespace], names: [tenant]}}]}
      generate: {apiVersion: v1, kind: ConfigMap, name: settings, namespace: tenant, synchronize: true, data: {data: {zone: a}}}
---
apiVersion: policies.kyverno.io/v1
kind: MutatingPolicy
metadata: {name: accounts}
spec:
  matchConstraints:
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: tenant}}
    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [serviceaccounts]}]
  mutations:
    - {patchType: ApplyConfiguration, applyConfiguration: {expression: 'Object{metadata: Object.metadata{labels: {"kyverno": "was-here"}}}'}}
