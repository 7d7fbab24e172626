---
apiVersion: v1
kind: Namespace
metadata:
  name: widgets
  labels: {toolkit.fluxcd.io/tenant: platform}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: widgets.example.com
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Widget, listKind: WidgetList, plural: widgets, singular: widget}
  versions:
    - name: v1
      served: true
      storage: true
      schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
      subresources: {status: {}}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: widget-controller, namespace: widgets}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: widget-controller
  namespace: widgets
  labels: {app.kubernetes.io/name: widget-controller}
spec:
  replicas: 1
  selector: {matchLabels: {app.kubernetes.io/name: widget-controller}}
  template:
    metadata:
      labels: {app.kubernetes.io/name: widget-controller}
    spec:
      serviceAccountName: widget-controller
      containers:
        - name: widget-controller
          image: ghcr.io/example/widget-controller:0.9.0
          args: []
