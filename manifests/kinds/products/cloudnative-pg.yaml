name: CloudNativePG
ran: 1.30.2
source: github.com/cloudnative-pg/cloudnative-pg 1.30.2, and its Barman Cloud plugin 0.15.0
controllers:
  - images: [cloudnative-pg, plugin-barman-cloud]
    handles: [Cluster.postgresql.cnpg.io]
kinds:
  - match: [Cluster.postgresql.cnpg.io, ObjectStore.barmancloud.cnpg.io]
    backupServers: [spec.configuration.endpointURL, spec.backup.barmanObjectStore.endpointURL, spec.externalClusters.barmanObjectStore.endpointURL]
  - match: ["*.postgresql.cnpg.io"]
    readsSecrets: true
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
    # The operator generates the owner's password only if no Secret is named.
    needs:
      - kind: Secret
        each: [spec.bootstrap.initdb.secret]
        names: ["{name}"]
        how: it creates the owner of its database from
    # A new Cluster recovers from the archive in its manifest, and continues it on a new timeline. Another serverName
    # would not last: spec.plugins is an atomic list, so Flux and Argo CD would write the old name back.
    backup:
      database: true
      latest: true
      when: >-
        ${source.spec.?plugins.orValue([]).exists(p, p.?enabled.orValue(true) && p.?parameters.barmanObjectName.hasValue()) ||
          has(source.spec.replica)}
      reads:
        backups: postgresql.cnpg.io/v1 Backup
        stores: barmancloud.cnpg.io/v1 ObjectStore
      protects: >-
        ${claim.metadata.namespace == source.metadata.namespace &&
          claim.metadata.?labels[?'cnpg.io/cluster'].orValue('') == source.metadata.name}
      store: >-
        ${source.spec.?plugins.orValue([]).filter(p, p.?parameters.barmanObjectName.hasValue()).map(p,
          stores.filter(s, s.metadata.name == p.parameters.barmanObjectName).map(s, s.spec.configuration.destinationPath).join('') +
          ' ' + p.parameters.?serverName.orValue(source.metadata.name)).join('')}
      address: >-
        ${stores.filter(s, source.spec.?plugins.orValue([]).exists(p, p.?parameters.barmanObjectName.orValue('') == s.metadata.name)).map(s,
          s.spec.configuration.?endpointURL.orValue(''))[?0].orValue('')}
      unready: >-
        ${!source.spec.?plugins.orValue([]).exists(p, p.?parameters.barmanObjectName.hasValue()) ? 'it has no archive' :
          !source.?status.conditions.orValue([]).exists(c, c.type == 'ContinuousArchiving' && c.status == 'True') ?
            'it cannot write to its archive (condition ContinuousArchiving)' : ''}
      newest: ${source.spec.?postgresql.parameters.archive_timeout.orValue('5min').replace('min', 'm')}
      backUp:
        - create:
            apiVersion: postgresql.cnpg.io/v1
            kind: Backup
            metadata: {name: "${name}", namespace: "${source.metadata.namespace}"}
            spec:
              cluster: {name: "${source.metadata.name}"}
              method: plugin
              target: primary
              pluginConfiguration: {name: "${source.spec.plugins.filter(p, p.?parameters.barmanObjectName.hasValue())[0].name}"}
          until: ${backups.exists(b, b.metadata.name == name && b.?status.phase.orValue('') == 'completed')}
          for: ${'Backup ' + name + ' to complete'}
          fails: >-
            ${backups.filter(b, b.metadata.name == name && b.?status.phase.orValue('') in ['failed', 'walArchivingFailing', 'invalid backup definition']).map(b,
              'Backup ' + name + ' is ' + b.status.phase + ': ' + b.status.?error.orValue('')).join('')}
        # A completed Backup does not show that its last WAL segment is in the archive. A shutdown archives all of them,
        # also with the rows of clients in other namespaces.
        - pause: {metadata: {annotations: {cnpg.io/hibernation: "on"}}}
          until: ${live.exists(c, c.?status.conditions.orValue([]).exists(s, s.type == 'cnpg.io/hibernation' && s.status == 'True'))}
          for: the database to archive its last writes and stop
          fails: >-
            ${live.exists(c, c.status.conditions.exists(s, s.type == 'ContinuousArchiving' && s.status != 'True')) ?
              'it could not archive its last writes (condition ContinuousArchiving)' : ''}
      points: >-
        ${backups.filter(b, b.spec.cluster.name == source.metadata.name && b.?status.phase.orValue('') == 'completed').map(b, {
          'name': b.metadata.name, 'time': b.metadata.creationTimestamp, 'volumes': [source.metadata.namespace + '/' + source.metadata.name]})}
      restore:
        - if: ${size(live) == 0}
          apply:
            metadata: {annotations: {cnpg.io/skipEmptyWalArchiveCheck: enabled}}
            spec:
              bootstrap:
                initdb: null
                pg_basebackup: null
                recovery:
                  source: refloat
                  backup: null
                  volumeSnapshots: null
                  recoveryTarget: null
                  database: ${source.spec.?bootstrap.initdb.database.or(source.spec.?bootstrap.recovery.database).orValue(null)}
                  owner: ${source.spec.?bootstrap.initdb.owner.or(source.spec.?bootstrap.recovery.owner).orValue(null)}
                  secret: ${source.spec.?bootstrap.initdb.secret.or(source.spec.?bootstrap.recovery.secret).orValue(null)}
              externalClusters: >-
                ${source.spec.?externalClusters.orValue([]) + source.spec.plugins.filter(p, p.?parameters.barmanObjectName.hasValue()).map(p, {
                  'name': 'refloat', 'plugin': {'name': p.name, 'parameters': {
                    'barmanObjectName': p.parameters.barmanObjectName, 'serverName': p.parameters.?serverName.orValue(source.metadata.name)}}})}
          until: >-
            ${live.exists(c, ['Ready', 'ContinuousArchiving'].all(t, c.?status.conditions.orValue([]).exists(s, s.type == t && s.status == 'True')))}
          for: "${'the database to recover from its archive: ' + live[?0].status.phase.orValue('it does not exist yet')}"
          fails: >-
            ${live.filter(c, c.?status.phase.orValue('').contains('unrecoverable')).map(c,
              c.status.phase + ': ' + c.status.?phaseReason.orValue('')).join('')}
        # The operator reads spec.bootstrap only once. From here on, the Cluster is as in the repository.
        - if: ${live.exists(c, c.spec.?bootstrap.recovery.source.orValue('') == 'refloat')}
          patch:
            spec:
              bootstrap:
                recovery: ${source.spec.?bootstrap.recovery.orValue(null)}
                initdb: ${source.spec.?bootstrap.initdb.orValue(null)}
                pg_basebackup: ${source.spec.?bootstrap.pg_basebackup.orValue(null)}
        - apply: {metadata: {}}
      restored: ${live.map(c, c.metadata.namespace + '/' + c.metadata.name)}
      standby: >-
        ${has(source.spec.replica) && source.spec.replica.?enabled.orValue(
          source.spec.replica.?primary.orValue('') != source.spec.replica.?self.orValue(source.metadata.name))}
      promoted: [/spec/replica, /spec/postgresql/parameters/archive_mode]
      promote:
        - until: ${live.exists(c, c.?status.conditions.orValue([]).exists(s, s.type == 'Ready' && s.status == 'True'))}
          for: the standby database to be ready
        # The Cluster is healthy and primary for a moment, and then restarts to change archive_mode. So the run waits
        # until it is Ready again. That restart would wait three minutes for the connections of the applications.
        - if: >-
            ${live.exists(c, has(c.spec.replica) &&
              c.spec.replica.?enabled.orValue(c.spec.replica.?primary.orValue('') != c.spec.replica.?self.orValue(c.metadata.name)))}
          patch:
            metadata:
              annotations:
                refloat.dev/standby-ready-since: ${live[0].status.conditions.filter(s, s.type == 'Ready')[0].lastTransitionTime}
                kustomize.toolkit.fluxcd.io/reconcile: disabled # Flux would make it a standby again
            spec:
              smartShutdownTimeout: 1
              replica:
                enabled: "${has(source.spec.replica.enabled) ? dyn(false) : null}"
                primary: "${has(source.spec.replica.enabled) ? null : source.spec.replica.?self.orValue(source.metadata.name)}"
          until: >-
            ${live.exists(c, c.?status.instancesReportedState.orValue({}).exists(_, i, i.isPrimary) &&
              c.status.conditions.exists(s, s.type == 'Ready' && s.status == 'True' &&
                (c.metadata.?annotations[?'refloat.dev/standby-ready-since'].orValue('') != s.lastTransitionTime ||
                 c.metadata.?annotations[?'cnpg.io/skipWalArchiving'].orValue('') == 'enabled')))}
          for: the database to become writable
        - patch: {spec: {smartShutdownTimeout: "${source.spec.?smartShutdownTimeout.orValue(null)}"}}
    health:
      rules:
        # The Cluster is Ready all the same, for example if it finds the archive of an earlier one.
        - when: status.?conditions.orValue([]).exists(c, c.type == 'ContinuousArchiving' && c.status == 'False')
          status: Progressing
          message: it cannot write to its archive (condition ContinuousArchiving), so it has no backups
        # It is Ready before its first attempt to archive (CloudNativePG 1.30.2).
        - when: >-
            has(status.conditions) && !status.conditions.exists(c, c.type == 'ContinuousArchiving') &&
            spec.?plugins.orValue([]).exists(p, p.?enabled.orValue(true) && p.?parameters.barmanObjectName.hasValue())
          status: Progressing
          message: it has not written to its archive yet
    mistakes:
      - when: >-
          annotations[?'cnpg.io/skipEmptyWalArchiveCheck'].orValue('') != 'enabled' &&
          !spec.?bootstrap.recovery.hasValue() && !spec.?bootstrap.pg_basebackup.hasValue() &&
          (spec.?backup.barmanObjectStore.hasValue() ||
           spec.?plugins.orValue([]).exists(p, p.?enabled.orValue(true) && p.?parameters.barmanObjectName.hasValue()))
        message: has an archive but does not recover from it, so it comes back empty and cannot archive again
        empty: true
        fix: Set spec.data in a RecoveryPlan. Or set spec.bootstrap.recovery to the present archive, and archive under a new serverName.
        unlessRestored: true
      - when: >-
          annotations[?'cnpg.io/skipEmptyWalArchiveCheck'].orValue('') != 'enabled' &&
          spec.?externalClusters.orValue([]).exists(e, e.name == spec.?bootstrap.recovery.source.orValue('') && (
            e.?plugin.parameters.barmanObjectName.hasValue() && spec.?plugins.orValue([]).exists(p, p.?enabled.orValue(true) &&
              p.?parameters.barmanObjectName == e.?plugin.parameters.barmanObjectName &&
              p.?parameters.serverName.orValue(metadata.name) == e.?plugin.parameters.serverName.orValue(metadata.name)) ||
            [spec.backup.barmanObjectStore].exists(w, e.barmanObjectStore.?serverName.orValue(e.name) == w.?serverName.orValue(metadata.name) &&
              [e.barmanObjectStore.destinationPath].exists(r, w.destinationPath in [r, r + '/'] || w.destinationPath + '/' == r))))
        message: recovers from the archive that it writes to, which CloudNativePG refuses because it is not empty
        fix: &newName Set spec.data in a RecoveryPlan, or archive under a new serverName for each new cluster.
        unlessRestored: true
      - rule: kept-but-not-found
        when: >-
          annotations[?'cnpg.io/skipEmptyWalArchiveCheck'].orValue('') != 'enabled' && has(spec.bootstrap.recovery) &&
          (spec.?backup.barmanObjectStore.hasValue() ||
           spec.?plugins.orValue([]).exists(p, p.?enabled.orValue(true) && p.?parameters.barmanObjectName.hasValue()))
        message: archives under a fixed name, which works once, because the next cluster finds that archive not empty
        fix: *newName
        unlessRestored: true
        otherwise: true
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
      - {kind: Secret, names: ["{metadata.name}-server"]}
      - {kind: Secret, names: ["{metadata.name}-replication"]}
  - match: [Pooler.postgresql.cnpg.io]
    creates:
      - {kind: Secret, names: ["{spec.cluster.name}-pooler"]}
  - match: [DatabaseRole.postgresql.cnpg.io]
    creates:
      - {kind: Secret, names: ["{metadata.name}-client-cert"]}
  - match: [ScheduledBackup.postgresql.cnpg.io]
    drill:
      set: {spec: {suspend: true}}
      allowCredentials: true
      change: is suspended
      rule: Backups
      why: its backups could be mistaken for those of the real cluster
  - match: [Backup.postgresql.cnpg.io]
    record: a record of CloudNativePG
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
  mistakes: archives under a fixed name, which works once, because the next cluster finds that archive not empty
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
    externalClusters: [{name: origin, barmanObjectStore: {destinationPath: "s3://a/", serverName: example}}]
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
  mistakes: archives under a fixed name, which works once, because the next cluster finds that archive not empty
---
object:
  apiVersion: postgresql.cnpg.io/v1
  kind: Cluster
  spec:
    backup: {barmanObjectStore: {destinationPath: "s3://a"}}
want:
  mistakes: has an archive but does not recover from it, so it comes back empty and cannot archive again
---
object: {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, spec: {replica: {primary: example, source: other}}}
want:
  mistakes: ""
---
object: {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, spec: {replica: {enabled: true, source: other}}}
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
---
object:
  apiVersion: postgresql.cnpg.io/v1
  kind: Cluster
  spec: {plugins: [{name: barman-cloud.cloudnative-pg.io, parameters: {barmanObjectName: store}}]}
want:
  backup: database
---
object:
  apiVersion: postgresql.cnpg.io/v1
  kind: Cluster
  spec: {plugins: [{name: barman-cloud.cloudnative-pg.io, enabled: false, parameters: {barmanObjectName: store}}]}
want:
  backup: none
---
object:
  apiVersion: postgresql.cnpg.io/v1
  kind: Cluster
  spec: {replica: {enabled: true, source: us}}
want:
  backup: standby
---
object:
  apiVersion: postgresql.cnpg.io/v1
  kind: Cluster
  spec: {replica: {self: eu, primary: us, source: us}}
want:
  backup: standby
---
object:
  apiVersion: postgresql.cnpg.io/v1
  kind: Cluster
  spec: {replica: {self: eu, primary: eu, source: us}}
want:
  backup: database
---
object:
  apiVersion: postgresql.cnpg.io/v1
  kind: Cluster
  spec: {plugins: [{name: barman-cloud.cloudnative-pg.io, parameters: {barmanObjectName: store}}]}
  status: {conditions: [{type: Ready, status: "True"}]}
want:
  health: 'Progressing: it has not written to its archive yet'
---
object:
  apiVersion: postgresql.cnpg.io/v1
  kind: Cluster
  metadata: {name: shop, namespace: shop}
  spec: {bootstrap: {initdb: {secret: {name: owner}}}}
want:
  needs: Secret shop/owner
