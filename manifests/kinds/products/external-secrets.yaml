name: external-secrets
source: github.com/external-secrets/external-secrets, commit cc5bfbc2 (August 2026); only images and kinds were checked
# These parts are code:
# - manifests/lint/references.go finds the stores that an object needs.
# - manifests/drill/credentials.go looks at the keys of the Secret to come.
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
    readsSecrets: true
  - match: [ExternalSecret.external-secrets.io]
    creates:
      - {kind: Secret, names: ["{spec.target.name}", "{metadata.name}"]}
  - match: [ClusterExternalSecret.external-secrets.io]
    creates:
      - {kind: Secret, names: ["{spec.externalSecretSpec.target.name}", "{spec.externalSecretName}", "{metadata.name}"], namespace: "*"}
  # That leaves PushSecret and ClusterPushSecret.
  - match: ["*.external-secrets.io"]
    except: ["*ExternalSecret.external-secrets.io", "*SecretStore.external-secrets.io"]
    drill:
      omit: true
      rule: PushSecret
      why: it would write to an external store
  - match: [ExternalSecret.external-secrets.io, SecretStore.external-secrets.io, PushSecret.external-secrets.io]
    noPods: true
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
