apiVersion: v1
kind: Namespace
metadata: {name: shop}
---

apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: reader, namespace: shop}
rules: []
