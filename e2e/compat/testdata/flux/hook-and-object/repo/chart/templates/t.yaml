apiVersion: v1
kind: ConfigMap
metadata:
  name: a
  namespace: x
  annotations: {helm.sh/hook: pre-install}

---
apiVersion: v1
kind: ConfigMap
metadata:
  name: a
  namespace: x


