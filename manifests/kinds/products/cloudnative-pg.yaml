name: CloudNativePG
source: github.com/cloudnative-pg/cloudnative-pg, commit a95a534d (August 2026); only kinds were checked
kinds:
  - match: ["*.postgresql.cnpg.io"]
    readsSecrets: true
    derivesSecrets: true
  - match: ["*.barmancloud.cnpg.io"]
    readsSecrets: true
  - match: [Cluster.postgresql.cnpg.io]
    image: imageName
    drill:
      # The variables in spec.env often configure the archive, which is removed.
      allowCredentials: true
      rule: Backups
      why: it would write to the archive of the real database
      steps:
        - remove: [spec.backup]
        - filter:
            fields: [spec.serviceAccountTemplate.metadata.annotations]
            keep: "!(key in cloudIdentities)"
          rule: CloudIdentity
        - filter:
            fields: [spec.plugins]
            keep: value.?isWALArchiver.orValue(false) != true
          change: loses its archiving plugin
    creates:
      - {kind: Secret, names: ["{metadata.name}-app"]}
      - {kind: Secret, names: ["{metadata.name}-superuser"]}
      - {kind: Secret, names: ["{metadata.name}-ca"]}
  - match: [ScheduledBackup.postgresql.cnpg.io]
    drill:
      set: {spec: {suspend: true}}
      allowCredentials: true
      change: is suspended
      rule: Backups
      why: its backups could be mistaken for those of the real cluster
  # A Backup writes to the archive, and a Subscription uses a replication slot of another database.
  - match: ["*.postgresql.cnpg.io"]
    except:
      - ClusterImageCatalog.postgresql.cnpg.io
      - Database.postgresql.cnpg.io
      - DatabaseRole.postgresql.cnpg.io
      - ImageCatalog.postgresql.cnpg.io
      - Pooler.postgresql.cnpg.io
      - Publication.postgresql.cnpg.io
    drill:
      omit: true
      rule: Backups
      why: it could change the real database or its archive
---
object:
  apiVersion: postgresql.cnpg.io/v1
  kind: Cluster
  spec: {imageName: "postgresql:17", backup: {retentionPolicy: 30d}}
want:
  createsSecret: example-app
  images: postgresql:17
  drill: loses spec.backup
---
object: {apiVersion: postgresql.cnpg.io/v1, kind: Backup}
want:
  drill: is omitted
---
object: {apiVersion: postgresql.cnpg.io/v1, kind: Subscription}
want:
  drill: is omitted
---
object: {apiVersion: postgresql.cnpg.io/v1, kind: Pooler}
want:
  drill: is unchanged
---
object:
  apiVersion: postgresql.cnpg.io/v1
  kind: Cluster
  spec:
    serviceAccountTemplate: {metadata: {annotations: {eks.amazonaws.com/role-arn: archive, team: shop}}}
    plugins: [{name: barman-cloud.cloudnative-pg.io, isWALArchiver: true}]
want:
  drill: loses eks.amazonaws.com/role-arn
  drilled: 'spec: {serviceAccountTemplate: {metadata: {annotations: {team: shop}}}}'
