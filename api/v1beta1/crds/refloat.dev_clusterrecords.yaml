---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.21.0
  name: clusterrecords.refloat.dev
spec:
  group: refloat.dev
  names:
    categories:
    - dr
    kind: ClusterRecord
    listKind: ClusterRecordList
    plural: clusterrecords
    shortNames:
    - rrecord
    singular: clusterrecord
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.plans[0]
      name: Plan
      type: string
    - jsonPath: .spec.holder.name
      name: Holder
      type: string
    - jsonPath: .spec.active.cluster
      name: Active
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1beta1
    schema:
      openAPIV3Schema:
        description: |-
          ClusterRecord is what Refloat remembers about the cluster of the same name. It outlives runs, plans
          and the Cluster itself. The controller writes it. Delete it only when you no longer use the name.
        properties:
          apiVersion:
            description: |-
              APIVersion defines the versioned schema of this representation of an object.
              Servers should convert recognized schemas to the latest internal value, and
              may reject unrecognized values.
              More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources
            type: string
          kind:
            description: |-
              Kind is a string value representing the REST resource this object represents.
              Servers may infer this from the endpoint the client submits requests to.
              Cannot be updated.
              In CamelCase.
              More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds
            type: string
          metadata:
            type: object
          spec:
            description: |-
              Spec has the facts about a cluster. As in a Lease, they are not a status, because nothing could observe them again,
              and backup tools drop a status.
            properties:
              active:
                description: Active says which cluster serves the users of this one.
                  The first failover sets it.
                properties:
                  cluster:
                    description: Cluster is the name of the active cluster.
                    maxLength: 63
                    minLength: 1
                    type: string
                  epoch:
                    description: Epoch increases with each failover, before a cluster
                      is touched. A cluster with a lower epoch is not active.
                    format: int64
                    type: integer
                  pending:
                    description: Pending is a failover that has begun and not ended.
                      The active cluster may be fenced already.
                    properties:
                      cluster:
                        description: Cluster is the name of the cluster that takes
                          over.
                        maxLength: 63
                        minLength: 1
                        type: string
                      clusterDigest:
                        description: |-
                          ClusterDigest identifies the Cluster API manifests of the cluster that takes over. It is empty if no run may
                          continue with that cluster, because it was replaced or deleted.
                        maxLength: 256
                        type: string
                      clusterUID:
                        description: ClusterUID is the UID of the Cluster that the
                          failed run created or found.
                        type: string
                      plan:
                        description: Plan is the plan of the cluster that takes over.
                        maxLength: 253
                        minLength: 1
                        type: string
                      run:
                        description: Run is the run that began the failover.
                        properties:
                          name:
                            description: Name of the run.
                            maxLength: 253
                            pattern: ^[a-z0-9][-.a-z0-9]*$
                            type: string
                          uid:
                            description: UID of the run, because names can be used
                              again.
                            type: string
                        required:
                        - name
                        - uid
                        type: object
                      stage:
                        description: Stage says what became of the cluster that takes
                          over.
                        enum:
                        - Begun
                        - Unknown
                        - Untouched
                        - Touched
                        - CommitFailed
                        type: string
                      startedAt:
                        description: StartedAt is when that run started, or the one
                          that it continued.
                        format: date-time
                        type: string
                    required:
                    - cluster
                    - plan
                    - run
                    - startedAt
                    type: object
                  plan:
                    description: Plan is the plan of the active cluster.
                    maxLength: 253
                    minLength: 1
                    type: string
                  run:
                    description: Run is the name of the last failover that ended.
                    maxLength: 253
                    type: string
                required:
                - cluster
                - epoch
                - plan
                type: object
              caKeysSavedAt:
                description: |-
                  CAKeysSavedAt is the time of the copy of the cluster's CA keys in the store. With spec.cluster.ca: Keep, no
                  cluster is created if the store lacks that copy. It is unset if the last cluster got new keys that were not saved.
                format: date-time
                type: string
              comparedUID:
                description: |-
                  ComparedUID is the UID of the last Cluster with which a drill compared its copy. A Cluster that Refloat did not
                  create is only deleted after such a drill.
                type: string
              compromise:
                description: |-
                  Compromise is set after an attack, for the compromised cluster and for its replacement. The command
                  refloat rebuild --compromised asks the controller to set it, and refloat cluster release to remove it.
                properties:
                  replacement:
                    description: Replacement is the name of the new cluster. The compromised
                      one is kept as evidence, and a plan that names it can only be
                      drilled.
                    maxLength: 50
                    minLength: 1
                    type: string
                  since:
                    description: Since is the earliest time at which the attack can
                      have begun.
                    format: date-time
                    type: string
                required:
                - replacement
                - since
                type: object
              deletedUID:
                description: DeletedUID is the UID of the last Cluster that a run
                  deleted. Any other Cluster that disappears is an outage.
                type: string
              failedCommit:
                description: |-
                  FailedCommit is the last commit that a rebuild or drill failed with. It is removed when a
                  later run succeeds with the same commit.
                properties:
                  clusterUID:
                    description: ClusterUID is the UID of the Cluster that the last
                      of these runs created.
                    type: string
                  commit:
                    description: Commit is the full hash. It is empty after the drill
                      of a second plan, which can have other manifests at that commit.
                    maxLength: 64
                    type: string
                  digest:
                    description: Digest identifies the manifests of the commit. Another
                      commit can have the same.
                    maxLength: 64
                    type: string
                  finishedAt:
                    description: FinishedAt is when the last of these runs ended.
                    format: date-time
                    type: string
                  message:
                    description: Message of the failure.
                    maxLength: 1024
                    type: string
                  run:
                    description: Run that failed.
                    maxLength: 253
                    type: string
                  tried:
                    description: |-
                      Tried has a digest for the run that failed, and one for each run from a recovery point that failed in its place.
                      It is that of the Cluster API manifests if the cluster did not start, and otherwise that of all manifests.
                      It is empty once another commit has come up.
                    items:
                      maxLength: 64
                      type: string
                    maxItems: 4
                    type: array
                    x-kubernetes-list-type: atomic
                required:
                - finishedAt
                - message
                - run
                type: object
              holder:
                description: Holder is the run that has the lock of the cluster. The
                  lock is free when that run is finished or gone.
                properties:
                  name:
                    description: Name of the run.
                    maxLength: 253
                    pattern: ^[a-z0-9][-.a-z0-9]*$
                    type: string
                  uid:
                    description: UID of the run, because names can be used again.
                    type: string
                required:
                - name
                - uid
                type: object
              incarnation:
                description: Incarnation is the Cluster that had this name when a
                  run last looked. It may be deleted since.
                properties:
                  kubeSystemUID:
                    description: KubeSystemUID is the UID of the kube-system namespace
                      in the cluster.
                    type: string
                  ledger:
                    description: |-
                      Ledger lists the load balancers, volumes and other external resources of the cluster when it
                      was last read. They may be left over if the cluster dies.
                    properties:
                      count:
                        description: Count is the total number of external resources.
                        format: int32
                        type: integer
                      resources:
                        description: Resources lists the first of them.
                        items:
                          description: Leftover is an external resource that may remain
                            after its cluster is deleted.
                          properties:
                            id:
                              description: ID of the resource outside of the cluster,
                                such as an IP address or a volume handle.
                              maxLength: 512
                              type: string
                            kept:
                              description: Kept is true if the resource stays on purpose,
                                by the policy of its object.
                              type: boolean
                            kind:
                              description: Kind is LoadBalancer, Volume, DNSName,
                                Machine, Device, CloudResource or Cluster.
                              type: string
                            object:
                              description: Object in the cluster that the resource
                                belongs to.
                              maxLength: 512
                              type: string
                            why:
                              description: Why the resource may be left over.
                              maxLength: 256
                              type: string
                          required:
                          - id
                          - kind
                          - object
                          type: object
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                      seenAt:
                        description: SeenAt is when Refloat last read the list from
                          the cluster.
                        format: date-time
                        type: string
                    required:
                    - count
                    - seenAt
                    type: object
                  rebuilt:
                    description: Rebuilt is set if a Rebuild created and verified
                      the cluster.
                    properties:
                      at:
                        description: At is when the cluster was verified.
                        format: date-time
                        type: string
                      clusterDigest:
                        description: ClusterDigest is the SHA-256 of the Cluster API
                          manifests among them.
                        maxLength: 64
                        type: string
                      commit:
                        description: Commit that the cluster was created from.
                        maxLength: 64
                        type: string
                      digest:
                        description: Digest of the rendered manifests of the commit.
                        maxLength: 256
                        type: string
                      planDigest:
                        description: PlanDigest identifies the spec of the plan that
                          the run used, apart from its teardown rules and its Git
                          reference.
                        type: string
                      point:
                        description: Point is the recovery point that the cluster
                          was created from instead of Git.
                        maxLength: 25
                        type: string
                      scheduled:
                        description: Scheduled is true if a schedule created the run.
                        type: boolean
                    required:
                    - at
                    - commit
                    type: object
                  recovered:
                    description: Recovered is true if a run has verified the cluster.
                    type: boolean
                  run:
                    description: |-
                      Run is the last run that verified the cluster. Until one has, it is the last run that tried. It is
                      empty for an imported cluster.
                    maxLength: 253
                    type: string
                  suspended:
                    description: Suspended is set while GitOps is suspended in the
                      cluster, because it was made from a recovery point.
                    properties:
                      afterAttack:
                        description: AfterAttack is true if only a user can release
                          the cluster.
                        type: boolean
                      avoid:
                        description: |-
                          Avoid is a commit that the run passed over, although it may pass the check of the plan. Neither it nor a commit
                          with the same manifests releases the cluster.
                        maxLength: 64
                        type: string
                      commit:
                        description: Commit that the cluster has.
                        maxLength: 64
                        type: string
                      message:
                        description: Message is why the last check of the plan did
                          not release the cluster, or did not finish that.
                        maxLength: 1024
                        type: string
                      releasedAt:
                        description: |-
                          ReleasedAt is when the controller decided to release the cluster. It then finishes the release, whatever
                          the branch has.
                        format: date-time
                        type: string
                    required:
                    - commit
                    type: object
                  uid:
                    description: UID of the Cluster object.
                    type: string
                required:
                - uid
                type: object
              keptSecrets:
                description: KeptSecrets are the Secrets of which the store must have
                  a copy.
                items:
                  description: KeptSecret names a Secret of the workload cluster.
                  properties:
                    name:
                      description: Name of the Secret.
                      maxLength: 253
                      pattern: ^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$
                      type: string
                    namespace:
                      description: Namespace of the Secret. Refloat creates it if
                        it does not exist.
                      maxLength: 63
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                      type: string
                  required:
                  - name
                  - namespace
                  type: object
                maxItems: 256
                type: array
                x-kubernetes-list-type: atomic
              leftovers:
                description: |-
                  Leftovers are the addresses and volumes that deleted clusters and drills may have left since then, the oldest
                  first. A new cluster must not request them.
                items:
                  description: RecordedLeftover is an external resource that a deleted
                    cluster may still use.
                  properties:
                    id:
                      description: ID is the address or the volume handle.
                      maxLength: 512
                      type: string
                    kind:
                      description: Kind is LoadBalancer or Volume.
                      maxLength: 32
                      type: string
                    leftAt:
                      description: LeftAt is when the run deleted the cluster, or
                        found that it was gone.
                      format: date-time
                      type: string
                    run:
                      description: Run that deleted the cluster.
                      maxLength: 253
                      type: string
                  required:
                  - id
                  - kind
                  - leftAt
                  - run
                  type: object
                maxItems: 256
                type: array
                x-kubernetes-list-type: atomic
              misdirectedDrill:
                description: |-
                  MisdirectedDrill names the copy of the last drill in whose place another cluster answered. Refloat does not
                  delete that Cluster, and starts no drill while it exists.
                maxLength: 63
                type: string
              plans:
                description: Plans are the plans that have rebuilt or deleted the
                  cluster, the latest first. Their holds outlive them.
                items:
                  maxLength: 253
                  minLength: 1
                  type: string
                maxItems: 9
                type: array
                x-kubernetes-list-type: atomic
              primaries:
                description: Primaries are the clusters from which a failover to this
                  one was started, now or earlier.
                items:
                  maxLength: 63
                  minLength: 1
                  type: string
                maxItems: 1024
                type: array
                x-kubernetes-list-type: set
              recoveredAt:
                description: RecoveredAt is when a run last verified a cluster of
                  this name. A drill does not count.
                format: date-time
                type: string
              requests:
                additionalProperties:
                  type: string
                description: |-
                  Requests has digests of the names and UIDs of earlier runs, by operation. Refloat refuses a run
                  that is created again.
                maxProperties: 16
                type: object
              storeID:
                description: |-
                  StoreID identifies the recovery points and the kept Secrets of the cluster in the store. The first run derives it
                  from the UID of this record. The command refloat cluster restore sets that of an earlier cluster.
                maxLength: 200
                type: string
            type: object
          status:
            description: Status is what schedules remember about a cluster. If it
              is lost, they continue with their next time.
            properties:
              schedules:
                description: Schedules has an entry for each schedule and each plan
                  of the cluster that it selects.
                items:
                  description: ScheduleRecord is what one schedule remembers about
                    one plan of a cluster.
                  properties:
                    changedAt:
                      description: ChangedAt is when that run finished.
                      format: date-time
                      type: string
                    measuredAt:
                      description: MeasuredAt is when the latest of these runs finished.
                      format: date-time
                      type: string
                    name:
                      description: Name of the schedule.
                      maxLength: 253
                      type: string
                    notified:
                      description: Notified is the local time of the last teardown
                        that users were notified of.
                      maxLength: 16
                      type: string
                    planUID:
                      description: PlanUID identifies the plan. The next plan of the
                        cluster continues with this entry.
                      type: string
                    recoveryTimes:
                      description: RecoveryTimes are the durations of the last rebuilds
                        and drills without their waits for users, the latest first.
                      items:
                        type: string
                      maxItems: 20
                      type: array
                      x-kubernetes-list-type: atomic
                    saved:
                      description: Saved is how long the cluster was down in total.
                        A night counts when the cluster returns.
                      type: string
                    since:
                      description: Since is when the schedule began to apply to the
                        plan. Earlier times do not count.
                      format: date-time
                      type: string
                    state:
                      description: State is how the last run that changed the cluster
                        left it.
                      enum:
                      - Up
                      - Down
                      - Broken
                      type: string
                    transitions:
                      description: Transitions has the last time that was handled
                        for each operation, and a time that is postponed.
                      items:
                        description: Transition is a time of a schedule and what became
                          of it.
                        properties:
                          at:
                            description: At is the instant of that time.
                            format: date-time
                            type: string
                          attempts:
                            description: Attempts is the number of runs for this time.
                            format: int32
                            type: integer
                          commit:
                            description: Commit is the one that the finished run used,
                              or that it was told to skip.
                            maxLength: 64
                            type: string
                          fallbackCause:
                            description: FallbackCause is why that commit did not
                              come up. If it is set, further runs for this time use
                              a recovery point instead.
                            type: string
                          finishedAt:
                            description: FinishedAt is when the run ended.
                            format: date-time
                            type: string
                          message:
                            description: Message explains the outcome, if needed.
                            maxLength: 256
                            type: string
                          nominal:
                            description: Nominal is the local time without an offset,
                              such as 2026-03-29T02:30.
                            maxLength: 16
                            type: string
                          operation:
                            description: Operation that was due.
                            enum:
                            - Rebuild
                            - Teardown
                            - Drill
                            type: string
                          outcome:
                            description: Outcome is what the schedule did.
                            enum:
                            - Requested
                            - Postponed
                            - Missed
                            - Skipped
                            - Superseded
                            - Unchanged
                            type: string
                          reason:
                            description: Reason is Held or Snoozed if a user caused
                              the outcome, and WouldLose if the run refused to lose
                              something.
                            maxLength: 64
                            type: string
                          result:
                            description: Result is how the run ended. It is empty
                              until then.
                            enum:
                            - Succeeded
                            - TooSlow
                            - DataTooOld
                            - Failed
                            - Yielded
                            - Aborted
                            type: string
                          run:
                            description: Run is the last of these runs.
                            maxLength: 253
                            type: string
                          startedAt:
                            description: StartedAt is when the finished run started.
                            format: date-time
                            type: string
                          until:
                            description: Until is when Refloat checks a postponed
                              time again, at the latest.
                            format: date-time
                            type: string
                        required:
                        - at
                        - nominal
                        - operation
                        - outcome
                        type: object
                      maxItems: 4
                      type: array
                      x-kubernetes-list-type: atomic
                  required:
                  - name
                  - planUID
                  - since
                  type: object
                maxItems: 128
                type: array
                x-kubernetes-list-type: atomic
            type: object
        type: object
    selectableFields:
    - jsonPath: .spec.incarnation.kubeSystemUID
    served: true
    storage: true
    subresources:
      status: {}
