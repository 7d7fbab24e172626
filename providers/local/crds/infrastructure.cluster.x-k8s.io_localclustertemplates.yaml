---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.21.0
  labels:
    cluster.x-k8s.io/provider: infrastructure-local
    cluster.x-k8s.io/v1beta2: v1alpha1
    clusterctl.cluster.x-k8s.io: ""
  name: localclustertemplates.infrastructure.cluster.x-k8s.io
spec:
  group: infrastructure.cluster.x-k8s.io
  names:
    categories:
    - cluster-api
    kind: LocalClusterTemplate
    listKind: LocalClusterTemplateList
    plural: localclustertemplates
    shortNames:
    - lclt
    singular: localclustertemplate
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: LocalClusterTemplate is the template from which a ClusterClass
          creates LocalClusters.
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
            description: spec contains the template.
            properties:
              template:
                description: template is the LocalCluster to create.
                properties:
                  metadata:
                    description: metadata has the labels and annotations of the new
                      object.
                    minProperties: 1
                    properties:
                      annotations:
                        additionalProperties:
                          type: string
                        description: |-
                          annotations is an unstructured key value map stored with a resource that may be
                          set by external tools to store and retrieve arbitrary metadata. They are not
                          queryable and should be preserved when modifying objects.
                          More info: http://kubernetes.io/docs/user-guide/annotations
                        type: object
                      labels:
                        additionalProperties:
                          type: string
                        description: |-
                          labels is a map of string keys and values that can be used to organize and categorize
                          (scope and select) objects. May match selectors of replication controllers
                          and services.
                          More info: http://kubernetes.io/docs/user-guide/labels
                        type: object
                    type: object
                  spec:
                    description: spec is the spec of the new object.
                    properties:
                      controlPlaneEndpoint:
                        description: |-
                          controlPlaneEndpoint is the address of the API server. Leave it empty. The provider then
                          reserves a free port on the loopback interface and sets it here. It cannot change later, as
                          Cluster API requires.
                        properties:
                          host:
                            description: host is the loopback address.
                            enum:
                            - 127.0.0.1
                            type: string
                          port:
                            description: port is the TCP port.
                            format: int32
                            maximum: 65535
                            minimum: 1024
                            type: integer
                        required:
                        - host
                        - port
                        type: object
                        x-kubernetes-validations:
                        - message: controlPlaneEndpoint is immutable once set
                          rule: self == oldSelf
                      failureDomains:
                        default:
                        - local-a
                        - local-b
                        - local-c
                        description: |-
                          failureDomains are the names of the zones that the nodes are spread over. Each node has its
                          zone in the label topology.kubernetes.io/zone.
                        items:
                          maxLength: 63
                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                          type: string
                        maxItems: 16
                        minItems: 1
                        type: array
                        x-kubernetes-list-type: set
                      nodes:
                        default: {}
                        description: nodes describes the nodes that the provider creates
                          in the cluster.
                        properties:
                          capacity:
                            additionalProperties:
                              anyOf:
                              - type: integer
                              - type: string
                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                              x-kubernetes-int-or-string: true
                            description: |-
                              capacity is the capacity that each simulated node reports, as Kubernetes quantities. The scheduler
                              respects it, but the nodes use nothing of it on this machine. The defaults are cpu 32, memory
                              256Gi, ephemeral-storage 1Ti and pods 110.
                            type: object
                            x-kubernetes-validations:
                            - message: at most 16 resources
                              rule: size(self) <= 16
                          count:
                            default: 3
                            description: |-
                              count is the number of nodes to create. Set 0 to use only LocalMachines, or nodes that
                              something else creates.
                            format: int32
                            maximum: 1000
                            minimum: 0
                            type: integer
                          labels:
                            additionalProperties:
                              type: string
                            description: |-
                              labels are additional labels for each node. Labels that the provider sets cannot be
                              overridden.
                            maxProperties: 32
                            minProperties: 1
                            type: object
                          runtime:
                            default: Simulated
                            description: |-
                              runtime is Simulated or Containers, and cannot change. It also applies to LocalMachines.
                              Containers needs a sandbox that was started with --nodes containers. Its nodes report the
                              capacity of this machine.
                            enum:
                            - Simulated
                            - Containers
                            type: string
                            x-kubernetes-validations:
                            - message: runtime is immutable
                              rule: self == oldSelf
                        type: object
                        x-kubernetes-validations:
                        - message: at most 250 nodes can run containers
                          rule: '!has(self.runtime) || self.runtime != ''Containers''
                            || self.count <= 250'
                    type: object
                    x-kubernetes-validations:
                    - message: controlPlaneEndpoint cannot be removed once set
                      rule: '!has(oldSelf.controlPlaneEndpoint) || has(self.controlPlaneEndpoint)'
                type: object
            required:
            - template
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources: {}
