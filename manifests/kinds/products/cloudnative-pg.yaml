name: CloudNativePG
source: github.com/cloudnative-pg/cloudnative-pg, commit a95a534d (August 2026), and its Barman Cloud plugin 0.15.0
kinds:
  - match: ["*.postgresql.cnpg.io"]
    readsSecrets: true
    derivesSecrets: true
  - match: ["*.barmancloud.cnpg.io"]
    readsSecrets: true
  # A recovery reads the store. While the plugin is enabled, it also deletes what is older than the retention.
  - match: [ObjectStore.barmancloud.cnpg.io]
    drill:
      remove: [spec.retentionPolicy]
      rule: Backups
      why: it would delete backups of the real database
  - match: [ConfigMap]
    derived:
      - when: name == 'cnpg-default-monitoring' && labels[?'cnpg.io/reload'].orValue('') == 'true'
        why: a copy of the default queries of CloudNativePG
  - match: [Cluster.postgresql.cnpg.io]
    image: imageName
    health:
      rules:
        # The Cluster is Ready all the same, for example if it finds the archive of an earlier one.
        - when: status.?conditions.orValue([]).exists(c, c.type == 'ContinuousArchiving' && c.status == 'False')
          status: Progressing
          message: it cannot write to its archive (condition ContinuousArchiving), so it has no backups
    mistakes:
      - when: >-
          !spec.?bootstrap.recovery.hasValue() && !spec.?bootstrap.pg_basebackup.hasValue() &&
          (spec.?backup.barmanObjectStore.hasValue() ||
           spec.?plugins.orValue([]).exists(p, p.?enabled.orValue(true) && p.?parameters.barmanObjectName.hasValue()))
        message: has an archive but does not recover from it, so it comes back empty and cannot archive again
        fix: Set spec.bootstrap.recovery to the present archive, and archive under a new serverName.
      - when: >-
          annotations[?'cnpg.io/skipEmptyWalArchiveCheck'].orValue('') != 'enabled' &&
          spec.?externalClusters.orValue([]).exists(e, e.name == spec.?bootstrap.recovery.source.orValue('') && (
            e.?plugin.parameters.barmanObjectName.hasValue() && spec.?plugins.orValue([]).exists(p, p.?enabled.orValue(true) &&
              p.?parameters.barmanObjectName == e.?plugin.parameters.barmanObjectName &&
              p.?parameters.serverName.orValue(metadata.name) == e.?plugin.parameters.serverName.orValue(metadata.name)) ||
            e.?barmanObjectStore.destinationPath.hasValue() &&
              e.?barmanObjectStore.destinationPath == spec.?backup.barmanObjectStore.destinationPath &&
              e.?barmanObjectStore.serverName.orValue(e.name) == spec.?backup.barmanObjectStore.serverName.orValue(metadata.name)))
        message: recovers from the archive that it writes to, which CloudNativePG refuses because it is not empty
        fix: Archive under a new serverName for each new cluster.
      - when: >-
          has(spec.replica) && !spec.?bootstrap.recovery.hasValue() && !spec.?bootstrap.pg_basebackup.hasValue() &&
          spec.replica.?enabled.orValue(spec.replica.?primary.orValue('') != spec.replica.?self.orValue(metadata.name))
        message: is a replica that starts with initdb, which CloudNativePG accepts only for an existing Cluster
        fix: Replace spec.bootstrap.initdb with recovery or pg_basebackup.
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
        # The plugin archives whatever isWALArchiver says (CloudNativePG 1.30.2). A recovery has its own entry in
        # spec.externalClusters.
        - filter:
            fields: [spec.plugins]
            keep: value.?isWALArchiver.orValue(false) != true && !value.?parameters.barmanObjectName.hasValue()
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
---
object:
  apiVersion: postgresql.cnpg.io/v1
  kind: Cluster
  spec:
    bootstrap: {recovery: {source: origin}}
    externalClusters: [{name: origin, plugin: {name: barman-cloud.cloudnative-pg.io, parameters: {barmanObjectName: store}}}]
    plugins: [{name: barman-cloud.cloudnative-pg.io, parameters: {barmanObjectName: store, serverName: next}}]
want:
  mistakes: ""
  drill: loses its archiving plugin
  drilled: 'spec: {bootstrap: {recovery: {source: origin}}, externalClusters: [{name: origin, plugin: {name: barman-cloud.cloudnative-pg.io, parameters: {barmanObjectName: store}}}]}'
---
object:
  apiVersion: postgresql.cnpg.io/v1
  kind: Cluster
  spec:
    bootstrap: {recovery: {source: origin}}
    externalClusters: [{name: origin, plugin: {name: barman-cloud.cloudnative-pg.io, parameters: {barmanObjectName: store}}}]
    plugins: [{name: barman-cloud.cloudnative-pg.io, parameters: {barmanObjectName: store}}]
want:
  mistakes: recovers from the archive that it writes to, which CloudNativePG refuses because it is not empty
---
object:
  apiVersion: postgresql.cnpg.io/v1
  kind: Cluster
  metadata: {annotations: {cnpg.io/skipEmptyWalArchiveCheck: enabled}}
  spec:
    bootstrap: {recovery: {source: origin}}
    externalClusters: [{name: origin, plugin: {name: barman-cloud.cloudnative-pg.io, parameters: {barmanObjectName: store}}}]
    plugins: [{name: barman-cloud.cloudnative-pg.io, parameters: {barmanObjectName: store}}]
want:
  mistakes: ""
---
object:
  apiVersion: postgresql.cnpg.io/v1
  kind: Cluster
  spec:
    bootstrap: {recovery: {source: origin}}
    externalClusters: [{name: origin, barmanObjectStore: {destinationPath: "s3://a", serverName: example}}]
    backup: {barmanObjectStore: {destinationPath: "s3://a"}}
want:
  mistakes: recovers from the archive that it writes to, which CloudNativePG refuses because it is not empty
---
object:
  apiVersion: postgresql.cnpg.io/v1
  kind: Cluster
  spec:
    bootstrap: {recovery: {source: origin}}
    externalClusters: [{name: origin, barmanObjectStore: {destinationPath: "s3://a"}}]
    backup: {barmanObjectStore: {destinationPath: "s3://a"}}
want:
  mistakes: ""
---
object:
  apiVersion: postgresql.cnpg.io/v1
  kind: Cluster
  spec:
    backup: {barmanObjectStore: {destinationPath: "s3://a"}}
want:
  mistakes: has an archive but does not recover from it, so it comes back empty and cannot archive again
---
object:
  apiVersion: postgresql.cnpg.io/v1
  kind: Cluster
  spec:
    replica: {primary: example, source: other}
want:
  mistakes: ""
---
object:
  apiVersion: postgresql.cnpg.io/v1
  kind: Cluster
  spec:
    replica: {enabled: true, source: other}
want:
  mistakes: is a replica that starts with initdb, which CloudNativePG accepts only for an existing Cluster
---
object:
  apiVersion: postgresql.cnpg.io/v1
  kind: Cluster
  status: {conditions: [{type: Ready, status: "True"}, {type: ContinuousArchiving, status: "False"}]}
want:
  health: 'Progressing: it cannot write to its archive (condition ContinuousArchiving), so it has no backups'
---
object:
  apiVersion: postgresql.cnpg.io/v1
  kind: Cluster
  status: {conditions: [{type: Ready, status: "True"}, {type: ContinuousArchiving, status: "True"}]}
want:
  health: Healthy
---
object:
  apiVersion: barmancloud.cnpg.io/v1
  kind: ObjectStore
  spec: {retentionPolicy: 30d, configuration: {destinationPath: "s3://a", s3Credentials: {accessKeyId: {name: a, key: b}}}}
want:
  drill: loses spec.retentionPolicy
---
object: {apiVersion: v1, kind: ConfigMap, metadata: {name: cnpg-default-monitoring, labels: {cnpg.io/reload: "true"}}}
want:
  derived: a copy of the default queries of CloudNativePG
