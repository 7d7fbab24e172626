apiVersion: v1
kind: Namespace
metadata: {name: lab}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: notebooks.kubeflow.org}
spec:
  group: kubeflow.org
  scope: Namespaced
  names: {kind: Notebook, plural: notebooks, singular: notebook, listKind: NotebookList}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
---
apiVersion: kubeflow.org/v1
kind: Notebook
metadata: {name: ada, namespace: lab}
spec:
  template:
    spec:
      serviceAccountName: default-editor
      containers: [{name: ada, image: example.org/notebook:1}]
