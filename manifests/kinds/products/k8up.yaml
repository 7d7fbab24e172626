name: K8up
source: github.com/k8up-io/k8up
kinds:
  - match: [Schedule.k8up.io, Backup.k8up.io]
    drill:
      omit: true
      rule: Backups
      why: its backups could be mistaken for those of the real cluster
---
object: {apiVersion: k8up.io/v1, kind: Schedule}
want:
  drill: is omitted
