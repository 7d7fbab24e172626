name: Infisical
source: infisical.com/docs
kinds:
  - match: [InfisicalSecret.secrets.infisical.com]
    creates:
      - {kind: Secret, names: ["{spec.managedSecretReference.secretName}", "{metadata.name}"]}
  # That leaves InfisicalPushSecret.
  - match: ["*.secrets.infisical.com"]
    except:
      - ClusterGenerator.secrets.infisical.com
      - InfisicalAuth.secrets.infisical.com
      - InfisicalConnection.secrets.infisical.com
      - InfisicalDynamicSecret.secrets.infisical.com
      - InfisicalSecret.secrets.infisical.com
      - InfisicalStaticSecret.secrets.infisical.com
      - Password.secrets.infisical.com
      - UUID.secrets.infisical.com
    drill:
      omit: true
      rule: PushSecret
      why: it would write to an external store
---
object:
  apiVersion: secrets.infisical.com/v1alpha1
  kind: InfisicalSecret
  spec: {managedSecretReference: {secretName: db}}
want:
  createsSecret: db
---
object: {apiVersion: secrets.infisical.com/v1alpha1, kind: InfisicalPushSecret}
want:
  drill: is omitted
---
object: {apiVersion: secrets.infisical.com/v1alpha1, kind: InfisicalSecret}
want:
  drill: is unchanged
