---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.21.0
  name: notifiers.refloat.dev
spec:
  group: refloat.dev
  names:
    categories:
    - dr
    kind: Notifier
    listKind: NotifierList
    plural: notifiers
    singular: notifier
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.type
      name: Type
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      type: string
    - jsonPath: .status.lastSentAt
      name: Last sent
      type: date
    - jsonPath: .status.conditions[?(@.type=="Ready")].message
      name: Status
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1beta1
    schema:
      openAPIV3Schema:
        description: Notifier sends events about the plans of its namespace to one
          receiver, such as a Slack channel.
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
              Spec sets the receiver and the events that it gets. Without planRef, planSelector and scheduleRef, it gets the
              events of all plans in the namespace.
            properties:
              email:
                description: Email sets the sender and the recipients for type Email.
                properties:
                  from:
                    description: From is the sender, such as refloat@example.com.
                    maxLength: 254
                    minLength: 3
                    type: string
                  to:
                    description: To lists the recipients.
                    items:
                      maxLength: 254
                      type: string
                    maxItems: 16
                    minItems: 1
                    type: array
                    x-kubernetes-list-type: set
                required:
                - from
                - to
                type: object
              events:
                description: Events to send. The default is all of them, but without
                  Watchdog, and without TeardownNear and Switched for PagerDuty.
                items:
                  description: EventType is a kind of event that a Notifier sends.
                  enum:
                  - Outage
                  - ApprovalWaiting
                  - RunFailed
                  - FellBack
                  - NotAsBefore
                  - Unrecoverable
                  - RebuildLate
                  - DrillMissed
                  - TeardownNear
                  - Switched
                  - Watchdog
                  type: string
                maxItems: 16
                minItems: 1
                type: array
                x-kubernetes-list-type: set
              planRef:
                description: PlanRef limits the events to one plan.
                properties:
                  name:
                    description: Name of the plan.
                    maxLength: 253
                    minLength: 1
                    type: string
                required:
                - name
                type: object
              planSelector:
                description: PlanSelector limits the events to the plans with these
                  labels.
                properties:
                  matchExpressions:
                    description: matchExpressions is a list of label selector requirements.
                      The requirements are ANDed.
                    items:
                      description: |-
                        A label selector requirement is a selector that contains values, a key, and an operator that
                        relates the key and values.
                      properties:
                        key:
                          description: key is the label key that the selector applies
                            to.
                          type: string
                        operator:
                          description: |-
                            operator represents a key's relationship to a set of values.
                            Valid operators are In, NotIn, Exists and DoesNotExist.
                          type: string
                        values:
                          description: |-
                            values is an array of string values. If the operator is In or NotIn,
                            the values array must be non-empty. If the operator is Exists or DoesNotExist,
                            the values array must be empty. This array is replaced during a strategic
                            merge patch.
                          items:
                            type: string
                          type: array
                          x-kubernetes-list-type: atomic
                      required:
                      - key
                      - operator
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  matchLabels:
                    additionalProperties:
                      type: string
                    description: |-
                      matchLabels is a map of {key,value} pairs. A single {key,value} in the matchLabels
                      map is equivalent to an element of matchExpressions, whose key field is "key", the
                      operator is "In", and the values array contains only "value". The requirements are ANDed.
                    type: object
                type: object
                x-kubernetes-map-type: atomic
              scheduleRef:
                description: ScheduleRef limits the events to the plans of one schedule.
                properties:
                  name:
                    description: Name of the schedule.
                    maxLength: 253
                    minLength: 1
                    type: string
                required:
                - name
                type: object
              secretRef:
                description: |-
                  SecretRef names a Secret with the url of the receiver and its credentials. PagerDuty needs
                  routingKey instead of url, and a Webhook also needs the key that signs its requests.
                properties:
                  name:
                    description: Name of the Secret.
                    maxLength: 253
                    minLength: 1
                    type: string
                required:
                - name
                type: object
              type:
                description: Type is the kind of receiver.
                enum:
                - Slack
                - Teams
                - PagerDuty
                - Alertmanager
                - Webhook
                - Email
                type: string
            required:
            - secretRef
            - type
            type: object
            x-kubernetes-validations:
            - message: set at most one of planRef, planSelector and scheduleRef
              rule: '[has(self.planRef), has(self.planSelector), has(self.scheduleRef)].filter(x,
                x).size() <= 1'
            - message: type Email requires email; other types do not allow it
              rule: (self.type == 'Email') == has(self.email)
            - message: only the types Alertmanager and Webhook can get the event Watchdog
              rule: '!has(self.events) || !(''Watchdog'' in self.events) || self.type
                in [''Alertmanager'', ''Webhook'']'
          status:
            description: Status records what the receiver got, so that a restarted
              controller does not repeat it.
            properties:
              conditions:
                description: Conditions include Ready.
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
                maxItems: 8
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              lastSentAt:
                description: LastSentAt is when the receiver last accepted a notification.
                format: date-time
                type: string
              observedGeneration:
                description: ObservedGeneration is the generation of the spec that
                  this status is for.
                format: int64
                minimum: 0
                type: integer
              open:
                description: Open lists the sent events that get a second notification
                  when they end.
                items:
                  description: OpenEvent is an event whose end the receiver does not
                    know yet.
                  properties:
                    id:
                      description: ID of the event.
                      maxLength: 16
                      type: string
                    plan:
                      description: Plan that the event is about.
                      maxLength: 253
                      type: string
                    severity:
                      description: Severity with which the event was sent.
                      maxLength: 16
                      type: string
                    since:
                      description: Since is when the event began.
                      format: date-time
                      type: string
                    type:
                      description: Type of the event.
                      enum:
                      - Outage
                      - ApprovalWaiting
                      - RunFailed
                      - FellBack
                      - NotAsBefore
                      - Unrecoverable
                      - RebuildLate
                      - DrillMissed
                      - TeardownNear
                      - Switched
                      - Watchdog
                      type: string
                  required:
                  - id
                  - plan
                  - severity
                  - since
                  - type
                  type: object
                maxItems: 2000
                type: array
                x-kubernetes-list-type: atomic
              retryAt:
                description: RetryAt is when Refloat tries again if the last attempt
                  did not succeed.
                format: date-time
                type: string
              sent:
                description: Sent lists the IDs of the current events that the receiver
                  accepted.
                items:
                  maxLength: 16
                  type: string
                maxItems: 20000
                type: array
                x-kubernetes-list-type: atomic
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
