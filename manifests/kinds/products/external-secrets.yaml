name: external-secrets
source: github.com/external-secrets/external-secrets, commit cc5bfbc2 (August 2026); only images and kinds were checked
# These parts are code:
# - manifests/drill/credentials.go looks at the keys of the Secret to come.
domains: [external-secrets.io]
controllers:
  - images: [external-secrets]
    names: [external-secrets]
    drill: Run
    why: it only reads in a drill; add its secret stores to spec.drill.egress of the plan
  - name: external-secrets
    images: ["*external-secrets*", "*external-secrets*/*"]
    handles: ["*.external-secrets.io"]
    required: true
kinds:
  - match: ["*.external-secrets.io"]
    except: [ExternalSecret.external-secrets.io]
    readsSecrets: true
  - match: [ExternalSecret.external-secrets.io]
    creates:
      - {kind: Secret, names: ["{spec.target.name}", "{metadata.name}"]}
  - match: [ClusterExternalSecret.external-secrets.io]
    creates:
      - {kind: Secret, names: ["{spec.externalSecretSpec.target.name}", "{spec.externalSecretName}", "{metadata.name}"], namespaces: ["*"]}
  # That leaves PushSecret and ClusterPushSecret.
  - match: ["*.external-secrets.io"]
    except: ["*ExternalSecret.external-secrets.io", "*SecretStore.external-secrets.io"]
    drill:
      omit: true
      rule: PushSecret
      why: it would write to an external store
  - match: [ExternalSecret.external-secrets.io, SecretStore.external-secrets.io, PushSecret.external-secrets.io]
    noPods: true
  - match: [ExternalSecret.external-secrets.io]
    secretLabels: spec.target.template.metadata.labels
    needs:
      - kind: SecretStore.external-secrets.io
        each: &stores [spec.secretStoreRef, spec.data.sourceRef.storeRef, spec.dataFrom.sourceRef.storeRef]
        when: item.?kind.orValue('') in ['', 'SecretStore'] && 'namespace' in metadata
        names: ["{name}"]
        how: it reads from
      - kind: ClusterSecretStore.external-secrets.io
        each: *stores
        when: item.?kind.orValue('') == 'ClusterSecretStore'
        names: ["{name}"]
        namespaces: ["*"]
        how: it reads from
  # A selector decides in which namespaces it would need a SecretStore.
  - match: [ClusterExternalSecret.external-secrets.io]
    needs:
      - kind: ClusterSecretStore.external-secrets.io
        each:
          - spec.externalSecretSpec.secretStoreRef
          - spec.externalSecretSpec.data.sourceRef.storeRef
          - spec.externalSecretSpec.dataFrom.sourceRef.storeRef
        when: item.?kind.orValue('') == 'ClusterSecretStore'
        names: ["{name}"]
        namespaces: ["*"]
        how: it reads from
---
image: ghcr.io/external-secrets/external-secrets
want:
  drill: runs unchanged
---
object: {apiVersion: external-secrets.io/v1, kind: ExternalSecret}
want:
  createsSecret: example
---
object:
  apiVersion: external-secrets.io/v1
  kind: ExternalSecret
  spec: {target: {name: db}}
want:
  createsSecret: db
---
object: {apiVersion: external-secrets.io/v1alpha1, kind: PushSecret}
want:
  drill: is omitted
---
object: {apiVersion: external-secrets.io/v1, kind: ClusterSecretStore}
want:
  drill: is unchanged
---
object:
  apiVersion: external-secrets.io/v1
  kind: ExternalSecret
  spec:
    secretStoreRef: {name: team}
    dataFrom: [{sourceRef: {storeRef: {kind: ClusterSecretStore, name: vault}}}]
want:
  needs: SecretStore.external-secrets.io shop/team, ClusterSecretStore.external-secrets.io vault
---
object:
  apiVersion: external-secrets.io/v1
  kind: ClusterExternalSecret
  spec: {externalSecretSpec: {secretStoreRef: {kind: ClusterSecretStore, name: vault}}}
want:
  needs: ClusterSecretStore.external-secrets.io vault
