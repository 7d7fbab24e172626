apiVersion: v1
kind: ServiceAccount
metadata: {name: kro, namespace: operators}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: kro, namespace: operators}
spec:
  selector: {matchLabels: {app: kro}}
  template:
    metadata: {labels: {app: kro}}
    spec:
      serviceAccountName: kro
      containers:
        - name: kro
          image: registry.k8s.io/kro/kro:v0.9.4
          args: [--metrics-bind-address=0, --health-probe-bind-address=0]
---
# What kro creates for a Site has no owner reference, and kro creates the Service again as soon as it is deleted.
apiVersion: kro.run/v1alpha1
kind: ResourceGraphDefinition
metadata: {name: site}
spec:
  schema:
    apiVersion: v1alpha1
    kind: Site
    spec: {image: string, replicas: integer | default=1}
    status: {available: "${web.status.availableReplicas}"}
  resources:
    - id: data
      template:
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: "${schema.metadata.name}"}
        data: {a: b}
    - id: web
      readyWhen: ["${web.status.availableReplicas > 0}"]
      template:
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: "${schema.metadata.name}"}
        spec:
          replicas: ${schema.spec.replicas}
          selector: {matchLabels: {app: "${schema.metadata.name}"}}
          template:
            metadata: {labels: {app: "${schema.metadata.name}"}}
            spec: {containers: [{name: web, image: "${schema.spec.image}"}]}
    - id: lb
      template:
        apiVersion: v1
        kind: Service
        metadata: {name: "${schema.metadata.name}"}
        spec: {type: LoadBalancer, selector: {app: "${schema.metadata.name}"}, ports: [{port: 80}]}
---
apiVersion: kro.run/v1alpha1
kind: Site
metadata: {name: blog, namespace: sites}
spec: {image: "example.com/blog:1"}
---
# No product file knows this API group. kro creates the claim again, and the input of another operator.
apiVersion: kro.run/v1alpha1
kind: ResourceGraphDefinition
metadata: {name: cache}
spec:
  schema: {apiVersion: v1, group: platform.example.com, kind: Cache, spec: {size: string}}
  resources:
    - id: disk
      template:
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: "${schema.metadata.name}", annotations: {refloat.dev/disposable: it is a cache}}
        spec: {storageClassName: disks, accessModes: [ReadWriteOnce], resources: {requests: {storage: "${schema.spec.size}"}}}
    - id: password
      template:
        apiVersion: external-secrets.io/v1
        kind: ExternalSecret
        metadata: {name: "${schema.metadata.name}"}
        spec:
          secretStoreRef: {kind: ClusterSecretStore, name: vault}
          target: {creationPolicy: Orphan}
          data: [{secretKey: password, remoteRef: {key: db}}]
---
apiVersion: platform.example.com/v1
kind: Cache
metadata: {name: pages, namespace: sites}
spec: {size: 1Gi}
