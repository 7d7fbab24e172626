name: CloudNativePG
source: github.com/cloudnative-pg/cloudnative-pg
kinds:
  - match: ["*.postgresql.cnpg.io"]
    readsSecrets: true
    derivesSecrets: true
  - match: ["*.barmancloud.cnpg.io"]
    readsSecrets: true
  - match: [Cluster.postgresql.cnpg.io]
    image: imageName
    drill: {procedure: postgres}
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
---
object:
  apiVersion: postgresql.cnpg.io/v1
  kind: Cluster
  spec: {imageName: "postgresql:17", backup: {retentionPolicy: 30d}}
want:
  createsSecret: example-app
  images: postgresql:17
  drill: loses spec.backup
