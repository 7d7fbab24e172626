name: cert-manager
source: github.com/cert-manager
# These parts are code:
# - manifests/lint/references.go and manifests/lint/credentials.go find the issuers, Certificates and Secrets that an object needs.
# - manifests/lint/producers.go knows the Secrets of annotated Ingresses and Gateways.
# - manifests/order/webhooks.go orders the webhooks whose CA is injected.
# - manifests/verify/derived.go recognizes its Secrets in a cluster.
caAnnotations: [cert-manager.io/inject-ca-from, cert-manager.io/inject-ca-from-secret, cert-manager.io/inject-apiserver-ca]
ephemeralDrivers: [csi.cert-manager.io, csi.cert-manager.io/spiffe, spiffe.csi.cert-manager.io]
controllers:
  - images: [cert-manager-*]
    names: [cert-manager]
    drill: RemoveCredentials
    why: its issuers are self-signed in a drill, so it needs no credentials
  - name: cert-manager
    images: ["*cert-manager*", "*cert-manager*/*"]
    handles: ["*.cert-manager.io", "*.acme.cert-manager.io"]
    required: true
kinds:
  - match: ["*.cert-manager.io"]
    readsSecrets: true
  - match: [Certificate.cert-manager.io]
    creates:
      - {kind: Secret, names: ["{spec.secretName}", "{metadata.name}"]}
  - match: [Issuer.cert-manager.io, ClusterIssuer.cert-manager.io]
    drill:
      # Certificates still become ready. An issuer with a key in the cluster needs no change.
      when: "!has(spec.ca) && !has(spec.selfSigned)"
      remove: [spec]
      set: {spec: {selfSigned: {}}}
      change: is self-signed
      rule: Certificates
      why: it could use up the limits of an external CA, or get certificates for real names
    creates:
      - {kind: Secret, names: ["{spec.acme.privateKeySecretRef.name}"], unordered: true}
  - match: [Order.acme.cert-manager.io, Challenge.acme.cert-manager.io]
    drill:
      omit: true
      rule: Certificates
      why: it would request certificates from an external CA
  - match: [Bundle.trust.cert-manager.io]
    creates:
      - {kind: Secret, names: ["{metadata.name}"], namespace: "*"}
      - {kind: ConfigMap, names: ["{metadata.name}"], namespace: "*"}
  - match: [Certificate.cert-manager.io, Issuer.cert-manager.io]
    noPods: true
---
image: quay.io/jetstack/cert-manager-controller
want:
  drill: runs without cloud credentials
---
object:
  apiVersion: cert-manager.io/v1
  kind: Certificate
  spec: {secretName: tls}
want:
  createsSecret: tls
---
object: {apiVersion: acme.cert-manager.io/v1, kind: Order}
want:
  drill: is omitted
---
image: quay.io/jetstack/cert-manager-csi-driver
want:
  egress: restricted
---
object: {apiVersion: cert-manager.io/v1, kind: Issuer, spec: {vault: {path: pki}, ca: null}}
want:
  drill: is self-signed
  drilled: 'spec: {selfSigned: {}}'
