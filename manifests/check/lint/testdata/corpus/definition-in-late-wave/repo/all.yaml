apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.example.org, annotations: {argocd.argoproj.io/sync-wave: "3"}}
spec:
  group: example.org
  scope: Namespaced
  names: {kind: Widget, plural: widgets, singular: widget, listKind: WidgetList}
  versions:
    - name: v1
      served: true
      storage: true
      schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
---

apiVersion: example.org/v1
kind: Widget
metadata: {name: w, namespace: default}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: a, namespace: default, annotations: {argocd.argoproj.io/sync-wave: first}}
