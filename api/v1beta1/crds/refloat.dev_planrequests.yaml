---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.21.0
  name: planrequests.refloat.dev
spec:
  group: refloat.dev
  names:
    categories:
    - dr
    kind: PlanRequest
    listKind: PlanRequestList
    plural: planrequests
    shortNames:
    - rrequest
    singular: planrequest
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.planRef.name
      name: Plan
      type: string
    - jsonPath: .spec.type
      name: Type
      type: string
    - jsonPath: .spec.user
      name: User
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1beta1
    schema:
      openAPIV3Schema:
        description: |-
          PlanRequest asks the controller for something that needs the Secrets of a plan or writes its ClusterRecord.
          The command line creates it. The controller deletes it a minute after the answer.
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
            description: Spec says who asks for what.
            properties:
              groups:
                description: Groups are groups of the user. The API server refuses
                  any other group.
                items:
                  maxLength: 253
                  type: string
                maxItems: 32
                type: array
                x-kubernetes-list-type: set
              options:
                description: Options are those of the command, as JSON.
                maxLength: 4096
                type: string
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
              recipient:
                description: Recipient is a public age key. The answer is encrypted
                  to it.
                maxLength: 62
                pattern: ^age1[02-9ac-hj-np-z]{58}$
                type: string
              type:
                description: |-
                  Type is what the user asks for. Register and Snapshot need the right to create runs, and SnapshotWithSecrets
                  the right to read the Secrets of the namespace. Release and
                  PreviewPromotion need the verb override on the plan. MarkCompromised and Release need the right to patch the plan.
                  Restore needs the right to create plans, and the key of the store.
                enum:
                - Credentials
                - Check
                - Loss
                - Snapshot
                - SnapshotWithSecrets
                - Verify
                - VerifyLatest
                - Register
                - Release
                - PreviewPromotion
                - MarkCompromised
                - Restore
                type: string
              user:
                description: User is the user who creates the request. The API server
                  refuses any other name.
                maxLength: 1024
                minLength: 1
                type: string
            required:
            - planRef
            - recipient
            - type
            - user
            type: object
            x-kubernetes-validations:
            - message: a request is immutable; create another one
              rule: self == oldSelf
          status:
            description: Status has the answer.
            properties:
              answer:
                description: Answer is the result or the error, encrypted to spec.recipient.
                format: byte
                maxLength: 1400000
                type: string
              answeredAt:
                description: AnsweredAt is when the controller answered.
                format: date-time
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
