name: Crunchy Postgres for Kubernetes
source: github.com/CrunchyData/postgres-operator; only kinds and the fields of PostgresCluster were checked
kinds:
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
