apiVersion: v1
kind: ServiceAccount
metadata: {name: sealed-secrets-controller, namespace: operators}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: sealed-secrets-controller, namespace: operators}
spec:
  selector: {matchLabels: {app: sealed-secrets-controller}}
  template:
    metadata: {labels: {app: sealed-secrets-controller}}
    spec:
      serviceAccountName: sealed-secrets-controller
      containers:
        - name: sealed-secrets-controller
          image: docker.io/bitnami/sealed-secrets-controller:0.39.0
          env: [{name: POD_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}]
---
# The test seals the value with a new key, which is a bootstrap Secret of the plan.
apiVersion: bitnami.com/v1alpha1
kind: SealedSecret
metadata: {name: sealed, namespace: sites}
spec:
  encryptedData: {password: SEALED}
