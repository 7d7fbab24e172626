# What Velero 1.18.3 and CloudNativePG 1.30.2 wrote, shortened.
location: {phase: Available, lastValidationTime: "2026-12-29T02:43:24Z"}
bucket read: {lastSyncedTime: "2026-12-29T02:43:24Z"}
backup:
  phase: Completed
  startTimestamp: "2026-12-29T02:42:53Z"
  completionTimestamp: "2026-12-29T02:43:09Z"
  expiration: "2027-01-28T02:42:53Z"
  progress: {itemsBackedUp: 41, totalItems: 41}
volume backup:
  phase: Completed
  startTimestamp: "2026-12-29T02:42:58Z"
  completionTimestamp: "2026-12-29T02:43:01Z"
  progress: {bytesDone: 540, totalBytes: 540}
  snapshotID: 5e2f849aa60b9fc0305d112f2a1fc243
restore:
  phase: Completed
  startTimestamp: "2026-12-29T02:44:34Z"
  completionTimestamp: "2026-12-29T02:44:47Z"
  progress: {itemsRestored: 22, totalItems: 22}
  warnings: 2
volume restore:
  phase: Completed
  startTimestamp: "2026-12-29T02:44:43Z"
  completionTimestamp: "2026-12-29T02:44:47Z"
  progress: {bytesDone: 540, totalBytes: 540}
database:
  phase: Cluster in healthy state
  currentPrimary: db-1
  readyInstances: 1
  instancesReportedState: {db-1: {isPrimary: true, timeLineID: 1}}
  conditions:
    - {type: Ready, status: "True", reason: ClusterIsReady, lastTransitionTime: "2026-12-29T02:42:50Z"}
    - {type: Initialized, status: "True", reason: BootstrapCompleted}
    - {type: ContinuousArchiving, status: "True", reason: ContinuousArchivingSuccess}
database backup:
  phase: completed
  method: plugin
  backupId: 20261229T024310
  startedAt: "2026-12-29T02:43:10Z"
  stoppedAt: "2026-12-29T02:43:18Z"

# The others follow the API types of their projects. They were not recorded.
standby:
  phase: Cluster in healthy state
  readyInstances: 1
  instancesReportedState: {db-1: {isPrimary: false}}
  conditions: [{type: Ready, status: "True", lastTransitionTime: "2026-12-29T02:27:53Z"}]
hibernated:
  readyInstances: null
  conditions:
    - {type: ContinuousArchiving, status: "True", reason: ContinuousArchivingSuccess}
    - {type: cnpg.io/hibernation, status: "True", reason: Hibernated}
synchronization:
  lastSyncStartTime: null
  lastSyncTime: "2026-12-29T02:43:05Z"
  lastSyncDuration: 12.5s
  latestMoverStatus: {result: Successful, logs: snapshot 0ff74383 saved}
destination:
  lastSyncTime: "2026-12-29T02:44:47Z"
  latestMoverStatus: {result: Successful, logs: restoring snapshot 0ff74383}
snapshot: {readyToUse: true, creationTime: "2026-12-29T02:42:53Z", restoreSize: 1Gi}
