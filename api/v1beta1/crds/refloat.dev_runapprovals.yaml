---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.21.0
  name: runapprovals.refloat.dev
spec:
  group: refloat.dev
  names:
    categories:
    - dr
    kind: RunApproval
    listKind: RunApprovalList
    plural: runapprovals
    shortNames:
    - rapproval
    singular: runapproval
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.runRef.name
      name: Run
      type: string
    - jsonPath: .spec.approvedBy
      name: By
      type: string
    - jsonPath: .spec.rejected
      name: Rejected
      type: boolean
    - jsonPath: .spec.expiresAt
      name: Expires
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1beta1
    schema:
      openAPIV3Schema:
        description: |-
          RunApproval approves or rejects what one run is about to delete. It is valid only for that run, that commit
          and that cluster.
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
            description: Spec identifies what is approved and by whom.
            properties:
              approvedBy:
                description: ApprovedBy is the user who creates the approval. The
                  API server refuses any other name.
                maxLength: 1024
                minLength: 1
                type: string
              digest:
                description: |-
                  Digest of what the run is about to do, and to which Cluster. Copy it from status.approval.digest of the run,
                  or for unfenced from status.failover.waiverDigest.
                maxLength: 128
                minLength: 1
                type: string
              expiresAt:
                description: ExpiresAt is when the approval expires if the run has
                  not used it.
                format: date-time
                type: string
              reason:
                description: Reason is stored in the report.
                maxLength: 1024
                type: string
              rejected:
                description: Rejected ends the run instead of approving it, also if
                  another user has approved it.
                type: boolean
              runRef:
                description: RunRef names a run in the same namespace.
                properties:
                  name:
                    description: Name of the run.
                    maxLength: 253
                    minLength: 1
                    type: string
                required:
                - name
                type: object
              unfenced:
                description: |-
                  Unfenced lets a failover continue although its old cluster may still run. It requires a
                  reason.
                type: boolean
            required:
            - approvedBy
            - digest
            - runRef
            type: object
            x-kubernetes-validations:
            - message: an approval is immutable; delete it and create another one
              rule: self == oldSelf
            - message: unfenced requires a reason
              rule: '!has(self.unfenced) || !self.unfenced || has(self.reason)'
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources: {}
