apiVersion: v1
kind: ServiceAccount
metadata: {name: external-secrets, namespace: operators}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: external-secrets, namespace: operators}
spec:
  selector: {matchLabels: {app: external-secrets}}
  template:
    metadata: {labels: {app: external-secrets}}
    spec:
      serviceAccountName: external-secrets
      containers:
        - name: external-secrets
          image: ghcr.io/external-secrets/external-secrets:v0.16.2
          args: [--metrics-addr=0]
---
apiVersion: external-secrets.io/v1
kind: ClusterSecretStore
metadata: {name: vault}
spec: {provider: {fake: {data: [{key: db, value: example}]}}}
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata: {name: owned, namespace: sites}
spec:
  secretStoreRef: {kind: ClusterSecretStore, name: vault}
  data: [{secretKey: password, remoteRef: {key: db}}]
---
# Its Secret has no owner reference.
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata: {name: orphan, namespace: sites}
spec:
  secretStoreRef: {kind: ClusterSecretStore, name: vault}
  target: {creationPolicy: Orphan}
  data: [{secretKey: password, remoteRef: {key: db}}]
---
# It adds a key to a Secret of the repository.
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata: {name: merged, namespace: sites}
spec:
  secretStoreRef: {kind: ClusterSecretStore, name: vault}
  target: {creationPolicy: Merge}
  data: [{secretKey: password, remoteRef: {key: db}}]
---
apiVersion: v1
kind: Secret
metadata: {name: merged, namespace: sites}
stringData: {user: blog}
---
# Here the ExternalSecret is not in the repository either.
apiVersion: external-secrets.io/v1
kind: ClusterExternalSecret
metadata: {name: everywhere}
spec:
  namespaceSelectors: [{matchLabels: {trust: "true"}}]
  externalSecretSpec:
    secretStoreRef: {kind: ClusterSecretStore, name: vault}
    target: {creationPolicy: Orphan}
    data: [{secretKey: password, remoteRef: {key: db}}]
