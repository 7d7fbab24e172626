name: external-secrets
ran: 0.16.2, with only its fake provider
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
      - kind: Secret
        names: ["{spec.target.name}", "{metadata.name}"]
        when: "!(spec.?target.creationPolicy.orValue('') in ['Merge', 'None'])"
    fills:
      - kind: Secret
        names: ["{spec.target.name}", "{metadata.name}"]
        when: spec.?target.creationPolicy.orValue('') == 'Merge'
        keys: spec.data.secretKey
      - kind: Secret
        names: ["{spec.target.name}", "{metadata.name}"]
        when: >-
          spec.?target.creationPolicy.orValue('') == 'Merge' &&
          (has(spec.dataFrom) || has(spec.target.?template.data) || has(spec.target.?template.templateFrom))
  - match: [ClusterExternalSecret.external-secrets.io]
    creates:
      - kind: Secret
        names: ["{spec.externalSecretSpec.target.name}", "{spec.externalSecretName}", "{metadata.name}"]
        namespaces: ["*"]
        when: "!(spec.?externalSecretSpec.target.creationPolicy.orValue('') in ['Merge', 'None'])"
    fills:
      - kind: Secret
        names: ["{spec.externalSecretSpec.target.name}", "{spec.externalSecretName}", "{metadata.name}"]
        namespaces: ["*"]
        when: spec.?externalSecretSpec.target.creationPolicy.orValue('') == 'Merge'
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
  # The other generators issue tokens. The default of updatePolicy is Replace (v2.9.0).
  - match: [ExternalSecret.external-secrets.io]
    mistakes:
      - rule: generated-value
        with: &pushes [PushSecret.external-secrets.io, ExternalSecret.external-secrets.io, ClusterGenerator.generators.external-secrets.io]
        when: >-
          spec.dataFrom.exists(d, d.?sourceRef.generatorRef.kind.orValue('') in ['Password', 'SSHKey', 'UUID'] ||
            d.?sourceRef.generatorRef.kind.orValue('') == 'ClusterGenerator' && related.exists(g, g.kind == 'ClusterGenerator' &&
              g.metadata.name == d.sourceRef.generatorRef.name && g.spec.kind in ['Password', 'SSHKey', 'UUID'])) &&
          related.exists(p, p.?spec.updatePolicy.orValue('') != 'IfNotExists' &&
            (p.?spec.selector.secret.name.orValue('') == spec.?target.name.orValue(metadata.name) ||
             [p.?spec.selector.secret.selector.matchLabels.orValue({})].exists(wanted, size(wanted) > 0 && wanted.all(k,
               (spec.?target.template.hasValue() ? spec.target.template.?metadata.orValue({}) : metadata).?labels[?k].orValue('') == wanted[k]))))
        message: generates a value that a PushSecret writes over the saved one, so each new cluster destroys the only copy
        fix: 'Set updatePolicy: IfNotExists in the PushSecret, and read the value back from the store.'
      - rule: generated-value
        note: true
        otherwise: true
        with: *pushes
        when: >-
          spec.dataFrom.exists(d, d.?sourceRef.generatorRef.kind.orValue('') in ['Password', 'SSHKey', 'UUID'] ||
            d.?sourceRef.generatorRef.kind.orValue('') == 'ClusterGenerator' && related.exists(g, g.kind == 'ClusterGenerator' &&
              g.metadata.name == d.sourceRef.generatorRef.name && g.spec.kind in ['Password', 'SSHKey', 'UUID'])) &&
          !related.exists(p, p.?spec.selector.secret.name.orValue('') == spec.?target.name.orValue(metadata.name) &&
            (p.spec.?updatePolicy.orValue('') != 'IfNotExists' || p.spec.?data.orValue([]).exists(d, related.exists(e,
              e.?spec.data.orValue([]).exists(r, r.?remoteRef.key.orValue('') == d.match.remoteRef.remoteKey) ||
              e.?spec.dataFrom.orValue([]).exists(r, r.?extract.key.orValue('') == d.match.remoteRef.remoteKey)))))
        message: generates a value that is not saved and read back, so each new cluster gets another one
        fix: 'If anything outside depends on it, save it with a PushSecret that has updatePolicy: IfNotExists, and read it back from the store.'
  - match: [PushSecret.external-secrets.io]
    mistakes:
      - rule: generated-value
        with: [ClusterGenerator.generators.external-secrets.io]
        when: >-
          spec.?updatePolicy.orValue('') != 'IfNotExists' && (spec.selector.generatorRef.kind in ['Password', 'SSHKey', 'UUID'] ||
            spec.selector.generatorRef.kind == 'ClusterGenerator' &&
              related.exists(g, g.metadata.name == spec.selector.generatorRef.name && g.spec.kind in ['Password', 'SSHKey', 'UUID']))
        message: writes a generated value over the saved one, so each new cluster destroys the only copy
        fix: 'Set updatePolicy: IfNotExists.'
  - match: [ClusterPushSecret.external-secrets.io]
    mistakes:
      - rule: generated-value
        with: [ClusterGenerator.generators.external-secrets.io]
        when: >-
          [spec.pushSecretSpec].exists(p, p.?updatePolicy.orValue('') != 'IfNotExists' &&
            (p.selector.generatorRef.kind in ['Password', 'SSHKey', 'UUID'] || p.selector.generatorRef.kind == 'ClusterGenerator' &&
              related.exists(g, g.metadata.name == p.selector.generatorRef.name && g.spec.kind in ['Password', 'SSHKey', 'UUID'])))
        message: writes a generated value over the saved one, so each new cluster destroys the only copy
        fix: 'Set updatePolicy: IfNotExists.'
  - match: [ClusterExternalSecret.external-secrets.io]
    mistakes:
      - rule: generated-value
        note: true
        with: [ClusterGenerator.generators.external-secrets.io]
        when: >-
          spec.externalSecretSpec.dataFrom.exists(d, d.sourceRef.generatorRef.kind in ['Password', 'SSHKey', 'UUID'] ||
            d.sourceRef.generatorRef.kind == 'ClusterGenerator' &&
              related.exists(g, g.metadata.name == d.sourceRef.generatorRef.name && g.spec.kind in ['Password', 'SSHKey', 'UUID']))
        message: generates another value in each new cluster
        fix: If anything outside depends on it, keep it in a store, and read it from there.
  # A server that is a Service of the cluster is created again with it.
  - match: [SecretStore.external-secrets.io, ClusterSecretStore.external-secrets.io]
    servers:
      - spec.provider.vault.server
      - spec.provider.openBao.server
      - spec.provider.onepassword.connectHost
      - spec.provider.infisical.hostAPI
      - spec.provider.gitlab.url
      - spec.provider.passbolt.host
    mistakes:
      - rule: trusts-old-cluster
        when: >-
          (has(spec.provider.vault.auth.kubernetes) || spec.provider.vault.auth.?jwt.kubernetesServiceAccountToken.hasValue()) &&
          !spec.provider.vault.server.matches('^(https?://)?[^/.:]+([.][^/.:]+)?[.]svc\\b|^(https?://)?[^/.:]+([.][^/.:]+:\\d+|:\\d+)?/?$')
        message: logs in to a Vault that knows the CA and the address of the present cluster
        fix: >-
          Set spec.cluster.ca to Keep and give the cluster a fixed endpoint, or configure Vault again
          from a hook with spec.hubs[].announce. A token_reviewer_jwt does not survive in either case.
      # It is only a note for a plan, because a Job may restore the server. Without volumes, its storage may be outside.
      - with: [StatefulSet.apps]
        anywhere: true
        when: >-
          [spec.provider.?vault.server.orValue(spec.provider.?openBao.server.orValue(''))].exists(address,
            related.exists(s, size(s.spec.?volumeClaimTemplates.orValue([])) > 0 &&
              s.spec.template.spec.containers.exists(c, c.?image.orValue('').matches('(^|/)(vault|openbao)(-enterprise|-ubi)?([:@]|$)')) &&
              address.matches('^(https?://)?([^/.:]+[.])?' + s.metadata.name + '[^/.:]*' +
                '([.]' + s.metadata.namespace + '([.]svc[^/]*)?)?(:\\d+)?/?$')))
        message: reads from a Vault or OpenBao in the same cluster, which starts sealed and without Secrets on a new volume
        fix: Restore and unseal the server in each new cluster, or run it outside of the cluster.
        empty: true
        note: true
        unlessRestored: true
  - match: ["*.generators.external-secrets.io"]
    except: [Grafana.*, Webhook.*, VaultDynamicSecret.*, ClusterGenerator.*]
    harmless: true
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
---
object:
  apiVersion: external-secrets.io/v1
  kind: ExternalSecret
  spec: {dataFrom: [{sourceRef: {generatorRef: {kind: ClusterGenerator, name: key}}}]}
beside:
  - {apiVersion: generators.external-secrets.io/v1alpha1, kind: ClusterGenerator, metadata: {name: key}, spec: {kind: Password}}
  - {apiVersion: external-secrets.io/v1alpha1, kind: PushSecret, metadata: {name: a, namespace: shop}, spec: {selector: {secret: {name: example}}}}
want:
  mistakes: generates a value that a PushSecret writes over the saved one, so each new cluster destroys the only copy
---
object:
  apiVersion: external-secrets.io/v1
  kind: ExternalSecret
  spec: {dataFrom: [{sourceRef: {generatorRef: {kind: UUID, name: id}}}]}
want:
  mistakes: generates a value that is not saved and read back, so each new cluster gets another one
---
object:
  apiVersion: external-secrets.io/v1
  kind: ExternalSecret
  spec: {dataFrom: [{sourceRef: {generatorRef: {kind: ECRAuthorizationToken, name: ecr}}}]}
want:
  mistakes: ''
---
object:
  apiVersion: external-secrets.io/v1alpha1
  kind: PushSecret
  spec: {selector: {generatorRef: {kind: SSHKey, name: key}}}
want:
  mistakes: writes a generated value over the saved one, so each new cluster destroys the only copy
---
object:
  apiVersion: external-secrets.io/v1
  kind: SecretStore
  spec: {provider: {vault: {server: "https://vault.example.com:8200", auth: {kubernetes: {role: a}}}}}
want:
  mistakes: logs in to a Vault that knows the CA and the address of the present cluster
---
object:
  apiVersion: external-secrets.io/v1
  kind: SecretStore
  spec: {provider: {vault: {server: "http://vault.vault.svc.cluster.local:8200", auth: {kubernetes: {role: a}}}}}
want:
  mistakes: ''
---
object:
  apiVersion: external-secrets.io/v1
  kind: SecretStore
  spec: {provider: {vault: {server: "http://vault.vault:8200", auth: {kubernetes: {role: a}}}}}
want:
  mistakes: ''
---
object:
  apiVersion: external-secrets.io/v1
  kind: ClusterSecretStore
  spec: {provider: {openBao: {server: "http://openbao.secrets.svc:8200"}}}
beside:
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: openbao, namespace: secrets}
    spec: {volumeClaimTemplates: [{}], template: {spec: {containers: [{image: "openbao/openbao:2.4.1"}]}}}
want:
  mistakes: reads from a Vault or OpenBao in the same cluster, which starts sealed and without Secrets on a new volume
---
object:
  apiVersion: external-secrets.io/v1
  kind: ClusterSecretStore
  spec: {provider: {openBao: {server: "https://openbao.secrets.example.com"}}}
beside:
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: openbao, namespace: secrets}
    spec: {volumeClaimTemplates: [{}], template: {spec: {containers: [{image: "openbao/openbao:2.4.1"}]}}}
want:
  mistakes: ''
---
object:
  apiVersion: external-secrets.io/v1
  kind: ClusterSecretStore
  spec: {provider: {vault: {server: "https://vault-0.vault-internal.secrets.svc:8200"}}}
beside:
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: vault, namespace: secrets}
    spec: {volumeClaimTemplates: [{}], template: {spec: {containers: [{image: "hashicorp/vault:1.20.4"}]}}}
want:
  mistakes: reads from a Vault or OpenBao in the same cluster, which starts sealed and without Secrets on a new volume
---
object:
  apiVersion: external-secrets.io/v1
  kind: ClusterSecretStore
  spec: {provider: {vault: {server: "http://nas:8200"}}}
beside:
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: vault, namespace: secrets}
    spec: {volumeClaimTemplates: [{}], template: {spec: {containers: [{image: "hashicorp/vault:1.20.4"}]}}}
want:
  mistakes: ''
---
object: {apiVersion: external-secrets.io/v1alpha1, kind: ClusterPushSecret, spec: {pushSecretSpec: {selector: {generatorRef: {kind: Password}}}}}
want:
  mistakes: writes a generated value over the saved one, so each new cluster destroys the only copy
---
object:
  apiVersion: external-secrets.io/v1
  kind: ClusterExternalSecret
  spec: {externalSecretSpec: {dataFrom: [{extract: {key: a}}, {sourceRef: {generatorRef: {kind: Password}}}]}}
want:
  mistakes: generates another value in each new cluster
---
object:
  apiVersion: external-secrets.io/v1
  kind: ExternalSecret
  spec: {target: {template: {metadata: {labels: {use: saved}}}}, dataFrom: [{sourceRef: {generatorRef: {kind: UUID}}}]}
beside:
  - {apiVersion: external-secrets.io/v1alpha1, kind: PushSecret, spec: {selector: {secret: {selector: {matchLabels: {use: saved}}}}}}
want:
  mistakes: generates a value that a PushSecret writes over the saved one, so each new cluster destroys the only copy
---
object:
  apiVersion: external-secrets.io/v1
  kind: ExternalSecret
  spec: {target: {template: {metadata: {labels: {use: cache}}}}, dataFrom: [{sourceRef: {generatorRef: {kind: UUID}}}]}
beside:
  - {apiVersion: external-secrets.io/v1alpha1, kind: PushSecret, spec: {selector: {secret: {selector: {matchLabels: {use: saved}}}}}}
want:
  mistakes: generates a value that is not saved and read back, so each new cluster gets another one
