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
