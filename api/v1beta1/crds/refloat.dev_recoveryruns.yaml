---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.21.0
  name: recoveryruns.refloat.dev
spec:
  group: refloat.dev
  names:
    categories:
    - dr
    kind: RecoveryRun
    listKind: RecoveryRunList
    plural: recoveryruns
    shortNames:
    - rrun
    singular: recoveryrun
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.planRef.name
      name: Plan
      type: string
    - jsonPath: .spec.operation
      name: Operation
      type: string
    - jsonPath: .status.phase
      name: Phase
      type: string
    - jsonPath: .status.conditions[?(@.type=="Succeeded")].status
      name: Succeeded
      type: string
    - jsonPath: .status.conditions[?(@.type=="Succeeded")].reason
      name: Reason
      type: string
    - jsonPath: .status.pinned.commit
      name: Commit
      priority: 1
      type: string
    - jsonPath: .status.waiting.for
      name: Waiting for
      priority: 1
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1beta1
    schema:
      openAPIV3Schema:
        description: RecoveryRun carries out one operation on the cluster of a plan.
          Its spec is immutable, except for cancel.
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
              Spec is the operation to carry out. It is a union: operation decides which of rebuild, drill and failover may be
              set. Only cancel can be changed.
            properties:
              cancel:
                description: Cancel ends the run. A deletion that was sent continues.
                properties:
                  reason:
                    description: Reason is stored in the report.
                    maxLength: 1024
                    minLength: 1
                    type: string
                required:
                - reason
                type: object
              drill:
                description: Drill has the options of a Drill.
                properties:
                  keep:
                    description: |-
                      Keep is how long the drill keeps its copy after the result, also after a failure. Cancel the run to
                      delete the copy sooner.
                    format: duration
                    pattern: ^(0|(\d{1,3}w)?(\d{1,4}d)?(\d{1,4}h)?(\d{1,4}m)?(\d{1,4}s)?|-?(\d{1,6}(\.\d+)?h)?(\d{1,7}(\.\d+)?m)?(\d{1,9}(\.\d+)?s)?(\d{1,9}(\.\d+)?[muµn]s)?)$
                    type: string
                    x-kubernetes-validations:
                    - message: must be longer than 0s and at most 7d
                      rule: self > duration('0s') && self <= duration('168h')
                  rehearses:
                    description: |-
                      Rehearses names a plan whose failover to planRef the drill rehearses. The drill calls the drillURL of
                      each hook of that plan, and changes neither cluster.
                    properties:
                      name:
                        description: Name of the plan.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - name
                    type: object
                type: object
              expect:
                description: Expect describes the cluster that the run deletes or
                  fences.
                properties:
                  cluster:
                    description: Cluster is the name of the cluster. The run fails
                      if the plan has another.
                    maxLength: 63
                    type: string
                  clusterUID:
                    description: |-
                      ClusterUID is the UID of the Cluster object. The run deletes or fences no other Cluster. Without
                      it, the run fails if a Cluster exists, so a Rebuild only starts a cluster that is down.
                    maxLength: 128
                    type: string
                  state:
                    description: |-
                      State is Alive (drain the cluster, and apply all teardown rules), Unreachable (accept data loss, but
                      fail if its API server answers) or Dead (accept data loss, even if it answers). The default is
                      Unreachable for a Failover or Failback, and otherwise Alive.
                    enum:
                    - Alive
                    - Unreachable
                    - Dead
                    type: string
                type: object
              failover:
                description: Failover names the plan whose cluster takes over. It
                  is required for Failover and Failback.
                properties:
                  to:
                    description: To names the plan whose cluster takes over. For a
                      Failback, it is planRef.
                    properties:
                      name:
                        description: Name of the plan.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - name
                    type: object
                required:
                - to
                type: object
              operation:
                description: |-
                  Operation is Rebuild (delete and recreate the cluster), Teardown (delete it), Drill (test a
                  rebuild on a temporary copy), Failover (switch to the cluster of another plan) or Failback
                  (switch back).
                enum:
                - Rebuild
                - Teardown
                - Drill
                - Failover
                - Failback
                type: string
              overrides:
                description: |-
                  Overrides lists protections to ignore: Holds (delete the cluster although a Hold protects it),
                  Unrecoverable (delete it although it cannot be rebuilt) and Loss (delete it although objects or data
                  would be lost, or cannot be read). They require reason and requestedBy, and are stored in the report.
                items:
                  description: Override is a protection of the cluster that a run
                    ignores.
                  enum:
                  - Holds
                  - Unrecoverable
                  - Loss
                  type: string
                maxItems: 3
                type: array
                x-kubernetes-list-type: set
              planRef:
                description: PlanRef names a plan in the same namespace.
                properties:
                  name:
                    description: Name of the plan.
                    maxLength: 253
                    minLength: 1
                    type: string
                required:
                - name
                type: object
              point:
                description: |-
                  Point makes the run use a recovery point instead of Git and chart servers. An empty object chooses
                  the best point, which is usually what the cluster ran last.
                properties:
                  before:
                    description: Before excludes the points of this time and later.
                    format: date-time
                    type: string
                  commit:
                    description: Commit is the hash of the point's commit, or at least
                      its first 7 digits.
                    maxLength: 40
                    pattern: ^[0-9a-f]{7,40}$
                    type: string
                  compromised:
                    description: Compromised makes a drill act as if the plan were
                      marked as compromised since the time of before.
                    type: boolean
                  name:
                    description: Name of the point, as refloat get points shows it.
                    maxLength: 25
                    pattern: ^[0-9]{8}T[0-9]{6}Z-[0-9a-f]{8}$
                    type: string
                type: object
              proposal:
                description: Proposal is set if a FailoverPolicy created the run.
                properties:
                  evidence:
                    description: Evidence tells the approver what each signal found.
                    items:
                      maxLength: 1024
                      type: string
                    maxItems: 16
                    type: array
                    x-kubernetes-list-type: atomic
                  name:
                    description: Name of the policy, in the namespace of the run.
                    maxLength: 253
                    minLength: 1
                    type: string
                  needsApproval:
                    description: NeedsApproval makes the run wait for approval, even
                      if the plan does not require it.
                    type: boolean
                  outageSince:
                    description: OutageSince is when the outage started. If it ends
                      early, so does the run.
                    format: date-time
                    type: string
                  uid:
                    description: UID of the policy.
                    type: string
                required:
                - name
                - outageSince
                - uid
                type: object
              reason:
                description: Reason is stored in the report.
                maxLength: 1024
                type: string
              rebuild:
                description: Rebuild has the options of a Rebuild.
                properties:
                  again:
                    description: Again rebuilds the cluster even if another run rebuilt
                      it from the same manifests within the last hour.
                    type: boolean
                  retryOf:
                    description: |-
                      RetryOf names a failed Rebuild of the same plan that created its cluster. This run continues
                      with that cluster instead of deleting it, and uses the commit that the plan refers to now.
                    maxLength: 253
                    type: string
                type: object
              requestedBy:
                description: RequestedBy is the user who creates the run, and cannot
                  approve it.
                maxLength: 1024
                type: string
              schedule:
                description: Schedule is set if a schedule created the run.
                properties:
                  authors:
                    description: |-
                      Authors cannot approve the run. The first last changed the schedule. The others did so before a restore of the
                      management cluster, or chose the time with refloat wake --for. If the first is unknown, the list is empty and no one
                      can approve the run.
                    items:
                      maxLength: 1024
                      type: string
                    maxItems: 17
                    type: array
                    x-kubernetes-list-type: atomic
                  concurrency:
                    description: Concurrency is the maximum number of runs of the
                      schedule at the same time. 0 means no limit.
                    format: int32
                    minimum: 0
                    type: integer
                  due:
                    description: Due is when the run must start.
                    format: date-time
                    type: string
                  name:
                    description: Name of the schedule, in the namespace of the run.
                    maxLength: 253
                    minLength: 1
                    type: string
                  nominal:
                    description: Nominal is the local time without an offset, such
                      as 2026-03-29T02:30.
                    maxLength: 16
                    type: string
                  priority:
                    description: Priority of the run in the queue. Runs with a higher
                      priority start first.
                    format: int32
                    type: integer
                  readyBy:
                    description: ReadyBy is when the cluster must be verified.
                    format: date-time
                    type: string
                  startBy:
                    description: StartBy is the latest start. The default is one day
                      after the run's creation.
                    format: date-time
                    type: string
                  timetable:
                    description: Timetable is a digest. If the timetable of the schedule
                      changes, the run ends.
                    maxLength: 64
                    type: string
                  uid:
                    description: UID of the schedule.
                    type: string
                required:
                - due
                - name
                - nominal
                - uid
                type: object
              skipped:
                description: |-
                  Skipped is set if the controller repeats a run whose commit did not come up. This run uses
                  a recovery point. For a rebuild, expect.clusterUID is the Cluster that the failed run left.
                properties:
                  commit:
                    description: Commit is empty if it could not be fetched.
                    maxLength: 64
                    type: string
                  message:
                    description: Message says why, and names the author of the commit.
                    maxLength: 1024
                    type: string
                required:
                - message
                type: object
            required:
            - operation
            - planRef
            type: object
            x-kubernetes-validations:
            - message: only spec.cancel of a run can change; create another run
              rule: self.planRef == oldSelf.planRef && self.operation == oldSelf.operation
            - message: only spec.cancel of a run can change; create another run
              rule: '(has(self.reason) ? self.reason : "") == (has(oldSelf.reason)
                ? oldSelf.reason : "") && (has(self.requestedBy) ? self.requestedBy
                : "") == (has(oldSelf.requestedBy) ? oldSelf.requestedBy : "") &&
                (has(self.overrides) ? self.overrides : []) == (has(oldSelf.overrides)
                ? oldSelf.overrides : [])'
            - message: only spec.cancel of a run can change; create another run
              rule: '(has(self.expect) && has(self.expect.cluster) ? self.expect.cluster
                : "") == (has(oldSelf.expect) && has(oldSelf.expect.cluster) ? oldSelf.expect.cluster
                : "") && (has(self.expect) && has(self.expect.clusterUID) ? self.expect.clusterUID
                : "") == (has(oldSelf.expect) && has(oldSelf.expect.clusterUID) ?
                oldSelf.expect.clusterUID : "") && (has(self.expect) && has(self.expect.state)
                ? self.expect.state : "") == (has(oldSelf.expect) && has(oldSelf.expect.state)
                ? oldSelf.expect.state : "")'
            - message: only spec.cancel of a run can change; create another run
              rule: '(has(self.rebuild) && has(self.rebuild.retryOf) ? self.rebuild.retryOf
                : "") == (has(oldSelf.rebuild) && has(oldSelf.rebuild.retryOf) ? oldSelf.rebuild.retryOf
                : "") && (has(self.rebuild) && has(self.rebuild.again) ? self.rebuild.again
                : false) == (has(oldSelf.rebuild) && has(oldSelf.rebuild.again) ?
                oldSelf.rebuild.again : false)'
            - message: only spec.cancel of a run can change; create another run
              rule: '(has(self.drill) && has(self.drill.rehearses) && has(self.drill.rehearses.name)
                ? self.drill.rehearses.name : "") == (has(oldSelf.drill) && has(oldSelf.drill.rehearses)
                && has(oldSelf.drill.rehearses.name) ? oldSelf.drill.rehearses.name
                : "") && (has(self.drill) && has(self.drill.keep) ? self.drill.keep
                : duration(''0s'')) == (has(oldSelf.drill) && has(oldSelf.drill.keep)
                ? oldSelf.drill.keep : duration(''0s''))'
            - message: only spec.cancel of a run can change; create another run
              rule: has(self.failover) == has(oldSelf.failover) && (!has(self.failover)
                || self.failover == oldSelf.failover)
            - message: only spec.cancel of a run can change; create another run
              rule: has(self.point) == has(oldSelf.point) && (!has(self.point) ||
                self.point == oldSelf.point)
            - message: only spec.cancel of a run can change; create another run
              rule: has(self.proposal) == has(oldSelf.proposal) && (!has(self.proposal)
                || self.proposal == oldSelf.proposal)
            - message: only spec.cancel of a run can change; create another run
              rule: has(self.schedule) == has(oldSelf.schedule) && (!has(self.schedule)
                || self.schedule == oldSelf.schedule)
            - message: only spec.cancel of a run can change; create another run
              rule: has(self.skipped) == has(oldSelf.skipped) && (!has(self.skipped)
                || self.skipped == oldSelf.skipped)
            - message: a cancellation cannot be changed or removed
              rule: '!has(oldSelf.cancel) || has(self.cancel) && self.cancel == oldSelf.cancel'
            - message: only a Rebuild can have rebuild
              rule: '!has(self.rebuild) || self.operation == ''Rebuild'''
            - message: only a Drill can have drill
              rule: '!has(self.drill) || self.operation == ''Drill'''
            - message: a Failover or Failback requires failover; other operations
                do not allow it
              rule: (self.operation in ['Failover', 'Failback']) == has(self.failover)
            - message: failover.to must be planRef for a Failback, and another plan
                for a Failover
              rule: '!has(self.failover) || (self.operation == ''Failback'') == (self.failover.to.name
                == self.planRef.name)'
            - message: drill.rehearses names the plan that fails over, and planRef
                the one that takes over
              rule: '(has(self.drill) && has(self.drill.rehearses) && has(self.drill.rehearses.name)
                ? self.drill.rehearses.name : "") != self.planRef.name'
            - message: only a Failover or Failback can have expect.state Dead; for
                a Rebuild, use Unreachable
              rule: '(has(self.expect) && has(self.expect.state) ? self.expect.state
                : "") != ''Dead'' || has(self.failover)'
            - message: a Teardown, a Drill and a retry cannot have expect.state Unreachable
              rule: '(has(self.expect) && has(self.expect.state) ? self.expect.state
                : "") != ''Unreachable'' || has(self.failover) || self.operation ==
                ''Rebuild'' && !(has(self.rebuild) && has(self.rebuild.retryOf))'
            - message: a Teardown and a retry cannot have point
              rule: '!has(self.point) || self.operation != ''Teardown'' && !(has(self.rebuild)
                && has(self.rebuild.retryOf))'
            - message: only a Drill with point.before can have point.compromised;
                for other runs, mark the plan with refloat rebuild --compromised
              rule: '!has(self.point) || !has(self.point.compromised) || !self.point.compromised
                || self.operation == ''Drill'' && has(self.point.before)'
            - message: overrides need a reason and requestedBy
              rule: '!has(self.overrides) || size(self.overrides) == 0 || has(self.reason)
                && size(self.reason) > 0 && has(self.requestedBy) && size(self.requestedBy)
                > 0'
          status:
            description: Status is the record of a run. A restarted controller continues
              the run from it.
            properties:
              approval:
                description: Approval that the run needs, if its plan requires one.
                properties:
                  approvedAt:
                    description: ApprovedAt is when the run accepted the approval.
                    format: date-time
                    type: string
                  approvedBy:
                    description: ApprovedBy is the user who approved.
                    maxLength: 1024
                    type: string
                  digest:
                    description: Digest of the plan, operation, commit, manifests
                      and the UID of the Cluster to delete.
                    maxLength: 128
                    type: string
                  name:
                    description: Name of the RunApproval that the run used.
                    maxLength: 253
                    type: string
                  reason:
                    description: Reason from the approval.
                    maxLength: 1024
                    type: string
                required:
                - digest
                type: object
              blockers:
                description: Blockers that the run ignored.
                items:
                  description: Finding is a problem that blocks a rebuild or puts
                    it at risk.
                  properties:
                    check:
                      description: Check that found it, as one CamelCase word.
                      maxLength: 63
                      type: string
                    message:
                      description: Message is the problem and how to fix it.
                      maxLength: 1024
                      type: string
                    severity:
                      description: Severity is Blocker if a rebuild would fail, and
                        Warning otherwise.
                      enum:
                      - Blocker
                      - Warning
                      type: string
                  required:
                  - check
                  - message
                  - severity
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
              calls:
                description: Calls lists the calls of hooks and hubs, in order.
                items:
                  description: CallRecord is one call of a hook or a hub, with all
                    its attempts.
                  properties:
                    message:
                      description: Message is the answer, such as 204 No Content,
                        or the last error.
                      maxLength: 1024
                      type: string
                    name:
                      description: |-
                        Name of the hub or the hook. A hook is named fence or switch-NAME. The last attempt of a fence that a user
                        waived is named fence-again.
                      maxLength: 80
                      type: string
                    outcome:
                      description: |-
                        Outcome is Done, Refused or TimedOut. It is empty while the call is in progress, and if the run stopped
                        waiting for it. The call may have taken effect then.
                      enum:
                      - Done
                      - Refused
                      - TimedOut
                      type: string
                    startedAt:
                      description: StartedAt is recorded before the first attempt.
                      format: date-time
                      type: string
                    step:
                      description: Step is Fence or Switch for a hook of spec.failover,
                        and Detach, Reattach, Announce or Register for a hub.
                      enum:
                      - Fence
                      - Switch
                      - Detach
                      - Reattach
                      - Announce
                      - Register
                      type: string
                    warning:
                      description: Warning is what needs attention although the call
                        succeeded, such as violated policies.
                      maxLength: 1024
                      type: string
                  required:
                  - name
                  - startedAt
                  - step
                  type: object
                maxItems: 48
                type: array
                x-kubernetes-list-type: atomic
              compromised:
                description: Compromised is the cluster that the run isolates and
                  replaces, but does not delete.
                properties:
                  name:
                    description: Name of the Cluster object.
                    maxLength: 63
                    type: string
                  uid:
                    description: UID of the Cluster object.
                    type: string
                required:
                - name
                - uid
                type: object
              conditions:
                description: Conditions include Succeeded, which is the result of
                  the run.
                items:
                  description: Condition contains details for one aspect of the current
                    state of this API Resource.
                  properties:
                    lastTransitionTime:
                      description: |-
                        lastTransitionTime is the last time the condition transitioned from one status to another.
                        This should be when the underlying condition changed.  If that is not known, then using the time when the API field changed is acceptable.
                      format: date-time
                      type: string
                    message:
                      description: |-
                        message is a human readable message indicating details about the transition.
                        This may be an empty string.
                      maxLength: 32768
                      type: string
                    observedGeneration:
                      description: |-
                        observedGeneration represents the .metadata.generation that the condition was set based upon.
                        For instance, if .metadata.generation is currently 12, but the .status.conditions[x].observedGeneration is 9, the condition is out of date
                        with respect to the current state of the instance.
                      format: int64
                      minimum: 0
                      type: integer
                    reason:
                      description: |-
                        reason contains a programmatic identifier indicating the reason for the condition's last transition.
                        Producers of specific condition types may define expected values and meanings for this field,
                        and whether the values are considered a guaranteed API.
                        The value should be a CamelCase string.
                        This field may not be empty.
                      maxLength: 1024
                      minLength: 1
                      pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
                      type: string
                    status:
                      description: status of the condition, one of True, False, Unknown.
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                      type: string
                    type:
                      description: type of condition in CamelCase or in foo.example.com/CamelCase.
                      maxLength: 316
                      pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$
                      type: string
                  required:
                  - lastTransitionTime
                  - message
                  - reason
                  - status
                  - type
                  type: object
                maxItems: 32
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              consequences:
                description: |-
                  Consequences say what the run deletes, what takes over, what happens to each volume, and how much is lost. The
                  preflight writes them if the run needs approval.
                items:
                  maxLength: 4096
                  type: string
                maxItems: 8
                type: array
                x-kubernetes-list-type: atomic
              data:
                description: Data summarizes the last backup that the run took, and
                  later what it restored. The report lists each backup.
                properties:
                  lostWrites:
                    description: |-
                      LostWrites is the measured RPO: the longest time whose writes a restored backup lacks. It is not set if
                      that is unknown for one of them.
                    type: string
                  restored:
                    description: Restored is true if the new cluster has the data
                      of the backups.
                    type: boolean
                  summary:
                    description: Summary says in one sentence what was done, and what
                      was not checked.
                    maxLength: 4096
                    type: string
                required:
                - summary
                type: object
              deletion:
                description: Deletion is about the previous cluster. In a drill, which
                  has none, it is about the target.
                properties:
                  drain:
                    description: Drain is the record of the drain before the deletion.
                    properties:
                      backedUp:
                        description: BackedUp is true when the last backup is complete,
                          or none is needed. Nothing is released before.
                        type: boolean
                      finishedAt:
                        description: FinishedAt is when the drain ended.
                        format: date-time
                        type: string
                      found:
                        description: |-
                          Found is the number of external resources when the drain started: load balancers, volumes,
                          DNS names, machines, cloud resources and clusters.
                        format: int32
                        type: integer
                      left:
                        description: Left lists the first leftovers.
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
                      leftCount:
                        description: LeftCount is the number of external resources
                          that may be left over.
                        format: int32
                        type: integer
                      message:
                        description: Message describes the outcome.
                        maxLength: 4096
                        type: string
                      newest:
                        description: |-
                          Newest is the creation time of the newest object to drain, by the clock of the cluster.
                          Refloat ignores objects that are created later.
                        format: date-time
                        type: string
                      outcome:
                        description: Outcome is how the drain ended.
                        enum:
                        - NothingToDo
                        - Drained
                        - TimedOut
                        - Unreachable
                        - Skipped
                        type: string
                      paused:
                        description: Paused is how long the run has waited for Refloat
                          since StartedAt. It extends the time limit.
                        type: string
                      resumedAt:
                        description: ResumedAt is when Refloat restarted Flux and
                          Argo CD because the cluster was not deleted.
                        format: date-time
                        type: string
                      startedAt:
                        description: StartedAt is recorded before Refloat changes
                          the first object.
                        format: date-time
                        type: string
                    required:
                    - startedAt
                    type: object
                  objects:
                    description: |-
                      Objects names the objects on the management cluster that are deleted with the cluster, and why
                      they belong to the plan.
                    items:
                      maxLength: 400
                      type: string
                    maxItems: 24
                    type: array
                    x-kubernetes-list-type: atomic
                  requestedAt:
                    description: |-
                      RequestedAt is recorded before Refloat sends the deletion of the Cluster. It is removed if the run fails
                      before the deletion takes effect.
                    format: date-time
                    type: string
                type: object
              downSince:
                description: DownSince is the first failed probe of the outage that
                  the run ends, if a FailoverPolicy saw one.
                format: date-time
                type: string
              epoch:
                description: |-
                  Epoch counts the controller processes that took over this run. A process that finds a higher
                  epoch than its own stops working on the run.
                format: int64
                type: integer
              failover:
                description: Failover is the record of a Failover or Failback.
                properties:
                  activeEpoch:
                    description: |-
                      ActiveEpoch is the epoch that this failover has in the ClusterRecord of the primary cluster. It is one more
                      than the record had when the run started.
                    format: int64
                    type: integer
                  fence:
                    description: |-
                      Fence is Started from when the ClusterRecord has this failover, and then Fenced, Nothing (there was no
                      cluster to stop) or Unfenced (a user waived it). While it is empty, the old cluster is untouched.
                    enum:
                    - Started
                    - Fenced
                    - Nothing
                    - Unfenced
                    type: string
                  fromAlive:
                    description: FromAlive is true if the API server of the old cluster
                      answered in the preflight. Holds then protect it.
                    type: boolean
                  fromCompromisedSince:
                    description: FromCompromisedSince is set if that plan was marked
                      as compromised when the run started.
                    format: date-time
                    type: string
                  fromIdle:
                    description: |-
                      FromIdle is true if the failover that this run reverts ended before it sent users to the old cluster or
                      created anything there. Then this run does not change that cluster.
                    type: boolean
                  fromManagementUID:
                    description: |-
                      FromManagementUID is the UID of the kube-system namespace of that plan's management cluster. It is
                      empty if the plan names none, or if that cluster did not answer in the preflight.
                    type: string
                  fromPlan:
                    description: FromPlan names the plan whose cluster was active
                      when the run started. Its spec is in pinned.fromPlan.
                    maxLength: 253
                    type: string
                  fromPlanUID:
                    description: FromPlanUID is the UID of that plan.
                    type: string
                  primaryCluster:
                    description: PrimaryCluster is the name of the Cluster of the
                      primary plan.
                    maxLength: 63
                    type: string
                  standby:
                    description: Standby is true if the cluster that takes over existed
                      and was verified.
                    type: boolean
                  toPlanUID:
                    description: ToPlanUID is the UID of the plan in spec.failover.to.
                      Its spec is in pinned.plan.
                    type: string
                  waiverDigest:
                    description: |-
                      WaiverDigest is set if the fence did not succeed. A RunApproval with this digest lets the run continue, and the
                      message of the phase Fence then says who gave it and why.
                    maxLength: 128
                    type: string
                required:
                - activeEpoch
                - fromPlan
                - fromPlanUID
                - primaryCluster
                - toPlanUID
                type: object
              failure:
                description: |-
                  Failure is why the run fails. A drill records it before it deletes its cluster, so that the
                  result survives a restart.
                properties:
                  cause:
                    description: |-
                      Cause is one CamelCase word that narrows the reason down. For TimedOut, it is the reason why
                      the run waited.
                    maxLength: 64
                    type: string
                  message:
                    description: Message is one sentence that names the object, and
                      the file and line or field.
                    maxLength: 8192
                    type: string
                  phase:
                    description: Phase that failed.
                    maxLength: 32
                    type: string
                  reason:
                    description: Reason is one CamelCase word for programs.
                    maxLength: 64
                    minLength: 1
                    type: string
                  remedy:
                    description: Remedy lists what to do before the next run. It is
                      empty if the message says that itself.
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                required:
                - message
                - phase
                - reason
                type: object
              fallbackCause:
                description: FallbackCause says why the commit did not come up, if
                  the run is repeated from a recovery point.
                maxLength: 1024
                type: string
              finishedAt:
                description: FinishedAt is when the run ended.
                format: date-time
                type: string
              gitOpsOwners:
                description: GitOpsOwners would recreate the cluster, so the run suspends
                  them while it is deleted.
                items:
                  description: |-
                    GitOpsOwner is a Flux Kustomization or HelmRelease, or an Argo CD Application, that applies the
                    Cluster API manifests of a cluster to the management cluster.
                  properties:
                    cluster:
                      description: Cluster is the name of the cluster.
                      maxLength: 253
                      type: string
                    kind:
                      description: Kind is Kustomization, HelmRelease or Application.
                      type: string
                    name:
                      description: Name of the owner.
                      type: string
                    namespace:
                      description: Namespace of the owner.
                      type: string
                    outcome:
                      description: Outcome says at the end of the run whether the
                        owner was resumed, or why not.
                      type: string
                    suspended:
                      description: Suspended is true after the run made sure that
                        the owner applies nothing.
                      type: boolean
                  required:
                  - cluster
                  - kind
                  - name
                  - namespace
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
              loss:
                description: Loss says whether and when the previous cluster was checked
                  for losses. The report lists them.
                properties:
                  at:
                    description: At is when the cluster was read, or when a repeated
                      check ended.
                    format: date-time
                    type: string
                  going:
                    description: |-
                      Going is true if that did not matter because the Cluster was already being deleted. If it
                      still exists later, Refloat checks it again.
                    type: boolean
                  unreadable:
                    description: Unreadable is why the cluster could not be read.
                      It is empty if it was read.
                    maxLength: 1024
                    type: string
                type: object
              observedGeneration:
                description: ObservedGeneration is the generation of the spec that
                  this status is for.
                format: int64
                minimum: 0
                type: integer
              overriddenHolds:
                description: OverriddenHolds names the holds that were in force when
                  the run deleted the cluster. The report has their reasons.
                items:
                  maxLength: 253
                  type: string
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
              phase:
                description: Phase is a summary for users.
                maxLength: 32
                type: string
              phases:
                description: Phases that the run has started, in order.
                items:
                  description: PhaseRecord is a phase that a run has started.
                  properties:
                    finishedAt:
                      description: FinishedAt is when the phase ended.
                      format: date-time
                      type: string
                    message:
                      description: Message is the result of the phase.
                      maxLength: 4096
                      type: string
                    name:
                      description: Name of the phase.
                      maxLength: 32
                      type: string
                    paused:
                      description: |-
                        Paused is how long the phase waited for the controller or for a TeardownBudget. This
                        time does not count towards the time limit of the phase.
                      type: string
                    startedAt:
                      description: StartedAt is when the phase began.
                      format: date-time
                      type: string
                  required:
                  - name
                  - startedAt
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
              pinned:
                description: Pinned are the inputs of the run. Later changes in Git
                  or in the plan do not affect them.
                properties:
                  author:
                    description: Author is the name in the commit. Git does not check
                      it.
                    maxLength: 256
                    type: string
                  borrowed:
                    description: Borrowed names an existing cloud resource that the
                      provider changes for a drill and does not restore.
                    type: string
                  clusterDigest:
                    description: ClusterDigest is the SHA-256 of the rendered Cluster
                      API manifests.
                    maxLength: 64
                    type: string
                  commit:
                    description: Commit is the full hash.
                    maxLength: 64
                    type: string
                  compromisedSince:
                    description: CompromisedSince is the time from which the run trusts
                      neither Git nor the earlier cluster.
                    format: date-time
                    type: string
                  fallbackFrom:
                    description: |-
                      FallbackFrom is the first phase whose failure a recovery point could avoid: Provision if that point has other
                      Cluster API manifests, and otherwise Waves. It is empty if no run follows a failure.
                    maxLength: 32
                    type: string
                  fromPlan:
                    description: |-
                      FromPlan is a copy of the spec of the plan that a failover leaves, also if a drill only rehearses that. Its
                      teardown rules apply to the fence. Its field failover is that of the primary plan.
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  frozenSecret:
                    description: |-
                      FrozenSecret is the name of a Secret with random values that charts generated, such as
                      passwords. With it, they stay the same after a restart. It is empty if there are none.
                    maxLength: 253
                    type: string
                  managementUID:
                    description: |-
                      ManagementUID is the UID of the kube-system namespace of the other management cluster. It is
                      empty if the plan has none.
                    type: string
                  objects:
                    description: Objects is the number of rendered objects.
                    format: int32
                    type: integer
                  oldCAFingerprint:
                    description: |-
                      OldCAFingerprint is the SHA-256 of the CA certificate of the previous or compromised cluster. It is set if the new
                      cluster must get another one.
                    maxLength: 64
                    type: string
                  otherServers:
                    description: OtherServers are the private addresses of other clusters'
                      API servers, to which the pods of a drill cannot connect.
                    items:
                      maxLength: 64
                      type: string
                    maxItems: 256
                    type: array
                    x-kubernetes-list-type: atomic
                  plan:
                    description: Plan is a copy of the spec of the plan. The run uses
                      it until it ends.
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  planAuthors:
                    description: |-
                      PlanAuthors cannot approve the run. The first last changed spec.teardown of the plan whose cluster the run
                      deletes. The others changed that plan before a restore of the management cluster.
                    items:
                      maxLength: 1024
                      type: string
                    maxItems: 17
                    type: array
                    x-kubernetes-list-type: atomic
                  planGeneration:
                    description: PlanGeneration is the generation of the plan that
                      was copied.
                    format: int64
                    type: integer
                  planUID:
                    description: PlanUID is the UID of the plan that was copied.
                    type: string
                  point:
                    description: |-
                      Point names the recovery point that the commit, the charts and the paths of the plan come from. The
                      condition FromRecoveryPoint says why.
                    maxLength: 25
                    type: string
                  promotedBy:
                    description: |-
                      PromotedBy is the user who last changed the promoted commit of the plan whose cluster the run
                      deletes, if recorded. This user cannot approve the run.
                    maxLength: 1024
                    type: string
                  rebuildDigest:
                    description: |-
                      RebuildDigest is the SHA-256 of the manifests that a rebuild would use. It is the same for a drill
                      and a rebuild of the same manifests.
                    maxLength: 64
                    type: string
                  ref:
                    description: Ref that pointed to the commit. The report says where
                      the commit came from, and who signed it.
                    maxLength: 512
                    type: string
                  renderDigest:
                    description: RenderDigest is the SHA-256 of the rendered workloads.
                    maxLength: 64
                    type: string
                  sources:
                    description: |-
                      Sources are the charts, other Git repositories and OCI artifacts that were fetched. After a restart, the
                      run uses the same revisions. Remote files of kustomizations are listed, but downloaded again.
                    items:
                      description: |-
                        PinnedSource is a Helm chart, repository or artifact that the manifests request, and the revision that was
                        fetched.
                      properties:
                        chart:
                          description: Chart is the name of a chart. It is empty if
                            the URL is the chart itself.
                          maxLength: 256
                          type: string
                        digest:
                          description: Digest of the archive of a chart, or of the
                            layer of an artifact.
                          maxLength: 128
                          type: string
                        requested:
                          description: Requested version or reference, such as "1.x"
                            or "branch main".
                          maxLength: 512
                          type: string
                        revision:
                          description: 'Revision that was fetched: a commit, or the
                            digest of an OCI manifest.'
                          maxLength: 128
                          type: string
                        url:
                          description: URL, as in the manifests.
                          maxLength: 2048
                          type: string
                        version:
                          description: Version that was fetched. Only charts have
                            one.
                          maxLength: 256
                          type: string
                      required:
                      - url
                      type: object
                    maxItems: 384
                    type: array
                    x-kubernetes-list-type: atomic
                  suspension:
                    description: Suspension is set if GitOps is suspended in the cluster
                      of the run.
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
                    type: object
                  unpromoted:
                    description: Unpromoted is why no recovery point proves the commit
                      of a plan with spec.source.promotedFrom.
                    maxLength: 1024
                    type: string
                  waves:
                    description: Waves is the number of waves of the workloads.
                    format: int32
                    type: integer
                required:
                - clusterDigest
                - commit
                - objects
                - plan
                - planGeneration
                - planUID
                - renderDigest
                - waves
                type: object
              previous:
                description: Previous is the cluster that the run deletes, if there
                  was one.
                properties:
                  kubeSystemUID:
                    description: |-
                      KubeSystemUID is the UID of the kube-system namespace in the cluster. It identifies the
                      cluster.
                    type: string
                  name:
                    description: Name of the Cluster object in the namespace of the
                      run.
                    maxLength: 253
                    type: string
                  simulated:
                    description: Simulated is true if the cluster runs no containers.
                    type: boolean
                  uid:
                    description: UID of the Cluster object.
                    type: string
                required:
                - name
                type: object
              progress:
                description: Progress of the current phase.
                properties:
                  applied:
                    description: Applied is the number of objects that were applied.
                    format: int32
                    type: integer
                  healthy:
                    description: Healthy is the number of objects that are healthy.
                    format: int32
                    type: integer
                  notProvable:
                    description: NotProvable is the number of objects whose health
                      cannot be shown, for example on simulated nodes.
                    format: int32
                    type: integer
                  total:
                    description: Total is the number of objects to apply.
                    format: int32
                    type: integer
                  wave:
                    description: Wave is the earliest incomplete wave, starting with
                      1.
                    format: int32
                    type: integer
                required:
                - applied
                - healthy
                - notProvable
                - total
                type: object
              recoveredAt:
                description: |-
                  RecoveredAt is when the cluster was verified. The recovery time ends here. For a failover
                  with switch hooks, it ends with the phase Switch.
                format: date-time
                type: string
              reportBytes:
                description: ReportBytes is the size of the final report, which is
                  in the ConfigMap NAME-report. It is not set without one.
                format: int64
                type: integer
              retried:
                description: Retried is the failed run that this run continues, or
                  repeats from a recovery point.
                properties:
                  name:
                    description: Name of the run.
                    maxLength: 253
                    type: string
                  startedAt:
                    description: StartedAt is when the first attempt started. The
                      recovery time counts from here.
                    format: date-time
                    type: string
                required:
                - name
                - startedAt
                type: object
              startedAt:
                description: StartedAt is when the run got the lock of its cluster.
                format: date-time
                type: string
              target:
                description: Target is the cluster that the run creates.
                properties:
                  kubeSystemUID:
                    description: |-
                      KubeSystemUID is the UID of the kube-system namespace in the cluster. It identifies the
                      cluster.
                    type: string
                  name:
                    description: Name of the Cluster object in the namespace of the
                      run.
                    maxLength: 253
                    type: string
                  simulated:
                    description: Simulated is true if the cluster runs no containers.
                    type: boolean
                  uid:
                    description: UID of the Cluster object.
                    type: string
                required:
                - name
                type: object
              verification:
                description: Verification is the summary of the comparison with the
                  rendering. The report has the details.
                properties:
                  matched:
                    description: Matched is the number of objects, out of pinned.objects,
                      that exist with all rendered fields.
                    format: int32
                    type: integer
                  skipped:
                    description: Skipped is the number of objects that need not exist,
                      by a rule in the repository.
                    format: int32
                    type: integer
                required:
                - matched
                type: object
              waiting:
                description: Waiting is what the run is waiting for now.
                properties:
                  for:
                    description: For is one sentence that names the object.
                    maxLength: 1024
                    type: string
                  reason:
                    description: Reason is one CamelCase word for programs. It is
                      empty for the ordinary wait of a phase.
                    maxLength: 64
                    type: string
                  run:
                    description: Run is the run that has the lock, with the reason
                      Locked.
                    maxLength: 253
                    type: string
                  since:
                    description: Since is when the wait began.
                    format: date-time
                    type: string
                  until:
                    description: Until is when the run fails if it is still waiting.
                    format: date-time
                    type: string
                required:
                - for
                - since
                type: object
            type: object
        required:
        - spec
        type: object
    selectableFields:
    - jsonPath: .spec.planRef.name
    - jsonPath: .spec.operation
    - jsonPath: .status.finishedAt
    - jsonPath: .status.target.kubeSystemUID
    served: true
    storage: true
    subresources:
      status: {}
