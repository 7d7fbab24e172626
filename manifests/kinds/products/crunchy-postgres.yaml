name: Crunchy Postgres for Kubernetes
source: github.com/CrunchyData/postgres-operator; only kinds and the fields of PostgresCluster were checked
kinds:
  - match: [PostgresCluster.postgres-operator.crunchydata.com]
    backupServers: [spec.backups.pgbackrest.repos.s3.endpoint]
  - match: ["*.postgres-operator.crunchydata.com"]
    derivesSecrets: true
  # A recovery has its own repository in spec.dataSource. Versions before 5.7 refuse a cluster without backups.
  - match: [PostgresCluster.postgres-operator.crunchydata.com]
    drill:
      rule: Backups
      why: it would write to the archive of the real database, and delete its backups
      steps:
        - when: spec.?backups.pgbackrest.repos.orValue([]).exists(r, !has(r.volume))
          remove: [spec.backups]
        - when: spec.?standby.enabled.orValue(true) && has(spec.standby)
          omit: true
          why: it would follow the real database
    health:
      rules:
        - {when: "spec.?shutdown.orValue(false)", status: Healthy, message: it is shut down}
        - when: >-
            !has(status.instances) || status.instances.exists(i, i.?readyReplicas.orValue(0) == 0 || i.readyReplicas < i.?replicas.orValue(0))
          status: Progressing
          message: not all of its instances are ready
        - when: status.?conditions.orValue([]).exists(c, c.type == 'PGBackRestReplicaRepoReady' && c.status != 'True')
          status: Progressing
          message: its backup repository is not ready (condition PGBackRestReplicaRepoReady)
    # If stanza-create fails, v6.0.3 runs stanza-upgrade (internal/pgbackrest/pgbackrest.go).
    mistakes:
      - rule: kept-but-not-found
        when: >-
          !has(spec.dataSource) && !spec.?standby.enabled.orValue(has(spec.standby)) &&
          spec.backups.pgbackrest.repos.exists(r, has(r.s3) || has(r.gcs) || has(r.azure))
        message: has a repository outside of the cluster but does not recover from it, so it comes back empty and writes into the same repository
        fix: Set spec.dataSource.pgbackrest to the present repository.
---
object:
  apiVersion: postgres-operator.crunchydata.com/v1beta1
  kind: PostgresCluster
  spec: {backups: {pgbackrest: {repos: [{name: repo1, volume: {}}, {name: repo2, s3: {bucket: backups}}]}}}
want:
  createsSecret: example-pguser-example
  drill: loses spec.backups
---
object:
  apiVersion: postgres-operator.crunchydata.com/v1beta1
  kind: PostgresCluster
  spec: {backups: {pgbackrest: {repos: [{name: repo1, volume: {}}]}}}
want:
  drill: is unchanged
---
object: {apiVersion: postgres-operator.crunchydata.com/v1beta1, kind: PostgresCluster, spec: {standby: {repoName: repo1}}}
want:
  drill: is omitted
---
object:
  apiVersion: postgres-operator.crunchydata.com/v1beta1
  kind: PostgresCluster
  spec: {backups: {pgbackrest: {repos: [{name: repo1, s3: {bucket: backups}}]}}}
  status: {instances: [{name: a, replicas: 1}]}
want:
  mistakes: has a repository outside of the cluster but does not recover from it, so it comes back empty and writes into the same repository
  health: 'Progressing: not all of its instances are ready'
