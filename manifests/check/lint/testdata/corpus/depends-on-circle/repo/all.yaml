apiVersion: v1
kind: ConfigMap
metadata: {name: a, namespace: default, annotations: {config.kubernetes.io/depends-on: /namespaces/default/ConfigMap/b}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: b, namespace: default, annotations: {config.kubernetes.io/depends-on: /namespaces/default/ConfigMap/a}}
---
apiVersion: example.org/v1
kind: Widget
metadata: {name: w, namespace: default}
