name: Infisical
source: github.com/Infisical/kubernetes-operator, v0.11.5
kinds:
  - match: [InfisicalSecret.secrets.infisical.com, InfisicalDynamicSecret.secrets.infisical.com]
    creates:
      - kind: Secret
        names: ["{spec.managedSecretReference.secretName}"]
        namespaces: ["{spec.managedSecretReference.secretNamespace}"]
    needs:
      - kind: Secret
        each: [spec.authentication.universalAuth.credentialsRef]
        names: ["{secretName}"]
        namespaces: ["{secretNamespace}"]
        how: it logs in with
        credential: true
  - match: [InfisicalAuth.secrets.infisical.com]
    needs:
      - kind: Secret
        each: [spec.universal.clientIdRef, spec.universal.clientSecretRef]
        names: ["{name}"]
        namespaces: ["{namespace}"]
        how: it logs in with
        credential: true
  - match: [InfisicalSecret.secrets.infisical.com]
    creates:
      - kind: Secret
        each: [spec.managedKubeSecretReferences]
        names: ["{secretName}"]
        namespaces: ["{secretNamespace}"]
      - kind: ConfigMap
        each: [spec.managedKubeConfigMapReferences]
        names: ["{configMapName}"]
        namespaces: ["{configMapNamespace}"]
  - match: [InfisicalStaticSecret.secrets.infisical.com]
    creates:
      - {each: [spec.targets], kind: "{kind}", names: ["{name}"], namespaces: ["{namespace}"]}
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
---
object:
  apiVersion: secrets.infisical.com/v1alpha1
  kind: InfisicalSecret
  spec:
    managedKubeSecretReferences:
      - {secretName: db, secretNamespace: shop}
      - {secretName: token, secretNamespace: billing}
want:
  createsSecret: billing/token
---
object:
  apiVersion: secrets.infisical.com/v1beta1
  kind: InfisicalStaticSecret
  spec: {targets: [{kind: Secret, name: db}, {kind: ConfigMap, name: settings, namespace: billing}]}
want:
  creates: Secret shop/db, ConfigMap billing/settings
---
object:
  apiVersion: secrets.infisical.com/v1alpha1
  kind: InfisicalSecret
  spec: {authentication: {universalAuth: {credentialsRef: {secretName: login, secretNamespace: vault}}}}
want:
  needs: Secret vault/login
---
object:
  apiVersion: secrets.infisical.com/v1beta1
  kind: InfisicalAuth
  spec: {universal: {clientSecretRef: {name: login, namespace: vault, key: secret}}}
want:
  needs: Secret vault/login
