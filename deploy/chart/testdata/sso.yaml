# Two running clusters with a night, a viewer and a developer. The repository does not exist.
apiVersion: v1
kind: List
items:
  - {apiVersion: v1, kind: Namespace, metadata: {name: fleet}}
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {name: viewers, namespace: fleet}
    roleRef: {kind: ClusterRole, name: refloat-viewer}
    subjects: [{kind: User, name: vera@example.com}]
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {name: developers, namespace: fleet}
    roleRef: {kind: ClusterRole, name: refloat-developer}
    subjects: [{kind: User, name: dana@example.com}]
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata: {name: wake, namespace: fleet}
    rules: [{apiGroups: [refloat.dev], resources: [recoveryplans], resourceNames: [dev, qa], verbs: [wake]}]
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {name: wake, namespace: fleet}
    roleRef: {kind: Role, name: wake}
    subjects: [{kind: User, name: dana@example.com}]
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    metadata: {name: dev, namespace: fleet}
    spec: {paused: false}
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    metadata: {name: qa, namespace: fleet}
    spec: {paused: false}
  - apiVersion: refloat.dev/v1beta1
    kind: RecoveryPlan
    metadata: {name: dev, namespace: fleet, labels: {tier: dev}}
    spec:
      source: {url: "https://127.0.0.1:1/fleet.git", ref: {branch: main}}
      cluster: {name: dev, path: clusters/dev}
      state: [{path: apps}]
      hourlyPrice: 1.20 EUR
  - apiVersion: refloat.dev/v1beta1
    kind: RecoveryPlan
    metadata: {name: qa, namespace: fleet, labels: {tier: dev}}
    spec:
      source: {url: "https://127.0.0.1:1/fleet.git", ref: {branch: main}}
      cluster: {name: qa, path: clusters/qa}
      state: [{path: apps}]
  - apiVersion: refloat.dev/v1beta1
    kind: RecoverySchedule
    metadata: {name: nights, namespace: fleet}
    spec:
      planSelector: {matchLabels: {tier: dev}}
      timeZone: UTC
      teardown: {cron: 0 EVENING * * *}
      rebuild: {readyBy: 0 MORNING * * *}
