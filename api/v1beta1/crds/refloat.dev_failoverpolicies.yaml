---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.21.0
  name: failoverpolicies.refloat.dev
spec:
  group: refloat.dev
  names:
    categories:
    - dr
    kind: FailoverPolicy
    listKind: FailoverPolicyList
    plural: failoverpolicies
    shortNames:
    - fpol
    singular: failoverpolicy
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.planRef.name
      name: Plan
      type: string
    - jsonPath: .spec.mode
      name: Mode
      type: string
    - jsonPath: .status.conditions[?(@.type=="ClusterHealthy")].status
      name: Healthy
      type: string
    - jsonPath: .status.conditions[?(@.type=="Armed")].status
      name: Armed
      type: string
    - jsonPath: .status.conditions[?(@.type=="Armed")].reason
      name: Reason
      type: string
    - jsonPath: .status.outages[0].run
      name: Run
      type: string
    - jsonPath: .status.conditions[?(@.type=="ClusterHealthy")].message
      name: Signals
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].message
      name: Status
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1beta1
    schema:
      openAPIV3Schema:
        description: |-
          FailoverPolicy watches the cluster of a plan. When the cluster is dead, it creates a run that a
          user approves, or one that starts at once. It does not act while another run or Cluster API works
          on the cluster, or while many clusters look dead, because then the fault is probably in the
          network or the management cluster.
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
            description: Spec sets when a cluster counts as dead and what Refloat
              does then.
            properties:
              cooldown:
                default: 1h
                description: |-
                  Cooldown is the minimum time between two runs of the policy. After a run that was withdrawn
                  before it changed anything, it is at most five minutes.
                format: duration
                pattern: ^(0|(\d{1,3}w)?(\d{1,4}d)?(\d{1,4}h)?(\d{1,4}m)?(\d{1,4}s)?|-?(\d{1,6}(\.\d+)?h)?(\d{1,7}(\.\d+)?m)?(\d{1,9}(\.\d+)?s)?(\d{1,9}(\.\d+)?[muµn]s)?)$
                type: string
                x-kubernetes-validations:
                - message: must be at least 0s and at most 7d
                  rule: self >= duration('0s') && self <= duration('168h')
              maxAttempts:
                default: 2
                description: MaxAttempts is the maximum number of runs for one outage.
                format: int32
                maximum: 10
                minimum: 1
                type: integer
              maxUnhealthyClusters:
                anyOf:
                - type: integer
                - type: string
                default: 30%
                description: |-
                  MaxUnhealthyClusters is how many of all watched clusters may look dead: a number, or a
                  percentage, rounded down. One cluster may always look dead. With more, the breaker stops the policy,
                  because a fault in the network or the management cluster is more likely.
                x-kubernetes-int-or-string: true
                x-kubernetes-validations:
                - message: must be a number of at least 1, or 0% to 100%
                  rule: 'type(self) == int ? int(self) >= 1 && int(self) <= 10000
                    : string(self).matches(''^([0-9]|[1-9][0-9]|100)%$'')'
              mode:
                default: Propose
                description: Mode is Propose (a user must approve each run) or Automatic
                  (runs start without approval).
                enum:
                - Propose
                - Automatic
                type: string
              planRef:
                description: |-
                  PlanRef names a plan in the same namespace. The policy watches its cluster. If a plan has
                  several policies, only the oldest one acts.
                properties:
                  name:
                    description: Name of the plan.
                    maxLength: 253
                    minLength: 1
                    type: string
                required:
                - name
                type: object
              standbyRef:
                description: StandbyRef names the plan whose cluster takes over in
                  a failover. Without it, the policy rebuilds the dead cluster.
                properties:
                  name:
                    description: Name of the plan.
                    maxLength: 253
                    minLength: 1
                    type: string
                required:
                - name
                type: object
              suspend:
                description: Suspend stops all checks and new runs of the policy.
                type: boolean
              unhealthy:
                default: {}
                description: Unhealthy sets when the cluster counts as dead.
                properties:
                  for:
                    default: 12s
                    description: For is how long the signals must fail without interruption.
                    format: duration
                    pattern: ^(0|(\d{1,3}w)?(\d{1,4}d)?(\d{1,4}h)?(\d{1,4}m)?(\d{1,4}s)?|-?(\d{1,6}(\.\d+)?h)?(\d{1,7}(\.\d+)?m)?(\d{1,9}(\.\d+)?s)?(\d{1,9}(\.\d+)?[muµn]s)?)$
                    type: string
                    x-kubernetes-validations:
                    - message: must be at least 1s and at most 24h
                      rule: self >= duration('1s') && self <= duration('24h')
                  quorum:
                    description: Quorum is how many signals must fail at the same
                      time. The default is all of them.
                    format: int32
                    maximum: 16
                    minimum: 1
                    type: integer
                  recoverFor:
                    default: 30s
                    description: RecoverFor is how long fewer signals must fail before
                      the outage is over.
                    format: duration
                    pattern: ^(0|(\d{1,3}w)?(\d{1,4}d)?(\d{1,4}h)?(\d{1,4}m)?(\d{1,4}s)?|-?(\d{1,6}(\.\d+)?h)?(\d{1,7}(\.\d+)?m)?(\d{1,9}(\.\d+)?s)?(\d{1,9}(\.\d+)?[muµn]s)?)$
                    type: string
                    x-kubernetes-validations:
                    - message: must be at least 1s and at most 24h
                      rule: self >= duration('1s') && self <= duration('24h')
                  signals:
                    description: Signals are the health checks. The default is one
                      check of the API server.
                    items:
                      description: Signal is one health check. Set exactly one of
                        its types.
                      properties:
                        apiServer:
                          description: APIServer checks whether the API server of
                            the cluster is ready and can write a Lease.
                          type: object
                        condition:
                          description: |-
                            Condition is a condition of the Cluster that Cluster API sets. The signal fails while it is
                            False.
                          enum:
                          - RemoteConnectionProbe
                          - ControlPlaneAvailable
                          - WorkersAvailable
                          - InfrastructureReady
                          type: string
                        http:
                          description: HTTP checks a URL that the cluster serves,
                            or that of a prober at another site.
                          properties:
                            secretRef:
                              description: |-
                                SecretRef names a Secret in the namespace of the policy with ca.crt (a private CA) and token
                                (sent as bearer token). Both are optional.
                              properties:
                                name:
                                  description: Name of the Secret.
                                  maxLength: 253
                                  minLength: 1
                                  type: string
                              required:
                              - name
                              type: object
                            status:
                              description: Status is the expected HTTP status code.
                                The default is any code from 200 to 299.
                              format: int32
                              maximum: 599
                              minimum: 100
                              type: integer
                            url:
                              description: URL to request.
                              maxLength: 1024
                              type: string
                              x-kubernetes-validations:
                              - message: must be an http or https address without
                                  credentials
                                rule: self.matches('^https?://[^/?#@]+([/?][^#@]*)?$')
                          required:
                          - url
                          type: object
                        interval:
                          default: 1.5s
                          description: Interval between two checks of the API server
                            or the URL.
                          format: duration
                          pattern: ^(0|(\d{1,3}w)?(\d{1,4}d)?(\d{1,4}h)?(\d{1,4}m)?(\d{1,4}s)?|-?(\d{1,6}(\.\d+)?h)?(\d{1,7}(\.\d+)?m)?(\d{1,9}(\.\d+)?s)?(\d{1,9}(\.\d+)?[muµn]s)?)$
                          type: string
                          x-kubernetes-validations:
                          - message: must be at least 1s and at most 10m
                            rule: self >= duration('1s') && self <= duration('10m')
                        name:
                          description: Name of the signal, for status and reports.
                          maxLength: 63
                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                          type: string
                        unreachableAfter:
                          default: 45s
                          description: |-
                            UnreachableAfter is how long the server must not answer before the signal fails. If it
                            refuses connections or reports that it is not ready, the signal fails at once. No answer can
                            also mean a slow server or a network problem.
                          format: duration
                          pattern: ^(0|(\d{1,3}w)?(\d{1,4}d)?(\d{1,4}h)?(\d{1,4}m)?(\d{1,4}s)?|-?(\d{1,6}(\.\d+)?h)?(\d{1,7}(\.\d+)?m)?(\d{1,9}(\.\d+)?s)?(\d{1,9}(\.\d+)?[muµn]s)?)$
                          type: string
                          x-kubernetes-validations:
                          - message: must be at least 1s and at most 24h
                            rule: self >= duration('1s') && self <= duration('24h')
                      required:
                      - name
                      type: object
                      x-kubernetes-validations:
                      - message: set exactly one of apiServer, condition and http
                        rule: '(has(self.apiServer) ? 1 : 0) + (has(self.condition)
                          ? 1 : 0) + (has(self.http) ? 1 : 0) == 1'
                    maxItems: 16
                    type: array
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                type: object
                x-kubernetes-validations:
                - message: quorum must not be greater than the number of signals
                  rule: '!has(self.quorum) || !has(self.signals) || self.quorum <=
                    size(self.signals)'
                - message: the interval of a signal must not be longer than for, because
                    the signal must fail more than once in that time
                  rule: '!has(self.signals) || !has(self.__for__) || self.signals.all(s,
                    has(s.condition) || !has(s.interval) || s.interval <= self.__for__)'
                - message: quorum must be 1 without signals, because Refloat then
                    only checks the API server
                  rule: '!has(self.quorum) || has(self.signals) || self.quorum ==
                    1'
            required:
            - planRef
            type: object
            x-kubernetes-validations:
            - message: standbyRef and planRef must be different plans
              rule: '!has(self.standbyRef) || self.standbyRef.name != self.planRef.name'
          status:
            description: Status is the observed state of a policy.
            properties:
              cluster:
                description: |-
                  Cluster is the watched cluster while it is expected to be up. Refloat reports an outage if it disappears,
                  and continues to watch it if its management cluster does not answer.
                properties:
                  endpoint:
                    description: Endpoint of the API server, as host:port.
                    maxLength: 300
                    type: string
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
                description: Conditions include ClusterHealthy and Armed.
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
                maxItems: 16
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              lastRequestedAt:
                description: LastRequestedAt is when the policy last created a run.
                format: date-time
                type: string
              observedGeneration:
                description: ObservedGeneration is the generation of the spec that
                  this status is for.
                format: int64
                minimum: 0
                type: integer
              outages:
                description: |-
                  Outages are the last outages, newest first. Only the first can be unresolved. The others are kept so that a
                  receiver that was down can be told about them.
                items:
                  description: Outage is an outage of a cluster.
                  properties:
                    attempts:
                      description: Attempts is the number of runs that the policy
                        created for this outage.
                      format: int32
                      type: integer
                    clusterUID:
                      description: ClusterUID is the UID of the dead Cluster.
                      type: string
                    confirmedAt:
                      description: ConfirmedAt is when they had failed for long enough.
                      format: date-time
                      type: string
                    overAt:
                      description: OverAt is when the cluster had worked again for
                        long enough, or no longer existed.
                      format: date-time
                      type: string
                    plan:
                      description: 'Plan is the plan of the dead cluster: that of
                        the policy, or the standby that was active for it.'
                      maxLength: 253
                      type: string
                    resolution:
                      description: Resolution says how the outage ended.
                      maxLength: 1024
                      type: string
                    resolvedAt:
                      description: ResolvedAt is when users had a cluster again, or
                        when the policy stopped waiting for that.
                      format: date-time
                      type: string
                    result:
                      description: Result is how that run ended. It is empty until
                        then. Only after Failed does the policy make another attempt.
                      enum:
                      - Succeeded
                      - Failed
                      - Cancelled
                      type: string
                    run:
                      description: Run is the last run that the policy created.
                      maxLength: 253
                      type: string
                    since:
                      description: Since is when enough signals started to fail.
                      format: date-time
                      type: string
                    untouched:
                      description: Untouched is true if that run or the outage ended
                        before the run changed anything.
                      type: boolean
                  required:
                  - clusterUID
                  - confirmedAt
                  - since
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
              signals:
                description: Signals is the result of each signal when one of them
                  last changed.
                items:
                  description: SignalStatus is the result of one signal.
                  properties:
                    message:
                      description: Message says what the last probe found.
                      maxLength: 1024
                      type: string
                    name:
                      description: Name of the signal.
                      maxLength: 63
                      type: string
                    since:
                      description: Since is when the signal changed to this state.
                      format: date-time
                      type: string
                    state:
                      description: State is Healthy, Failing, Silent or Unknown.
                      enum:
                      - Healthy
                      - Failing
                      - Silent
                      - Unknown
                      type: string
                  required:
                  - name
                  - since
                  - state
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
