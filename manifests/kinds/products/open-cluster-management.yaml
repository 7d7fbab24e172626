name: Open Cluster Management
ran: commit 00f84c32b (after 1.3.1), by hand
source: github.com/open-cluster-management-io
# These parts are code:
# - recovery/hub/ocm.go registers a cluster with a hub.
# - manifests/verify/klusterlet.go recognizes the objects of its agent.
kinds:
  # With deleteOption Orphan, the agent sets no owner (1.3.1).
  - match: ["*.*"]
    derived:
      - {by: [work-agent], unlessEdited: true, why: a ManifestWork of the hub delivers it}
  - match: [Klusterlet.operator.open-cluster-management.io]
    drill:
      omit: true
      rule: CloudResource
      why: it would join the hub under the name of the real cluster
  - match: [ManagedCluster.cluster.open-cluster-management.io, Restore.cluster.open-cluster-management.io]
    drill:
      omit: true
      rule: CloudResource
      why: it could take over a cluster of the real hub
  - match: [MultiClusterObservability.observability.open-cluster-management.io]
    drill:
      omit: true
      rule: CloudResource
      why: it would write to the object storage of the real cluster
  - match: [BackupSchedule.cluster.open-cluster-management.io]
    drill:
      omit: true
      rule: Backups
      why: it would write to the backup storage of the real cluster
---
object: {apiVersion: operator.open-cluster-management.io/v1, kind: Klusterlet}
want:
  drill: is omitted
---
object: {apiVersion: v1, kind: ConfigMap, metadata: {managedFields: [{manager: work-agent}]}}
want:
  derived: a ManifestWork of the hub delivers it
