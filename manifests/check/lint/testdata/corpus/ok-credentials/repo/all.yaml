apiVersion: v1
kind: Namespace
metadata: {name: shop}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: issuers.cert-manager.io}
spec:
  group: cert-manager.io
  scope: Namespaced
  names: {kind: Issuer, plural: issuers, singular: issuer, listKind: IssuerList}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: secretstores.external-secrets.io}
spec:
  group: external-secrets.io
  scope: Namespaced
  names: {kind: SecretStore, plural: secretstores, singular: secretstore, listKind: SecretStoreList}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: clusters.postgresql.cnpg.io}
spec:
  group: postgresql.cnpg.io
  scope: Namespaced
  names: {kind: Cluster, plural: clusters, singular: cluster, listKind: ClusterList}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: operators, namespace: shop}
spec:
  selector: {matchLabels: {app: operators}}
  template:
    metadata: {labels: {app: operators}}
    spec:
      containers:
        - {name: a, image: "quay.io/jetstack/cert-manager-controller:v1.18.2"}
        - {name: b, image: "ghcr.io/external-secrets/external-secrets:v0.18.0"}
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata: {name: signed, namespace: shop}
spec: {ca: {secretName: signing-key}}
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata: {name: acme, namespace: shop}
spec: {acme: {privateKeySecretRef: {name: account}, solvers: [{dns01: {route53: {region: eu-west-1, secretAccessKeySecretRef: {name: route53, key: secret}}}}]}}
---
apiVersion: external-secrets.io/v1
kind: SecretStore
metadata: {name: vault, namespace: shop}
spec: {provider: {vault: {server: "https://vault.example.com", caProvider: {type: ConfigMap, name: authority, key: ca.crt}, auth: {tokenSecretRef: {name: vault-token, key: token}}}}}
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: pg, namespace: shop}
spec: {instances: 1, bootstrap: {initdb: {secret: {name: owner}}}, monitoring: {customQueriesConfigMap: [{name: queries, key: q}]}}
---
apiVersion: v1
kind: Secret
metadata: {name: signing-key, namespace: shop}
stringData: {signing-key: canary-7f}
---
apiVersion: v1
kind: Secret
metadata: {name: route53, namespace: shop}
stringData: {secret: canary-7f}
---
apiVersion: v1
kind: Secret
metadata: {name: vault-token, namespace: shop}
stringData: {token: canary-7f}
---
apiVersion: v1
kind: Secret
metadata: {name: owner, namespace: shop}
stringData: {owner: canary-7f}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: authority, namespace: shop}
data: {ca.crt: x}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: queries, namespace: shop}
data: {q: x}
