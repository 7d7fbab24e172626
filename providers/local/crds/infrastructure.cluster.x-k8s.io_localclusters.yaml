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
  name: localclusters.infrastructure.cluster.x-k8s.io
spec:
  group: infrastructure.cluster.x-k8s.io
  names:
    categories:
    - cluster-api
    kind: LocalCluster
    listKind: LocalClusterList
    plural: localclusters
    shortNames:
    - lcl
    singular: localcluster
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .metadata.labels['cluster\.x-k8s\.io/cluster-name']
      name: Cluster
      type: string
    - jsonPath: .spec.controlPlaneEndpoint.port
      name: Port
      type: integer
    - jsonPath: .status.initialization.provisioned
      name: Provisioned
      type: boolean
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      type: string
    - jsonPath: .status.nodes.ready
      name: Nodes
      type: integer
    - jsonPath: .status.conditions[?(@.type=="Paused")].status
      name: Paused
      priority: 10
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          LocalCluster is the infrastructure of one cluster on this machine: a loopback address for its API
          server, and nodes. The API server is real. Pods are simulated unless spec.nodes.runtime is Containers.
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
            description: spec is the desired state of the cluster.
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
                description: nodes describes the nodes that the provider creates in
                  the cluster.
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
                    description: count is the number of nodes to create. Set 0 if
                      something else creates them.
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
                      runtime is Simulated or Containers, and cannot change.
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
                  rule: '!has(self.runtime) || self.runtime != ''Containers'' || self.count
                    <= 250'
            type: object
            x-kubernetes-validations:
            - message: controlPlaneEndpoint cannot be removed once set
              rule: '!has(oldSelf.controlPlaneEndpoint) || has(self.controlPlaneEndpoint)'
          status:
            description: |-
              status is the observed state. If it is lost, the provider restores it from spec and the
              running processes.
            properties:
              conditions:
                description: conditions are Ready, NodesReady and Paused.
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
              failureDomains:
                description: failureDomains are the zones from spec, in the format
                  of Cluster API.
                items:
                  description: |-
                    FailureDomain is the Schema for Cluster API failure domains.
                    It allows controllers to understand how many failure domains a cluster can optionally span across.
                  properties:
                    attributes:
                      additionalProperties:
                        type: string
                      description: attributes is a free form map of attributes an
                        infrastructure provider might use or require.
                      type: object
                    controlPlane:
                      description: controlPlane determines if this failure domain
                        is suitable for use by control plane machines.
                      type: boolean
                    name:
                      description: name is the name of the failure domain.
                      maxLength: 256
                      minLength: 1
                      type: string
                  required:
                  - name
                  type: object
                maxItems: 100
                minItems: 1
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              initialization:
                description: |-
                  initialization is the progress of the first provisioning. Its fields belong to the Cluster
                  API contract and never revert. Use conditions for the current state.
                minProperties: 1
                properties:
                  provisioned:
                    description: |-
                      provisioned is true when the API server has answered at the endpoint and the kubeconfig
                      Secret exists, so that clients can connect.
                    type: boolean
                type: object
              nodes:
                description: nodes counts the nodes that the provider created.
                properties:
                  desired:
                    description: desired is the requested number of nodes.
                    format: int32
                    minimum: 0
                    type: integer
                  ready:
                    description: ready is the number of nodes that exist and are ready.
                    format: int32
                    minimum: 0
                    type: integer
                type: object
              observedGeneration:
                description: observedGeneration is the generation that this status
                  is for.
                format: int64
                minimum: 1
                type: integer
            type: object
        type: object
    served: true
    storage: true
    subresources:
      status: {}
