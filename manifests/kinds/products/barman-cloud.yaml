name: Barman Cloud plugin
ran: 0.15.0
source: github.com/cloudnative-pg/plugin-barman-cloud, v0.14.0
kinds:
  # The file of CloudNativePG compares the names of ObjectStores. Here, one archive has two names, or one side is built in.
  - match: [Cluster.postgresql.cnpg.io]
    mistakes:
      - with: [ObjectStore.barmancloud.cnpg.io]
        when: >-
          annotations[?'cnpg.io/skipEmptyWalArchiveCheck'].orValue('') != 'enabled' &&
          spec.externalClusters.exists(e, e.name == spec.bootstrap.recovery.source &&
            [has(e.plugin) ? e.plugin.parameters.?serverName.orValue(metadata.name) : e.barmanObjectStore.?serverName.orValue(e.name)].exists(server,
              (has(e.plugin) ? related.filter(o, o.metadata.name == e.plugin.parameters.barmanObjectName).map(o, o.spec.configuration) :
                [e.barmanObjectStore]).exists(r,
              ([spec.?backup.barmanObjectStore.orValue({})].filter(w, has(e.plugin) && w.?serverName.orValue(metadata.name) == server) +
                related.filter(o, o.metadata.name != e.?plugin.parameters.barmanObjectName.orValue('') && spec.?plugins.orValue([]).exists(p,
                  p.?enabled.orValue(true) && p.?parameters.barmanObjectName.orValue('') == o.metadata.name &&
                  p.parameters.?serverName.orValue(metadata.name) == server)).map(o, o.spec.configuration)).exists(w,
              w.?endpointURL == r.?endpointURL &&
                (w.destinationPath in [r.destinationPath, r.destinationPath + '/'] || w.destinationPath + '/' == r.destinationPath)))))
        message: recovers from the archive that it writes to, which CloudNativePG refuses because it is not empty
        fix: Set spec.data in a RecoveryPlan, or archive under a new serverName for each new cluster.
        unlessRestored: true
---
object:
  apiVersion: postgresql.cnpg.io/v1
  kind: Cluster
  spec:
    plugins: [{parameters: {barmanObjectName: new}}]
    bootstrap: {recovery: {source: example}}
    externalClusters: [{name: example, barmanObjectStore: {destinationPath: "s3://pg"}}]
beside:
  - {apiVersion: barmancloud.cnpg.io/v1, kind: ObjectStore, metadata: {name: new}, spec: {configuration: {destinationPath: "s3://pg/"}}}
want:
  mistakes: recovers from the archive that it writes to, which CloudNativePG refuses because it is not empty
---
object:
  apiVersion: postgresql.cnpg.io/v1
  kind: Cluster
  spec:
    backup: {barmanObjectStore: {destinationPath: "s3://pg"}}
    bootstrap: {recovery: {source: example}}
    externalClusters: [{name: example, plugin: {parameters: {barmanObjectName: old}}}]
beside:
  - {apiVersion: barmancloud.cnpg.io/v1, kind: ObjectStore, metadata: {name: old}, spec: {configuration: {destinationPath: "s3://pg/"}}}
want:
  mistakes: recovers from the archive that it writes to, which CloudNativePG refuses because it is not empty
---
object:
  apiVersion: postgresql.cnpg.io/v1
  kind: Cluster
  spec:
    plugins: [{parameters: {barmanObjectName: new}}]
    bootstrap: {recovery: {source: example}}
    externalClusters: [{name: example, plugin: {parameters: {barmanObjectName: old}}}]
beside:
  - {apiVersion: barmancloud.cnpg.io/v1, kind: ObjectStore, metadata: {name: old}, spec: {configuration: {destinationPath: "s3://pg/"}}}
  - {apiVersion: barmancloud.cnpg.io/v1, kind: ObjectStore, metadata: {name: new}, spec: {configuration: {destinationPath: "s3://pg/"}}}
want:
  mistakes: recovers from the archive that it writes to, which CloudNativePG refuses because it is not empty
---
object:
  apiVersion: postgresql.cnpg.io/v1
  kind: Cluster
  spec:
    plugins: [{parameters: {barmanObjectName: new}}]
    bootstrap: {recovery: {source: example}}
    externalClusters: [{name: example, plugin: {parameters: {barmanObjectName: old}}}]
beside:
  - {apiVersion: barmancloud.cnpg.io/v1, kind: ObjectStore, metadata: {name: old}, spec: {configuration: {destinationPath: "s3://pg/"}}}
  - {apiVersion: barmancloud.cnpg.io/v1, kind: ObjectStore, metadata: {name: new}, spec: {configuration: {destinationPath: "s3://pg/", endpointURL: "https://s3.example.com"}}}
want:
  mistakes: archives under a fixed name, which works once, because the next cluster finds that archive not empty
---
object:
  apiVersion: postgresql.cnpg.io/v1
  kind: Cluster
  spec:
    plugins: [{parameters: {barmanObjectName: new}}]
    bootstrap: {recovery: {source: example}}
    externalClusters: [{name: example, barmanObjectStore: {destinationPath: "s3://pg", serverName: first}}]
beside:
  - {apiVersion: barmancloud.cnpg.io/v1, kind: ObjectStore, metadata: {name: new}, spec: {configuration: {destinationPath: "s3://pg/"}}}
want:
  mistakes: archives under a fixed name, which works once, because the next cluster finds that archive not empty
