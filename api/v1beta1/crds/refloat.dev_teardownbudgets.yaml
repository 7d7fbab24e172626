---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.21.0
  name: teardownbudgets.refloat.dev
spec:
  group: refloat.dev
  names:
    categories:
    - dr
    kind: TeardownBudget
    listKind: TeardownBudgetList
    plural: teardownbudgets
    shortNames:
    - rbudget
    singular: teardownbudget
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.clusters
      name: Clusters
      type: integer
    - jsonPath: .status.down
      name: Down
      type: integer
    - jsonPath: .spec.maxDown
      name: Max down
      type: string
    - jsonPath: .spec.maxPerHour
      name: Max per hour
      type: integer
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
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
          TeardownBudget limits how many clusters runs may delete within an hour, and how many may be down
          at the same time. Drills are not counted.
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
            description: Spec selects plans and sets their limits.
            properties:
              maxDown:
                anyOf:
                - type: integer
                - type: string
                description: |-
                  MaxDown is how many clusters of the selected plans may be down at the same time: a number, or
                  a percentage, rounded down. Clusters that are down for another reason count, too.
                x-kubernetes-int-or-string: true
                x-kubernetes-validations:
                - message: must be a number from 0 to 10000 or a percentage from 0%
                    to 100%
                  rule: 'type(self) == int ? self >= 0 && self <= 10000 : self.matches(''^(100|[1-9]?[0-9])%$'')'
              maxPerHour:
                description: |-
                  MaxPerHour is the maximum number of clusters that runs may delete within any hour. 0 allows
                  none.
                format: int32
                maximum: 500
                minimum: 0
                type: integer
              planSelector:
                description: |-
                  PlanSelector selects plans in the namespace of the budget by their labels. An empty selector
                  selects all plans.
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
              waitFor:
                default: 1h
                description: |-
                  WaitFor is how long a run waits for a slot before it fails. With 0s it fails immediately. A run that has
                  begun to drain its cluster does not wait.
                format: duration
                pattern: ^(0|(\d{1,3}w)?(\d{1,4}d)?(\d{1,4}h)?(\d{1,4}m)?(\d{1,4}s)?|-?(\d{1,6}(\.\d+)?h)?(\d{1,7}(\.\d+)?m)?(\d{1,9}(\.\d+)?s)?(\d{1,9}(\.\d+)?[muµn]s)?)$
                type: string
                x-kubernetes-validations:
                - message: must be at least 0s and at most 7d
                  rule: self >= duration('0s') && self <= duration('168h')
            required:
            - planSelector
            type: object
            x-kubernetes-validations:
            - message: set maxPerHour, maxDown or both
              rule: has(self.maxPerHour) || has(self.maxDown)
          status:
            description: Status shows how much of the budget is used.
            properties:
              clusters:
                description: Clusters is the number of clusters of the selected plans,
                  whether they exist or not.
                format: int32
                type: integer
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
                maxItems: 32
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              down:
                description: Down is how many of them do not work, or may be deleted
                  by a run at any moment.
                format: int32
                type: integer
              observedGeneration:
                description: ObservedGeneration is the generation of the spec that
                  this status is for.
                format: int64
                minimum: 0
                type: integer
              slots:
                description: Slots are the runs that use the budget. A run takes a
                  slot before it changes its cluster.
                items:
                  description: TeardownSlot is the use of a budget by one run.
                  properties:
                    cluster:
                      description: Cluster that the run deletes.
                      maxLength: 253
                      type: string
                    deletedAt:
                      description: DeletedAt is when the run recorded the deletion,
                        if known.
                      format: date-time
                      type: string
                    finished:
                      description: Finished is true when the run has ended or was
                        deleted.
                      type: boolean
                    run:
                      description: Run is the name of the run.
                      maxLength: 253
                      type: string
                    uid:
                      description: UID of the run.
                      type: string
                  required:
                  - cluster
                  - run
                  - uid
                  type: object
                maxItems: 512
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
