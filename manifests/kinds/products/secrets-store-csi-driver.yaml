name: Secrets Store CSI Driver
source: github.com/kubernetes-sigs/secrets-store-csi-driver, commit 0aad886f (v1.6.0); only images and kinds were checked
ephemeralDrivers: [secrets-store.csi.k8s.io]
controllers:
  - images: ["*secrets-store/driver", secrets-store-csi-driver*]
    drill: Run
    why: it only reads in a drill; add its secret stores to spec.drill.egress of the plan
kinds:
  - match: [SecretProviderClass.secrets-store.csi.x-k8s.io]
    creates:
      - {kind: Secret, names: ["{spec.secretObjects.secretName}"], unordered: true}
    harmless: true
    mistakes:
      - rule: trusts-old-cluster
        when: >-
          spec.provider in ['vault', 'openbao'] &&
          !spec.parameters[?'vaultAddress'].orValue(spec.parameters[?'baoAddress'].orValue('vault')).matches('^(https?://)?[^/.:]+([.][^/.:]+)?[.]svc\\b|^(https?://)?[^/.:]+([.][^/.:]+:\\d+|:\\d+)?/?$')
        message: logs in to a Vault that knows the CA and the address of the present cluster
        fix: >-
          Set spec.cluster.ca to Keep and give the cluster a fixed endpoint, or configure Vault again
          from a hook with spec.hubs[].announce. A token_reviewer_jwt does not survive in either case.
---
image: public.ecr.aws/aws-secrets-manager/secrets-store-csi-driver-provider-aws
want:
  drill: runs unchanged
---
# The registrar is also part of storage drivers, which can connect to any address.
object:
  apiVersion: apps/v1
  kind: DaemonSet
  spec:
    template:
      metadata: {labels: {app: csi-secrets-store}}
      spec:
        containers:
          - {name: node-driver-registrar, image: registry.k8s.io/sig-storage/csi-node-driver-registrar}
          - {name: secrets-store, image: registry.k8s.io/csi-secrets-store/driver}
want:
  drill: runs unchanged
  egress: restricted
---
image: mcr.microsoft.com/oss/v2/kubernetes-csi/secrets-store/driver
want:
  drill: runs unchanged
  egress: restricted
---
object:
  apiVersion: secrets-store.csi.x-k8s.io/v1
  kind: SecretProviderClass
  spec: {provider: vault, parameters: {vaultAddress: "https://vault.example.com"}}
want:
  mistakes: logs in to a Vault that knows the CA and the address of the present cluster
