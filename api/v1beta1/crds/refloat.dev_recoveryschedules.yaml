---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.21.0
  name: recoveryschedules.refloat.dev
spec:
  group: refloat.dev
  names:
    categories:
    - dr
    kind: RecoverySchedule
    listKind: RecoveryScheduleList
    plural: recoveryschedules
    shortNames:
    - rsched
    singular: recoveryschedule
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.timeZone
      name: Zone
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      type: string
    - jsonPath: .spec.suspend
      name: Suspended
      type: boolean
    - jsonPath: .status.planCount
      name: Plans
      type: integer
    - jsonPath: .status.nextTeardown
      name: Next teardown
      type: string
    - jsonPath: .status.nextRebuild
      name: Next rebuild
      type: string
    - jsonPath: .status.nextDrill
      name: Next drill
      priority: 1
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1beta1
    schema:
      openAPIV3Schema:
        description: RecoverySchedule deletes clusters at set times and rebuilds them
          before they are needed.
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
              Spec sets when the clusters of the selected plans are deleted, rebuilt and drilled. A manual change of a cluster
              remains until the next time in the schedule.
            properties:
              calendar:
                description: Calendar lists holidays on which some operations are
                  skipped.
                properties:
                  exceptConfigMapRef:
                    description: |-
                      ExceptConfigMapRef names a ConfigMap in the namespace of the schedule, and the key with the
                      calendar.
                    properties:
                      key:
                        description: Key in the ConfigMap.
                        maxLength: 253
                        minLength: 1
                        type: string
                      name:
                        description: Name of the ConfigMap.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - key
                    - name
                    type: object
                  skips:
                    default:
                    - Rebuild
                    description: Skips lists the operations that are skipped during
                      events of the calendar.
                    items:
                      description: 'Direction is an operation that a schedule can
                        start: Teardown, Rebuild or Drill.'
                      enum:
                      - Rebuild
                      - Teardown
                      - Drill
                      type: string
                    maxItems: 3
                    minItems: 1
                    type: array
                    x-kubernetes-list-type: set
                  url:
                    description: URL of a calendar, fetched every six hours. If it
                      cannot be fetched, Refloat uses the last copy.
                    maxLength: 2048
                    type: string
                    x-kubernetes-validations:
                    - message: must start with https:// or http://
                      rule: self.matches('^https?://[^ ]+$')
                type: object
                x-kubernetes-validations:
                - message: set either exceptConfigMapRef or url
                  rule: has(self.exceptConfigMapRef) != has(self.url)
              concurrency:
                default: 20
                description: |-
                  Concurrency is the maximum number of runs of this schedule at the same time. Other runs wait
                  in a queue. 0 means no limit.
                format: int32
                maximum: 10000
                minimum: 0
                type: integer
              drill:
                description: Drill sets when the plans are drilled on temporary clusters.
                properties:
                  cron:
                    description: 'Cron is when to start the drills: minute, hour,
                      day of the month, month, weekday.'
                    maxLength: 256
                    type: string
                    x-kubernetes-validations:
                    - message: contains a time zone; set spec.timeZone instead
                      rule: '!self.contains(''TZ='')'
                    - message: '@every is not supported, because it has no fixed times;
                        use five fields: minute hour day-of-month month weekday'
                      rule: '!self.startsWith(''@every'')'
                    - message: 'must have five fields: minute hour day-of-month month
                        weekday'
                      rule: self.contains(':') || self.contains('TZ=') || self.startsWith('@')
                        || self.matches('^ *[^ ]+( +[^ ]+){4} *$')
                    - message: has an invalid field or name. Use minute 0-59, hour
                        0-23, day 1-31, month 1-12 or jan-dec, weekday 0-7 or sun-sat,
                        or one of @hourly, @daily, @midnight, @weekly, @monthly, @yearly,
                        @annually
                      rule: self.contains(':') || self.contains('TZ=') || self.startsWith('@every')
                        || !self.startsWith('@') && !self.matches('^ *[^ ]+( +[^ ]+){4}
                        *$') || self.matches('^ *(?:@(?:hourly|daily|midnight|weekly|monthly|yearly|annually)|(?:[*?]|(?:[0-5]?[0-9])(?:-(?:[0-5]?[0-9]))?)(?:/(?:0?[1-9]|[1-5][0-9]|60))?(?:,(?:[*?]|(?:[0-5]?[0-9])(?:-(?:[0-5]?[0-9]))?)(?:/(?:0?[1-9]|[1-5][0-9]|60))?)*
                        +(?:[*?]|(?:[01]?[0-9]|2[0-3])(?:-(?:[01]?[0-9]|2[0-3]))?)(?:/(?:0?[1-9]|1[0-9]|2[0-4]))?(?:,(?:[*?]|(?:[01]?[0-9]|2[0-3])(?:-(?:[01]?[0-9]|2[0-3]))?)(?:/(?:0?[1-9]|1[0-9]|2[0-4]))?)*
                        +(?:[*?]|(?:0?[1-9]|[12][0-9]|3[01])(?:-(?:0?[1-9]|[12][0-9]|3[01]))?)(?:/(?:0?[1-9]|[12][0-9]|3[01]))?(?:,(?:[*?]|(?:0?[1-9]|[12][0-9]|3[01])(?:-(?:0?[1-9]|[12][0-9]|3[01]))?)(?:/(?:0?[1-9]|[12][0-9]|3[01]))?)*
                        +(?:[*?]|(?:0?[1-9]|1[0-2]|(?i:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec))(?:-(?:0?[1-9]|1[0-2]|(?i:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)))?)(?:/(?:0?[1-9]|1[0-2]))?(?:,(?:[*?]|(?:0?[1-9]|1[0-2]|(?i:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec))(?:-(?:0?[1-9]|1[0-2]|(?i:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)))?)(?:/(?:0?[1-9]|1[0-2]))?)*
                        +(?:[*?]|(?:0?[0-7]|(?i:sun|mon|tue|wed|thu|fri|sat))(?:-(?:0?[0-7]|(?i:sun|mon|tue|wed|thu|fri|sat)))?)(?:/(?:0?[1-7]))?(?:,(?:[*?]|(?:0?[0-7]|(?i:sun|mon|tue|wed|thu|fri|sat))(?:-(?:0?[0-7]|(?i:sun|mon|tue|wed|thu|fri|sat)))?)(?:/(?:0?[1-7]))?)*)
                        *$')
                    - message: has a range that runs backwards, such as 5-1; use two
                        ranges
                      rule: self.contains(':') || self.findAll('[0-9]{1,2}-[0-9]{1,2}').all(r,
                        int(r.split('-')[0]) <= int(r.split('-')[1])) && self.lowerAscii().findAll('[a-z]{3}-[a-z]{3}').all(r,
                        'jan feb mar apr may jun jul aug sep oct nov dec sun mon tue
                        wed thu fri sat'.indexOf(r.substring(0, 3)) <= 'jan feb mar
                        apr may jun jul aug sep oct nov dec --- mon tue wed thu fri
                        sat sun'.indexOf(r.substring(4)))
                    - message: 'never fires: the month has no such day'
                      rule: '!self.matches(''^ *[^ ]+ +[^ ]+ +3[01](?:-31)?(?:,3[01](?:-31)?)*
                        +(?:0?2|(?i:feb))(?:,(?:0?2|(?i:feb)))* +[*?] *$'') && !self.matches(''^
                        *[^ ]+ +[^ ]+ +31 +(?:0?[2469]|11|(?i:feb|apr|jun|sep|nov))(?:,(?:0?[2469]|11|(?i:feb|apr|jun|sep|nov)))*
                        +[*?] *$'')'
                    - message: is not a list of times such as Mon-Thu 20:00, Fri 23:00
                      rule: '!self.contains('':'') || (self + '','').matches(''(?i)^(?:
                        *(?:(?:mon|tue|wed|thu|fri|sat|sun|(?:mon|tues|wednes|thurs|fri|satur|sun)day)(?:-(?:mon|tue|wed|thu|fri|sat|sun|(?:mon|tues|wednes|thurs|fri|satur|sun)day))?(?:,
                        *(?:mon|tue|wed|thu|fri|sat|sun|(?:mon|tues|wednes|thurs|fri|satur|sun)day)(?:-(?:mon|tue|wed|thu|fri|sat|sun|(?:mon|tues|wednes|thurs|fri|satur|sun)day))?)*
                        +)?(?:[01]?[0-9]|2[0-3]):[0-5][0-9] *,)+$'')'
                required:
                - cron
                type: object
              jitter:
                description: Jitter spreads the runs of several plans over this time.
                format: duration
                pattern: ^(0|(\d{1,3}w)?(\d{1,4}d)?(\d{1,4}h)?(\d{1,4}m)?(\d{1,4}s)?|-?(\d{1,6}(\.\d+)?h)?(\d{1,7}(\.\d+)?m)?(\d{1,9}(\.\d+)?s)?(\d{1,9}(\.\d+)?[muµn]s)?)$
                type: string
                x-kubernetes-validations:
                - message: must be between 0s and 6h
                  rule: self >= duration('0s') && self <= duration('6h')
              planRef:
                description: PlanRef names one plan in the namespace of the schedule.
                  Use either planRef or planSelector.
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
                description: PlanSelector selects up to 5,000 plans in the namespace
                  of the schedule by their labels.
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
              priority:
                description: Priority of the runs in the queue. Runs with a higher
                  priority start first.
                format: int32
                maximum: 1000
                minimum: -1000
                type: integer
              rebuild:
                description: Rebuild sets when the clusters are rebuilt.
                properties:
                  cron:
                    description: Cron is when to start the rebuild. Use either cron
                      or readyBy.
                    maxLength: 256
                    type: string
                    x-kubernetes-validations:
                    - message: contains a time zone; set spec.timeZone instead
                      rule: '!self.contains(''TZ='')'
                    - message: '@every is not supported, because it has no fixed times;
                        use five fields: minute hour day-of-month month weekday'
                      rule: '!self.startsWith(''@every'')'
                    - message: 'must have five fields: minute hour day-of-month month
                        weekday'
                      rule: self.contains(':') || self.contains('TZ=') || self.startsWith('@')
                        || self.matches('^ *[^ ]+( +[^ ]+){4} *$')
                    - message: has an invalid field or name. Use minute 0-59, hour
                        0-23, day 1-31, month 1-12 or jan-dec, weekday 0-7 or sun-sat,
                        or one of @hourly, @daily, @midnight, @weekly, @monthly, @yearly,
                        @annually
                      rule: self.contains(':') || self.contains('TZ=') || self.startsWith('@every')
                        || !self.startsWith('@') && !self.matches('^ *[^ ]+( +[^ ]+){4}
                        *$') || self.matches('^ *(?:@(?:hourly|daily|midnight|weekly|monthly|yearly|annually)|(?:[*?]|(?:[0-5]?[0-9])(?:-(?:[0-5]?[0-9]))?)(?:/(?:0?[1-9]|[1-5][0-9]|60))?(?:,(?:[*?]|(?:[0-5]?[0-9])(?:-(?:[0-5]?[0-9]))?)(?:/(?:0?[1-9]|[1-5][0-9]|60))?)*
                        +(?:[*?]|(?:[01]?[0-9]|2[0-3])(?:-(?:[01]?[0-9]|2[0-3]))?)(?:/(?:0?[1-9]|1[0-9]|2[0-4]))?(?:,(?:[*?]|(?:[01]?[0-9]|2[0-3])(?:-(?:[01]?[0-9]|2[0-3]))?)(?:/(?:0?[1-9]|1[0-9]|2[0-4]))?)*
                        +(?:[*?]|(?:0?[1-9]|[12][0-9]|3[01])(?:-(?:0?[1-9]|[12][0-9]|3[01]))?)(?:/(?:0?[1-9]|[12][0-9]|3[01]))?(?:,(?:[*?]|(?:0?[1-9]|[12][0-9]|3[01])(?:-(?:0?[1-9]|[12][0-9]|3[01]))?)(?:/(?:0?[1-9]|[12][0-9]|3[01]))?)*
                        +(?:[*?]|(?:0?[1-9]|1[0-2]|(?i:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec))(?:-(?:0?[1-9]|1[0-2]|(?i:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)))?)(?:/(?:0?[1-9]|1[0-2]))?(?:,(?:[*?]|(?:0?[1-9]|1[0-2]|(?i:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec))(?:-(?:0?[1-9]|1[0-2]|(?i:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)))?)(?:/(?:0?[1-9]|1[0-2]))?)*
                        +(?:[*?]|(?:0?[0-7]|(?i:sun|mon|tue|wed|thu|fri|sat))(?:-(?:0?[0-7]|(?i:sun|mon|tue|wed|thu|fri|sat)))?)(?:/(?:0?[1-7]))?(?:,(?:[*?]|(?:0?[0-7]|(?i:sun|mon|tue|wed|thu|fri|sat))(?:-(?:0?[0-7]|(?i:sun|mon|tue|wed|thu|fri|sat)))?)(?:/(?:0?[1-7]))?)*)
                        *$')
                    - message: has a range that runs backwards, such as 5-1; use two
                        ranges
                      rule: self.contains(':') || self.findAll('[0-9]{1,2}-[0-9]{1,2}').all(r,
                        int(r.split('-')[0]) <= int(r.split('-')[1])) && self.lowerAscii().findAll('[a-z]{3}-[a-z]{3}').all(r,
                        'jan feb mar apr may jun jul aug sep oct nov dec sun mon tue
                        wed thu fri sat'.indexOf(r.substring(0, 3)) <= 'jan feb mar
                        apr may jun jul aug sep oct nov dec --- mon tue wed thu fri
                        sat sun'.indexOf(r.substring(4)))
                    - message: 'never fires: the month has no such day'
                      rule: '!self.matches(''^ *[^ ]+ +[^ ]+ +3[01](?:-31)?(?:,3[01](?:-31)?)*
                        +(?:0?2|(?i:feb))(?:,(?:0?2|(?i:feb)))* +[*?] *$'') && !self.matches(''^
                        *[^ ]+ +[^ ]+ +31 +(?:0?[2469]|11|(?i:feb|apr|jun|sep|nov))(?:,(?:0?[2469]|11|(?i:feb|apr|jun|sep|nov)))*
                        +[*?] *$'')'
                    - message: is not a list of times such as Mon-Thu 20:00, Fri 23:00
                      rule: '!self.contains('':'') || (self + '','').matches(''(?i)^(?:
                        *(?:(?:mon|tue|wed|thu|fri|sat|sun|(?:mon|tues|wednes|thurs|fri|satur|sun)day)(?:-(?:mon|tue|wed|thu|fri|sat|sun|(?:mon|tues|wednes|thurs|fri|satur|sun)day))?(?:,
                        *(?:mon|tue|wed|thu|fri|sat|sun|(?:mon|tues|wednes|thurs|fri|satur|sun)day)(?:-(?:mon|tue|wed|thu|fri|sat|sun|(?:mon|tues|wednes|thurs|fri|satur|sun)day))?)*
                        +)?(?:[01]?[0-9]|2[0-3]):[0-5][0-9] *,)+$'')'
                  expected:
                    description: |-
                      Expected is the duration of a rebuild, used until Refloat has measured one. The default is
                      the recovery time objective of the plan, or 30 minutes without one.
                    format: duration
                    pattern: ^(0|(\d{1,3}w)?(\d{1,4}d)?(\d{1,4}h)?(\d{1,4}m)?(\d{1,4}s)?|-?(\d{1,6}(\.\d+)?h)?(\d{1,7}(\.\d+)?m)?(\d{1,9}(\.\d+)?s)?(\d{1,9}(\.\d+)?[muµn]s)?)$
                    type: string
                    x-kubernetes-validations:
                    - message: must be longer than 0s and at most 24h
                      rule: self > duration('0s') && self <= duration('24h')
                  margin:
                    default: 5m
                    description: Margin is added to the expected duration if readyBy
                      is set.
                    format: duration
                    pattern: ^(0|(\d{1,3}w)?(\d{1,4}d)?(\d{1,4}h)?(\d{1,4}m)?(\d{1,4}s)?|-?(\d{1,6}(\.\d+)?h)?(\d{1,7}(\.\d+)?m)?(\d{1,9}(\.\d+)?s)?(\d{1,9}(\.\d+)?[muµn]s)?)$
                    type: string
                    x-kubernetes-validations:
                    - message: must be between 0s and 12h
                      rule: self >= duration('0s') && self <= duration('12h')
                  readyBy:
                    description: |-
                      ReadyBy is when the cluster must be ready. Refloat starts earlier by the margin and by the
                      time that 9 of 10 recent rebuilds and drills of the plan took.
                    maxLength: 256
                    type: string
                    x-kubernetes-validations:
                    - message: contains a time zone; set spec.timeZone instead
                      rule: '!self.contains(''TZ='')'
                    - message: '@every is not supported, because it has no fixed times;
                        use five fields: minute hour day-of-month month weekday'
                      rule: '!self.startsWith(''@every'')'
                    - message: 'must have five fields: minute hour day-of-month month
                        weekday'
                      rule: self.contains(':') || self.contains('TZ=') || self.startsWith('@')
                        || self.matches('^ *[^ ]+( +[^ ]+){4} *$')
                    - message: has an invalid field or name. Use minute 0-59, hour
                        0-23, day 1-31, month 1-12 or jan-dec, weekday 0-7 or sun-sat,
                        or one of @hourly, @daily, @midnight, @weekly, @monthly, @yearly,
                        @annually
                      rule: self.contains(':') || self.contains('TZ=') || self.startsWith('@every')
                        || !self.startsWith('@') && !self.matches('^ *[^ ]+( +[^ ]+){4}
                        *$') || self.matches('^ *(?:@(?:hourly|daily|midnight|weekly|monthly|yearly|annually)|(?:[*?]|(?:[0-5]?[0-9])(?:-(?:[0-5]?[0-9]))?)(?:/(?:0?[1-9]|[1-5][0-9]|60))?(?:,(?:[*?]|(?:[0-5]?[0-9])(?:-(?:[0-5]?[0-9]))?)(?:/(?:0?[1-9]|[1-5][0-9]|60))?)*
                        +(?:[*?]|(?:[01]?[0-9]|2[0-3])(?:-(?:[01]?[0-9]|2[0-3]))?)(?:/(?:0?[1-9]|1[0-9]|2[0-4]))?(?:,(?:[*?]|(?:[01]?[0-9]|2[0-3])(?:-(?:[01]?[0-9]|2[0-3]))?)(?:/(?:0?[1-9]|1[0-9]|2[0-4]))?)*
                        +(?:[*?]|(?:0?[1-9]|[12][0-9]|3[01])(?:-(?:0?[1-9]|[12][0-9]|3[01]))?)(?:/(?:0?[1-9]|[12][0-9]|3[01]))?(?:,(?:[*?]|(?:0?[1-9]|[12][0-9]|3[01])(?:-(?:0?[1-9]|[12][0-9]|3[01]))?)(?:/(?:0?[1-9]|[12][0-9]|3[01]))?)*
                        +(?:[*?]|(?:0?[1-9]|1[0-2]|(?i:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec))(?:-(?:0?[1-9]|1[0-2]|(?i:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)))?)(?:/(?:0?[1-9]|1[0-2]))?(?:,(?:[*?]|(?:0?[1-9]|1[0-2]|(?i:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec))(?:-(?:0?[1-9]|1[0-2]|(?i:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)))?)(?:/(?:0?[1-9]|1[0-2]))?)*
                        +(?:[*?]|(?:0?[0-7]|(?i:sun|mon|tue|wed|thu|fri|sat))(?:-(?:0?[0-7]|(?i:sun|mon|tue|wed|thu|fri|sat)))?)(?:/(?:0?[1-7]))?(?:,(?:[*?]|(?:0?[0-7]|(?i:sun|mon|tue|wed|thu|fri|sat))(?:-(?:0?[0-7]|(?i:sun|mon|tue|wed|thu|fri|sat)))?)(?:/(?:0?[1-7]))?)*)
                        *$')
                    - message: has a range that runs backwards, such as 5-1; use two
                        ranges
                      rule: self.contains(':') || self.findAll('[0-9]{1,2}-[0-9]{1,2}').all(r,
                        int(r.split('-')[0]) <= int(r.split('-')[1])) && self.lowerAscii().findAll('[a-z]{3}-[a-z]{3}').all(r,
                        'jan feb mar apr may jun jul aug sep oct nov dec sun mon tue
                        wed thu fri sat'.indexOf(r.substring(0, 3)) <= 'jan feb mar
                        apr may jun jul aug sep oct nov dec --- mon tue wed thu fri
                        sat sun'.indexOf(r.substring(4)))
                    - message: 'never fires: the month has no such day'
                      rule: '!self.matches(''^ *[^ ]+ +[^ ]+ +3[01](?:-31)?(?:,3[01](?:-31)?)*
                        +(?:0?2|(?i:feb))(?:,(?:0?2|(?i:feb)))* +[*?] *$'') && !self.matches(''^
                        *[^ ]+ +[^ ]+ +31 +(?:0?[2469]|11|(?i:feb|apr|jun|sep|nov))(?:,(?:0?[2469]|11|(?i:feb|apr|jun|sep|nov)))*
                        +[*?] *$'')'
                    - message: is not a list of times such as Mon-Thu 20:00, Fri 23:00
                      rule: '!self.contains('':'') || (self + '','').matches(''(?i)^(?:
                        *(?:(?:mon|tue|wed|thu|fri|sat|sun|(?:mon|tues|wednes|thurs|fri|satur|sun)day)(?:-(?:mon|tue|wed|thu|fri|sat|sun|(?:mon|tues|wednes|thurs|fri|satur|sun)day))?(?:,
                        *(?:mon|tue|wed|thu|fri|sat|sun|(?:mon|tues|wednes|thurs|fri|satur|sun)day)(?:-(?:mon|tue|wed|thu|fri|sat|sun|(?:mon|tues|wednes|thurs|fri|satur|sun)day))?)*
                        +)?(?:[01]?[0-9]|2[0-3]):[0-5][0-9] *,)+$'')'
                  replace:
                    description: Replace also deletes and recreates clusters that
                      are running. It is for schedules without a teardown.
                    type: boolean
                type: object
                x-kubernetes-validations:
                - message: set either cron (when to start) or readyBy (when to be
                    ready)
                  rule: has(self.cron) != has(self.readyBy)
              startingDeadline:
                default: 1h
                description: |-
                  StartingDeadline is how late a run that deletes a running cluster may start, for example after the
                  controller was down. A hold or use of the cluster extends it. It does not apply to a rebuild
                  of a cluster that is down or broken, which can start until the next teardown is due.
                format: duration
                pattern: ^(0|(\d{1,3}w)?(\d{1,4}d)?(\d{1,4}h)?(\d{1,4}m)?(\d{1,4}s)?|-?(\d{1,6}(\.\d+)?h)?(\d{1,7}(\.\d+)?m)?(\d{1,9}(\.\d+)?s)?(\d{1,9}(\.\d+)?[muµn]s)?)$
                type: string
                x-kubernetes-validations:
                - message: must be between 1m and 12h
                  rule: self >= duration('1m') && self <= duration('12h')
              suspend:
                description: Suspend pauses the schedule. Refloat does not catch up
                  on times that pass meanwhile.
                type: boolean
              teardown:
                description: Teardown sets when the clusters are deleted.
                properties:
                  cron:
                    description: 'Cron is when to delete the clusters: "0 20 * * 1-5",
                      or a list such as "Mon-Thu 20:00, Fri 23:00".'
                    maxLength: 256
                    type: string
                    x-kubernetes-validations:
                    - message: contains a time zone; set spec.timeZone instead
                      rule: '!self.contains(''TZ='')'
                    - message: '@every is not supported, because it has no fixed times;
                        use five fields: minute hour day-of-month month weekday'
                      rule: '!self.startsWith(''@every'')'
                    - message: 'must have five fields: minute hour day-of-month month
                        weekday'
                      rule: self.contains(':') || self.contains('TZ=') || self.startsWith('@')
                        || self.matches('^ *[^ ]+( +[^ ]+){4} *$')
                    - message: has an invalid field or name. Use minute 0-59, hour
                        0-23, day 1-31, month 1-12 or jan-dec, weekday 0-7 or sun-sat,
                        or one of @hourly, @daily, @midnight, @weekly, @monthly, @yearly,
                        @annually
                      rule: self.contains(':') || self.contains('TZ=') || self.startsWith('@every')
                        || !self.startsWith('@') && !self.matches('^ *[^ ]+( +[^ ]+){4}
                        *$') || self.matches('^ *(?:@(?:hourly|daily|midnight|weekly|monthly|yearly|annually)|(?:[*?]|(?:[0-5]?[0-9])(?:-(?:[0-5]?[0-9]))?)(?:/(?:0?[1-9]|[1-5][0-9]|60))?(?:,(?:[*?]|(?:[0-5]?[0-9])(?:-(?:[0-5]?[0-9]))?)(?:/(?:0?[1-9]|[1-5][0-9]|60))?)*
                        +(?:[*?]|(?:[01]?[0-9]|2[0-3])(?:-(?:[01]?[0-9]|2[0-3]))?)(?:/(?:0?[1-9]|1[0-9]|2[0-4]))?(?:,(?:[*?]|(?:[01]?[0-9]|2[0-3])(?:-(?:[01]?[0-9]|2[0-3]))?)(?:/(?:0?[1-9]|1[0-9]|2[0-4]))?)*
                        +(?:[*?]|(?:0?[1-9]|[12][0-9]|3[01])(?:-(?:0?[1-9]|[12][0-9]|3[01]))?)(?:/(?:0?[1-9]|[12][0-9]|3[01]))?(?:,(?:[*?]|(?:0?[1-9]|[12][0-9]|3[01])(?:-(?:0?[1-9]|[12][0-9]|3[01]))?)(?:/(?:0?[1-9]|[12][0-9]|3[01]))?)*
                        +(?:[*?]|(?:0?[1-9]|1[0-2]|(?i:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec))(?:-(?:0?[1-9]|1[0-2]|(?i:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)))?)(?:/(?:0?[1-9]|1[0-2]))?(?:,(?:[*?]|(?:0?[1-9]|1[0-2]|(?i:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec))(?:-(?:0?[1-9]|1[0-2]|(?i:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)))?)(?:/(?:0?[1-9]|1[0-2]))?)*
                        +(?:[*?]|(?:0?[0-7]|(?i:sun|mon|tue|wed|thu|fri|sat))(?:-(?:0?[0-7]|(?i:sun|mon|tue|wed|thu|fri|sat)))?)(?:/(?:0?[1-7]))?(?:,(?:[*?]|(?:0?[0-7]|(?i:sun|mon|tue|wed|thu|fri|sat))(?:-(?:0?[0-7]|(?i:sun|mon|tue|wed|thu|fri|sat)))?)(?:/(?:0?[1-7]))?)*)
                        *$')
                    - message: has a range that runs backwards, such as 5-1; use two
                        ranges
                      rule: self.contains(':') || self.findAll('[0-9]{1,2}-[0-9]{1,2}').all(r,
                        int(r.split('-')[0]) <= int(r.split('-')[1])) && self.lowerAscii().findAll('[a-z]{3}-[a-z]{3}').all(r,
                        'jan feb mar apr may jun jul aug sep oct nov dec sun mon tue
                        wed thu fri sat'.indexOf(r.substring(0, 3)) <= 'jan feb mar
                        apr may jun jul aug sep oct nov dec --- mon tue wed thu fri
                        sat sun'.indexOf(r.substring(4)))
                    - message: 'never fires: the month has no such day'
                      rule: '!self.matches(''^ *[^ ]+ +[^ ]+ +3[01](?:-31)?(?:,3[01](?:-31)?)*
                        +(?:0?2|(?i:feb))(?:,(?:0?2|(?i:feb)))* +[*?] *$'') && !self.matches(''^
                        *[^ ]+ +[^ ]+ +31 +(?:0?[2469]|11|(?i:feb|apr|jun|sep|nov))(?:,(?:0?[2469]|11|(?i:feb|apr|jun|sep|nov)))*
                        +[*?] *$'')'
                    - message: is not a list of times such as Mon-Thu 20:00, Fri 23:00
                      rule: '!self.contains('':'') || (self + '','').matches(''(?i)^(?:
                        *(?:(?:mon|tue|wed|thu|fri|sat|sun|(?:mon|tues|wednes|thurs|fri|satur|sun)day)(?:-(?:mon|tue|wed|thu|fri|sat|sun|(?:mon|tues|wednes|thurs|fri|satur|sun)day))?(?:,
                        *(?:mon|tue|wed|thu|fri|sat|sun|(?:mon|tues|wednes|thurs|fri|satur|sun)day)(?:-(?:mon|tue|wed|thu|fri|sat|sun|(?:mon|tues|wednes|thurs|fri|satur|sun)day))?)*
                        +)?(?:[01]?[0-9]|2[0-3]):[0-5][0-9] *,)+$'')'
                  inUse:
                    description: InUse delays the teardown of a cluster that is in
                      use.
                    properties:
                      atMost:
                        default: 3h
                        description: AtMost limits the total delay. Then the cluster
                          is deleted even if it is in use.
                        format: duration
                        pattern: ^(0|(\d{1,3}w)?(\d{1,4}d)?(\d{1,4}h)?(\d{1,4}m)?(\d{1,4}s)?|-?(\d{1,6}(\.\d+)?h)?(\d{1,7}(\.\d+)?m)?(\d{1,9}(\.\d+)?s)?(\d{1,9}(\.\d+)?[muµn]s)?)$
                        type: string
                        x-kubernetes-validations:
                        - message: must be between 1m and 7d
                          rule: self >= duration('1m') && self <= duration('168h')
                      jobs:
                        description: Jobs with running pods count as use.
                        type: boolean
                      leases:
                        description: Leases with the label refloat.dev/in-use count
                          as use until they expire.
                        type: boolean
                      postpone:
                        default: 15m
                        description: Postpone is how long to wait before Refloat checks
                          again.
                        format: duration
                        pattern: ^(0|(\d{1,3}w)?(\d{1,4}d)?(\d{1,4}h)?(\d{1,4}m)?(\d{1,4}s)?|-?(\d{1,6}(\.\d+)?h)?(\d{1,7}(\.\d+)?m)?(\d{1,9}(\.\d+)?s)?(\d{1,9}(\.\d+)?[muµn]s)?)$
                        type: string
                        x-kubernetes-validations:
                        - message: must be between 1m and 24h
                          rule: self >= duration('1m') && self <= duration('24h')
                      writesWithin:
                        description: WritesWithin counts a cluster as in use if a
                          user changed an object within this time, for example with
                          kubectl.
                        format: duration
                        pattern: ^(0|(\d{1,3}w)?(\d{1,4}d)?(\d{1,4}h)?(\d{1,4}m)?(\d{1,4}s)?|-?(\d{1,6}(\.\d+)?h)?(\d{1,7}(\.\d+)?m)?(\d{1,9}(\.\d+)?s)?(\d{1,9}(\.\d+)?[muµn]s)?)$
                        type: string
                        x-kubernetes-validations:
                        - message: must be a duration such as 30m or 24h
                          rule: self >= duration('0s')
                    type: object
                    x-kubernetes-validations:
                    - message: set at least one of jobs, leases and writesWithin
                      rule: has(self.jobs) && self.jobs || has(self.leases) && self.leases
                        || has(self.writesWithin)
                  maxSnooze:
                    default: 12h
                    description: MaxSnooze is the maximum time for which snoozes and
                      wakes delay a teardown. Other holds have no limit.
                    format: duration
                    pattern: ^(0|(\d{1,3}w)?(\d{1,4}d)?(\d{1,4}h)?(\d{1,4}m)?(\d{1,4}s)?|-?(\d{1,6}(\.\d+)?h)?(\d{1,7}(\.\d+)?m)?(\d{1,9}(\.\d+)?s)?(\d{1,9}(\.\d+)?[muµn]s)?)$
                    type: string
                    x-kubernetes-validations:
                    - message: must be between 0s and 7d
                      rule: self >= duration('0s') && self <= duration('168h')
                  notice:
                    default: 15m
                    description: Notice is how long before a teardown the plan gets
                      an Event, which notifiers send as TeardownNear. 0s disables
                      it.
                    format: duration
                    pattern: ^(0|(\d{1,3}w)?(\d{1,4}d)?(\d{1,4}h)?(\d{1,4}m)?(\d{1,4}s)?|-?(\d{1,6}(\.\d+)?h)?(\d{1,7}(\.\d+)?m)?(\d{1,9}(\.\d+)?s)?(\d{1,9}(\.\d+)?[muµn]s)?)$
                    type: string
                    x-kubernetes-validations:
                    - message: must be between 0s and 24h
                      rule: self >= duration('0s') && self <= duration('24h')
                required:
                - cron
                type: object
              timeZone:
                default: UTC
                description: TimeZone is the IANA time zone of all times in the schedule,
                  such as Europe/Rome.
                maxLength: 64
                type: string
                x-kubernetes-validations:
                - message: is not the name of an IANA time zone such as Europe/Rome
                  rule: self.matches('^[A-Za-z][A-Za-z0-9_+-]*(/[A-Za-z0-9_+-]+){0,2}$')
                    && self != 'Local' && timestamp('2020-01-01T00:00:00Z').getHours(self)
                    >= 0
            type: object
            x-kubernetes-validations:
            - message: set either planRef or planSelector
              rule: has(self.planRef) != has(self.planSelector)
            - message: set at least one of teardown, rebuild and drill
              rule: has(self.teardown) || has(self.rebuild) || has(self.drill)
            - message: teardown and rebuild are at the same time
              rule: '!has(self.teardown) || !has(self.rebuild) || !has(self.rebuild.cron)
                || self.teardown.cron != self.rebuild.cron'
            - message: teardown.cron and rebuild.readyBy are at the same time
              rule: '!has(self.teardown) || !has(self.rebuild) || !has(self.rebuild.readyBy)
                || self.teardown.cron != self.rebuild.readyBy'
            - message: rebuild.replace is for schedules without a teardown; remove
                one of them
              rule: '!has(self.teardown) || !has(self.rebuild) || !has(self.rebuild.replace)
                || !self.rebuild.replace'
          status:
            description: Status is the observed state of a schedule. What it did for
              each cluster is in the ClusterRecord.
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
                maxItems: 32
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              nextDrill:
                description: NextDrill is when the next drill is due.
                format: date-time
                type: string
              nextRebuild:
                description: NextRebuild is when the next rebuild is due.
                format: date-time
                type: string
              nextTeardown:
                description: NextTeardown is when the next cluster is deleted.
                format: date-time
                type: string
              observedGeneration:
                description: ObservedGeneration is the generation of the spec that
                  this status is for.
                format: int64
                minimum: 0
                type: integer
              planCount:
                description: PlanCount is the number of plans of the schedule.
                format: int32
                type: integer
              since:
                description: Since is when the current timetable took effect. It is
                  empty while the schedule is suspended.
                format: date-time
                type: string
              timetable:
                description: Timetable is a digest of the times in the spec. Times
                  before the last change do not count.
                maxLength: 64
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
