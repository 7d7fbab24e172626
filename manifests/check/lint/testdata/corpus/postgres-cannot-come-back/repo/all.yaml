apiVersion: v1
kind: Namespace
metadata: {name: shop}
---
apiVersion: barmancloud.cnpg.io/v1
kind: ObjectStore
metadata: {name: store, namespace: shop}
spec:
  configuration:
    destinationPath: s3://backups/shop
    s3Credentials: {inheritFromIAMRole: true}
---
# Has backups, and comes back empty.
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: empty, namespace: shop}
spec:
  instances: 1
  storage: {size: 1Gi}
  plugins:
    - {name: barman-cloud.cloudnative-pg.io, isWALArchiver: true, parameters: {barmanObjectName: store}}
---
# Recovers from the archive that it writes to.
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: same, namespace: shop}
spec:
  instances: 1
  storage: {size: 1Gi}
  bootstrap: {recovery: {source: origin}}
  externalClusters:
    - name: origin
      plugin: {name: barman-cloud.cloudnative-pg.io, parameters: {barmanObjectName: store, serverName: same}}
  plugins:
    - {name: barman-cloud.cloudnative-pg.io, isWALArchiver: true, parameters: {barmanObjectName: store}}
---
# Was the primary before a switchover.
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: eu, namespace: shop}
spec:
  instances: 1
  storage: {size: 1Gi}
  bootstrap: {initdb: {database: app}}
  replica: {primary: us, source: us}
  externalClusters:
    - name: eu
      plugin: {name: barman-cloud.cloudnative-pg.io, parameters: {barmanObjectName: store, serverName: eu}}
    - name: us
      plugin: {name: barman-cloud.cloudnative-pg.io, parameters: {barmanObjectName: store, serverName: us}}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: clusters.postgresql.cnpg.io}
spec:
  group: postgresql.cnpg.io
  scope: Namespaced
  names: {kind: Cluster, plural: clusters}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: objectstores.barmancloud.cnpg.io}
spec:
  group: barmancloud.cnpg.io
  scope: Namespaced
  names: {kind: ObjectStore, plural: objectstores}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
