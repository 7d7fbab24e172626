name: Vault Secrets Operator and agent injector
source: developer.hashicorp.com/vault/docs
kinds:
  - match: [VaultConnection.secrets.hashicorp.com]
    servers: [spec.address]
  - match:
      - VaultStaticSecret.secrets.hashicorp.com
      - VaultDynamicSecret.secrets.hashicorp.com
      - VaultPKISecret.secrets.hashicorp.com
    creates:
      - {kind: Secret, names: ["{spec.destination.name}", "{metadata.name}"], when: "spec.?destination.create.orValue(true)"}
  - match: [VaultAuth.secrets.hashicorp.com]
    mistakes:
      - rule: trusts-old-cluster
        with: [VaultConnection.secrets.hashicorp.com]
        anywhere: true
        # The connection named default is in the namespace of the operator.
        when: >-
          spec.method in ['kubernetes', 'jwt'] && related.exists(c, (!has(spec.vaultConnectionRef) ? c.metadata.name == 'default' :
            c.metadata.?namespace.orValue('') + '/' + c.metadata.name in
              [spec.vaultConnectionRef, metadata.?namespace.orValue('') + '/' + spec.vaultConnectionRef]) &&
          !c.spec.address.matches('^(https?://)?[^/.:]+([.][^/.:]+)?[.]svc\\b|^(https?://)?[^/.:]+([.][^/.:]+:\\d+|:\\d+)?/?$'))
        message: &message logs in to a Vault that knows the CA and the address of the present cluster
        fix: &fix >-
          Set spec.cluster.ca to Keep and give the cluster a fixed endpoint, or configure Vault again
          from a hook with spec.hubs[].announce. A token_reviewer_jwt does not survive in either case.
  # The injector has the address, unless a pod names another one.
  - match: [Deployment.apps, StatefulSet.apps, DaemonSet.apps]
    mistakes:
      - rule: trusts-old-cluster
        when: >-
          (spec.template.spec.containers.map(c, c.?env.orValue([]).filter(e, e.name == 'AGENT_INJECT_VAULT_ADDR').map(e, e.?value.orValue('vault'))) +
           [[spec.template.?metadata.annotations[?'vault.hashicorp.com/service'].orValue('vault')]]).exists(found, found.exists(address,
            address != 'vault' && !address.matches('^(https?://)?[^/.:]+([.][^/.:]+)?[.]svc\\b|^(https?://)?[^/.:]+([.][^/.:]+:\\d+|:\\d+)?/?$')))
        message: *message
        fix: *fix
---
object:
  apiVersion: secrets.hashicorp.com/v1beta1
  kind: VaultStaticSecret
  spec: {destination: {name: db}}
want:
  createsSecret: db
---
object:
  apiVersion: secrets.hashicorp.com/v1beta1
  kind: VaultAuth
  spec: {method: kubernetes}
beside:
  - {apiVersion: secrets.hashicorp.com/v1beta1, kind: VaultConnection, metadata: {name: default, namespace: vault}, spec: {address: "https://vault.example.com"}}
want:
  mistakes: logs in to a Vault that knows the CA and the address of the present cluster
---
object:
  apiVersion: apps/v1
  kind: Deployment
  spec: {template: {spec: {containers: [{env: [{name: AGENT_INJECT_VAULT_ADDR, value: "https://vault.example.com"}]}]}}}
want:
  mistakes: logs in to a Vault that knows the CA and the address of the present cluster
---
object:
  apiVersion: apps/v1
  kind: StatefulSet
  spec: {template: {metadata: {annotations: {vault.hashicorp.com/service: "https://vault.example.com"}}, spec: {containers: [{}]}}}
want:
  mistakes: logs in to a Vault that knows the CA and the address of the present cluster
---
object:
  apiVersion: apps/v1
  kind: Deployment
  spec: {template: {spec: {containers: [{env: [{name: AGENT_INJECT_VAULT_ADDR, value: "http://vault.vault.svc:8200"}]}]}}}
want:
  mistakes: ''
