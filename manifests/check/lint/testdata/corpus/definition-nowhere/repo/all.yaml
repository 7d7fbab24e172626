apiVersion: v1
kind: Namespace
metadata: {name: shop}
---

apiVersion: example.org/v1
kind: Widget
metadata: {name: a, namespace: shop}
