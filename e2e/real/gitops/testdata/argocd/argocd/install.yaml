# A small installation of Argo CD. It has the names and images of the stock one, because Refloat knows Argo CD by them.
# Its CRDs have no schemas, which saves processor time.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: applications.argoproj.io}
spec:
  group: argoproj.io
  scope: Namespaced
  names: {kind: Application, plural: applications}
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: applicationsets.argoproj.io}
spec:
  group: argoproj.io
  scope: Namespaced
  names: {kind: ApplicationSet, plural: applicationsets}
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
      subresources: {status: {}}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: appprojects.argoproj.io}
spec:
  group: argoproj.io
  scope: Namespaced
  names: {kind: AppProject, plural: appprojects}
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: argocd}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: argocd}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
subjects: [{kind: ServiceAccount, name: argocd, namespace: argocd}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: argocd-cm, labels: {app.kubernetes.io/part-of: argocd}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: argocd-rbac-cm, labels: {app.kubernetes.io/part-of: argocd}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: argocd-tls-certs-cm, labels: {app.kubernetes.io/part-of: argocd}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: argocd-gpg-keys-cm, labels: {app.kubernetes.io/part-of: argocd}}
---
apiVersion: v1
kind: Secret
metadata: {name: argocd-secret, labels: {app.kubernetes.io/part-of: argocd}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: argocd-redis, labels: {app.kubernetes.io/name: argocd-redis, app.kubernetes.io/part-of: argocd}}
spec:
  selector: {matchLabels: {app.kubernetes.io/name: argocd-redis}}
  template:
    metadata: {labels: {app.kubernetes.io/name: argocd-redis}}
    spec:
      serviceAccountName: argocd
      initContainers:
        - name: secret-init
          image: quay.io/argoproj/argocd:v3.4.3
          command: [argocd, admin, redis-initial-password]
      containers:
        - name: redis
          image: public.ecr.aws/docker/library/redis:8.2.3-alpine
          args: [--save, "", --requirepass, $(REDIS_PASSWORD)]
          env: [{name: REDIS_PASSWORD, valueFrom: {secretKeyRef: {name: argocd-redis, key: auth}}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: argocd-repo-server, labels: {app.kubernetes.io/name: argocd-repo-server, app.kubernetes.io/part-of: argocd}}
spec:
  selector: {matchLabels: {app.kubernetes.io/name: argocd-repo-server}}
  template:
    metadata: {labels: {app.kubernetes.io/name: argocd-repo-server}}
    spec:
      serviceAccountName: argocd
      containers:
        - name: argocd-repo-server
          image: quay.io/argoproj/argocd:v3.4.3
          args: [/usr/local/bin/argocd-repo-server]
          env: [{name: REDIS_PASSWORD, valueFrom: {secretKeyRef: {name: argocd-redis, key: auth}}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: argocd-server, labels: {app.kubernetes.io/name: argocd-server, app.kubernetes.io/part-of: argocd}}
spec:
  selector: {matchLabels: {app.kubernetes.io/name: argocd-server}}
  template:
    metadata: {labels: {app.kubernetes.io/name: argocd-server}}
    spec:
      serviceAccountName: argocd
      containers:
        - name: argocd-server
          image: quay.io/argoproj/argocd:v3.4.3
          args: [/usr/local/bin/argocd-server]
          env: [{name: REDIS_PASSWORD, valueFrom: {secretKeyRef: {name: argocd-redis, key: auth}}}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: argocd-application-controller, labels: {app.kubernetes.io/name: argocd-application-controller, app.kubernetes.io/part-of: argocd}}
spec:
  selector: {matchLabels: {app.kubernetes.io/name: argocd-application-controller}}
  template:
    metadata: {labels: {app.kubernetes.io/name: argocd-application-controller}}
    spec:
      serviceAccountName: argocd
      containers:
        - name: argocd-application-controller
          image: quay.io/argoproj/argocd:v3.4.3
          args: [/usr/local/bin/argocd-application-controller]
          env: [{name: REDIS_PASSWORD, valueFrom: {secretKeyRef: {name: argocd-redis, key: auth}}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: argocd-applicationset-controller, labels: {app.kubernetes.io/name: argocd-applicationset-controller, app.kubernetes.io/part-of: argocd}}
spec:
  selector: {matchLabels: {app.kubernetes.io/name: argocd-applicationset-controller}}
  template:
    metadata: {labels: {app.kubernetes.io/name: argocd-applicationset-controller}}
    spec:
      serviceAccountName: argocd
      containers:
        - name: argocd-applicationset-controller
          image: quay.io/argoproj/argocd:v3.4.3
          args: [/usr/local/bin/argocd-applicationset-controller]
