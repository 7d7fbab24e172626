name: cert-manager
ran: 1.21.3
source: github.com/cert-manager
caAnnotations: [cert-manager.io/inject-ca-from, cert-manager.io/inject-ca-from-secret, cert-manager.io/inject-apiserver-ca]
caGroup: cert-manager.io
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
  - match: [Issuer.cert-manager.io, ClusterIssuer.cert-manager.io]
    servers: [spec.vault.server, spec.acme.server]
  - match: ["*.cert-manager.io"]
    except: [Certificate.cert-manager.io]
    readsSecrets: true
  - match: [ClusterIssuer.cert-manager.io]
    secretsBeside: ["*cert-manager-controller*"]
  - match: [Certificate.cert-manager.io]
    creates:
      - {kind: Secret, names: ["{spec.secretName}", "{metadata.name}"]}
    # An issuer of another API group can have any kind.
    needs:
      - kind: Issuer.cert-manager.io
        each: [spec.issuerRef]
        when: item.?group.orValue('') in ['', 'cert-manager.io'] && item.?kind.orValue('') in ['', 'Issuer']
        names: ["{name}"]
        how: it is signed by
      - kind: ClusterIssuer.cert-manager.io
        each: [spec.issuerRef]
        when: item.?group.orValue('') in ['', 'cert-manager.io'] && item.?kind.orValue('') == 'ClusterIssuer'
        names: ["{name}"]
        namespaces: ["*"]
        how: it is signed by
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
  - match: [Certificate.cert-manager.io, Issuer.cert-manager.io]
    noPods: true
  - match: [Ingress.networking.k8s.io, Gateway.gateway.networking.k8s.io]
    needs:
      - kind: ClusterIssuer.cert-manager.io
        when: &ownIssuer annotations[?'cert-manager.io/issuer-group'].orValue('') in ['', 'cert-manager.io']
        names: ["{metadata.annotations.cert-manager.io/cluster-issuer}"]
        namespaces: ["*"]
        how: its certificates are signed by
      - kind: Issuer.cert-manager.io
        when: *ownIssuer
        names: ["{metadata.annotations.cert-manager.io/issuer}"]
        how: its certificates are signed by
    creates:
      - kind: Secret
        each: [spec.tls, spec.listeners.tls.certificateRefs]
        when: >-
          annotations[?'cert-manager.io/issuer'].orValue('') != '' || annotations[?'cert-manager.io/cluster-issuer'].orValue('') != '' ||
          annotations[?'kubernetes.io/tls-acme'].orValue('') == 'true'
        names: ["{secretName}", "{name}"]
        namespaces: ["{namespace}"]
        unordered: true
  - match:
      - MutatingWebhookConfiguration.admissionregistration.k8s.io
      - ValidatingWebhookConfiguration.admissionregistration.k8s.io
      - APIService.apiregistration.k8s.io
      - CustomResourceDefinition.apiextensions.k8s.io
    needs:
      - {kind: Certificate.cert-manager.io, names: ["{metadata.annotations.cert-manager.io/inject-ca-from}"], how: its CA comes from}
      - {kind: Secret, names: ["{metadata.annotations.cert-manager.io/inject-ca-from-secret}"], how: its CA comes from}
  - match: [Secret]
    derived:
      - from: {kind: Certificate.cert-manager.io, names: ["{metadata.annotations.cert-manager.io/certificate-name}"]}
        why: the Secret of a Certificate
      - when: labels[?'app.kubernetes.io/managed-by'].orValue('') == 'cert-manager-webhook'
        unlessEdited: true
        why: the CA that the webhook of cert-manager creates for itself
  - match: [Issuer.cert-manager.io, ClusterIssuer.cert-manager.io]
    mistakes:
      - rule: trusts-old-cluster
        when: >-
          has(spec.vault.auth.kubernetes) &&
          !spec.vault.server.matches('^(https?://)?[^/.:]+([.][^/.:]+)?[.]svc\\b|^(https?://)?[^/.:]+([.][^/.:]+:\\d+|:\\d+)?/?$')
        message: logs in to a Vault that knows the CA and the address of the present cluster
        fix: >-
          Set spec.cluster.ca to Keep and give the cluster a fixed endpoint, or configure Vault again
          from a hook with spec.hubs[].announce. A token_reviewer_jwt does not survive in either case.
  # letsencrypt.org/docs/rate-limits of 2026-08-05. The limit for a domain does not count the same names again.
  # cert-manager skips the listeners of a Gateway that have no host name.
  - match: [Certificate.cert-manager.io, Ingress.networking.k8s.io, Gateway.gateway.networking.k8s.io]
    mistakes:
      - rule: rate-limited
        limit: {burst: 5, refill: 34h}
        with: [Issuer.cert-manager.io, ClusterIssuer.cert-manager.io]
        when: >-
          (!has(spec.listeners) || spec.listeners.exists(l, has(l.hostname) && has(l.tls))) &&
          related.exists(i, i.?spec.acme.server.orValue('').contains('//acme-v02.api.letsencrypt.org') && i.metadata.name ==
            (has(spec.issuerRef) ? (spec.issuerRef.?kind.orValue('Issuer') == i.kind ? spec.issuerRef.name : '') :
              annotations[?i.kind == 'Issuer' ? 'cert-manager.io/issuer' : 'cert-manager.io/cluster-issuer'].orValue('')))
        message: gets a new certificate from Let's Encrypt in each new cluster, which allows 5 for the same names and then one every 34 hours
        fix: Add the Secret that it writes (secretName) to spec.keptSecrets of a RecoveryPlan, or use the staging server.
        unlessKept: true
  - match: [Certificate.cert-manager.io]
    harmless: true
  # A root that only an Issuer uses is nearly always that of a webhook, and may change.
  - match: [Certificate.cert-manager.io]
    mistakes:
      - rule: generated-value
        note: true
        with: [Issuer.cert-manager.io, ClusterIssuer.cert-manager.io]
        when: >-
          spec.?isCA.orValue(false) && related.exists(i, i.metadata.name == spec.issuerRef.name && has(i.spec.selfSigned)) &&
          related.exists(i, i.kind == 'ClusterIssuer' && i.?spec.ca.secretName.orValue('') == spec.secretName)
        message: is a self-signed root CA that gets another key in each new cluster
        fix: If anything outside trusts it, add its Secret to spec.keptSecrets of a RecoveryPlan.
        unlessKept: true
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
---
object:
  apiVersion: cert-manager.io/v1
  kind: Certificate
  spec: {issuerRef: {name: ca}}
want:
  needs: Issuer.cert-manager.io shop/ca
---
# A chart renders null for a value that is not set.
object:
  apiVersion: cert-manager.io/v1
  kind: Certificate
  spec: {issuerRef: {group: null, kind: null, name: ca}}
want:
  needs: Issuer.cert-manager.io shop/ca
---
object:
  apiVersion: cert-manager.io/v1
  kind: Certificate
  spec: {issuerRef: {group: awspca.cert-manager.io, kind: ClusterIssuer, name: ca}}
want:
  needs: ""
---
object:
  apiVersion: networking.k8s.io/v1
  kind: Ingress
  metadata: {annotations: {cert-manager.io/cluster-issuer: acme}}
  spec: {tls: [{secretName: web}, {secretName: api}]}
want:
  needs: ClusterIssuer.cert-manager.io acme
  creates: Secret shop/web, Secret shop/api
---
object:
  apiVersion: networking.k8s.io/v1
  kind: Ingress
  spec: {tls: [{secretName: web}]}
want:
  creates: ""
---
object:
  apiVersion: apiregistration.k8s.io/v1
  kind: APIService
  metadata: {annotations: {cert-manager.io/inject-ca-from: metrics/serving}}
want:
  needs: Certificate.cert-manager.io metrics/serving
---
object:
  apiVersion: v1
  kind: Secret
  metadata: {annotations: {cert-manager.io/certificate-name: web}}
want:
  derived: the Secret of a Certificate, if Certificate.cert-manager.io shop/web exists
---
object:
  apiVersion: networking.k8s.io/v1
  kind: Ingress
  metadata: {annotations: {cert-manager.io/cluster-issuer: public}}
beside:
  - {apiVersion: cert-manager.io/v1, kind: ClusterIssuer, metadata: {name: public}, spec: {acme: {server: "https://acme-v02.api.letsencrypt.org/directory"}}}
want:
  mistakes: gets a new certificate from Let's Encrypt in each new cluster, which allows 5 for the same names and then one every 34 hours
---
object:
  apiVersion: cert-manager.io/v1
  kind: Issuer
  spec: {vault: {server: "https://vault.example.com", auth: {kubernetes: {role: a}}}}
want:
  mistakes: logs in to a Vault that knows the CA and the address of the present cluster
---
object: {apiVersion: cert-manager.io/v1, kind: Certificate, spec: {isCA: true, secretName: root, issuerRef: {kind: ClusterIssuer, name: self}}}
beside:
  - {apiVersion: cert-manager.io/v1, kind: ClusterIssuer, metadata: {name: self}, spec: {selfSigned: {}}}
  - {apiVersion: cert-manager.io/v1, kind: ClusterIssuer, metadata: {name: ca}, spec: {ca: {secretName: root}}}
want:
  mistakes: is a self-signed root CA that gets another key in each new cluster
---
object:
  apiVersion: gateway.networking.k8s.io/v1
  kind: Gateway
  metadata: {annotations: {cert-manager.io/cluster-issuer: public}}
  spec: {listeners: [{tls: {certificateRefs: [{name: shop-tls}]}}]}
beside:
  - {apiVersion: cert-manager.io/v1, kind: ClusterIssuer, metadata: {name: public}, spec: {acme: {server: "https://acme-v02.api.letsencrypt.org/directory"}}}
want:
  mistakes: ''
---
object:
  apiVersion: gateway.networking.k8s.io/v1
  kind: Gateway
  metadata: {annotations: {cert-manager.io/cluster-issuer: public}}
  spec: {listeners: [{hostname: shop.example.com, tls: {certificateRefs: [{name: shop-tls}]}}]}
beside:
  - {apiVersion: cert-manager.io/v1, kind: ClusterIssuer, metadata: {name: public}, spec: {acme: {server: "https://acme-v02.api.letsencrypt.org/directory"}}}
want:
  mistakes: gets a new certificate from Let's Encrypt in each new cluster, which allows 5 for the same names and then one every 34 hours
