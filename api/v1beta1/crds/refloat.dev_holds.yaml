---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.21.0
  name: holds.refloat.dev
spec:
  group: refloat.dev
  names:
    categories:
    - dr
    kind: Hold
    listKind: HoldList
    plural: holds
    shortNames:
    - rhold
    singular: hold
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.planRef.name
      name: Plan
      type: string
    - jsonPath: .spec.runs
      name: Runs
      type: string
    - jsonPath: .spec.from
      name: From
      type: string
    - jsonPath: .spec.until
      name: Until
      type: string
    - jsonPath: .spec.reason
      name: Reason
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1beta1
    schema:
      openAPIV3Schema:
        description: Hold protects clusters from deletion, or stops all runs of schedules
          and failover policies.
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
            description: Spec sets which plans and runs are held, when and why.
            properties:
              cluster:
                description: |-
                  Cluster is the name of the plan's cluster. If it is set, no run deletes that cluster, even after
                  it was handed to another plan.
                maxLength: 63
                type: string
              from:
                description: From is when the hold begins. Without it, the hold applies
                  at once.
                format: date-time
                type: string
              planRef:
                description: |-
                  PlanRef names a plan in the same namespace. Without it, the hold applies to all plans of its
                  namespace, or of all namespaces if it is in the namespace of the controller.
                properties:
                  name:
                    description: Name of the plan.
                    maxLength: 253
                    minLength: 1
                    type: string
                required:
                - name
                type: object
              reason:
                description: Reason is shown to users whose run is refused.
                maxLength: 1024
                minLength: 1
                type: string
              runs:
                default: All
                description: |-
                  Runs is All or Automatic. With All, no run deletes the cluster of the plan. Runs that delete
                  nothing continue, such as drills. With Automatic, schedules and failover policies start no
                  runs at all, and manual runs continue.
                enum:
                - All
                - Automatic
                type: string
              until:
                description: Until is when the hold ends. Without it, the hold applies
                  until it is deleted.
                format: date-time
                type: string
            required:
            - reason
            type: object
            x-kubernetes-validations:
            - message: until must be after from
              rule: '!has(self.from) || !has(self.until) || self.until > self.from'
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources: {}
