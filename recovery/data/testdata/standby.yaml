# Changes postgres.yaml.
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: db, namespace: my-shop}
spec:
  bootstrap: {initdb: null, recovery: {source: main}}
  replica: {enabled: true, source: main}
  externalClusters: [{name: main, plugin: {name: barman-cloud.cloudnative-pg.io, parameters: {barmanObjectName: archive, serverName: main}}}]
