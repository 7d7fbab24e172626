---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.21.0
  name: recoveryplans.refloat.dev
spec:
  group: refloat.dev
  names:
    categories:
    - dr
    kind: RecoveryPlan
    listKind: RecoveryPlanList
    plural: recoveryplans
    shortNames:
    - rplan
    singular: recoveryplan
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.cluster.name
      name: Cluster
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Rendered
      type: string
    - jsonPath: .status.conditions[?(@.type=="Recoverable")].status
      name: Recoverable
      type: string
    - jsonPath: .status.lastRuns[0].name
      name: Last run
      type: string
    - jsonPath: .status.lastRuns[0].result
      name: Result
      type: string
    - jsonPath: .status.lastRuns[0].recoveryTime
      name: Recovery time
      type: string
    - jsonPath: .status.active.plan
      name: Active
      priority: 1
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1beta1
    schema:
      openAPIV3Schema:
        description: |-
          RecoveryPlan describes one cluster: how to create it through Cluster API, and the manifests in
          Git that it must match.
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
              Spec describes the cluster and the rules for its runs. A run copies the spec when it starts, so later edits do not
              affect it.
            properties:
              access:
                description: |-
                  Access gives groups of the management cluster rights in the cluster. Their members use it with
                  refloat kubeconfig.
                items:
                  description: GroupAccess gives a group of the management cluster
                    a role in the cluster of a plan.
                  properties:
                    clusterRole:
                      description: ClusterRole is a role of the plan's cluster, such
                        as view, edit or one from the repository.
                      maxLength: 253
                      minLength: 1
                      type: string
                    group:
                      description: Group is the name of the group, as the management
                        cluster knows it.
                      maxLength: 253
                      minLength: 1
                      type: string
                    namespaces:
                      description: Namespaces limits the role to these namespaces.
                        By default, it applies to the whole cluster.
                      items:
                        maxLength: 63
                        pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                        type: string
                      maxItems: 64
                      type: array
                      x-kubernetes-list-type: set
                  required:
                  - clusterRole
                  - group
                  type: object
                maxItems: 32
                type: array
                x-kubernetes-list-type: atomic
              after:
                description: |-
                  After names plans in the same namespace whose clusters this one needs. A run that brings this cluster
                  up waits until they are up, and their teardown waits until this cluster is down.
                items:
                  description: PlanReference names a plan in the same namespace.
                  properties:
                    name:
                      description: Name of the plan.
                      maxLength: 253
                      minLength: 1
                      type: string
                  required:
                  - name
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              argoCD:
                description: ArgoCD describes the Argo CD that the Applications in
                  the repository are for.
                properties:
                  clusters:
                    description: |-
                      Clusters lists the names or addresses that this Argo CD uses for the cluster of this plan.
                      The default is the cluster that Argo CD runs on.
                    items:
                      description: ArgoCDCluster identifies a cluster as the destinations
                        of Applications do.
                      properties:
                        name:
                          description: Name of the cluster, as in its Argo CD Secret.
                          maxLength: 253
                          minLength: 1
                          type: string
                        server:
                          description: Server is the API server URL of the cluster,
                            as in its Argo CD Secret.
                          maxLength: 1024
                          minLength: 1
                          type: string
                      type: object
                      x-kubernetes-validations:
                      - message: set name or server
                        rule: has(self.name) || has(self.server)
                    maxItems: 16
                    type: array
                    x-kubernetes-list-type: atomic
                  namespace:
                    description: |-
                      Namespace of Argo CD. By default, Refloat finds it from argocd-cm, AppProjects, labeled
                      Secrets or Applications in the manifests.
                    maxLength: 63
                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                    type: string
                  sync:
                    description: |-
                      Sync names Applications without automated sync whose Jobs and hooks a run applies. A name can
                      contain * and ?. Refloat leaves out the Jobs and hooks of other such Applications.
                    items:
                      maxLength: 253
                      pattern: ^[-a-z0-9.*?]+$
                      type: string
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                type: object
              bootstrapSecrets:
                description: |-
                  BootstrapSecrets are Secrets that are not in Git. Refloat checks that they exist before it
                  deletes anything, and copies them to the new cluster before it applies the workloads.
                items:
                  description: BootstrapSecret is a Secret that is copied to the new
                    cluster before the workloads.
                  properties:
                    drillSecretRef:
                      description: |-
                        DrillSecretRef names a Secret whose content a drill uses instead, such as credentials that can only read
                        the backups. A drill restores data only if an entry has it.
                      properties:
                        name:
                          description: Name of the Secret.
                          maxLength: 253
                          minLength: 1
                          type: string
                      required:
                      - name
                      type: object
                    namespace:
                      description: Namespace on the new cluster. Refloat creates it
                        if it does not exist.
                      maxLength: 63
                      minLength: 1
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                      type: string
                    secretRef:
                      description: SecretRef names the Secret in the namespace of
                        the plan.
                      properties:
                        name:
                          description: Name of the Secret.
                          maxLength: 253
                          minLength: 1
                          type: string
                      required:
                      - name
                      type: object
                  required:
                  - namespace
                  - secretRef
                  type: object
                maxItems: 128
                type: array
                x-kubernetes-list-type: atomic
              check:
                default: {}
                description: Check sets how often Refloat checks whether the cluster
                  can be rebuilt.
                properties:
                  every:
                    default: 30m
                    description: |-
                      Every is the time between two checks. With 0s, Refloat checks the plan only on request:
                      refloat check --now.
                    format: duration
                    pattern: ^(0|(\d{1,3}w)?(\d{1,4}d)?(\d{1,4}h)?(\d{1,4}m)?(\d{1,4}s)?|-?(\d{1,6}(\.\d+)?h)?(\d{1,7}(\.\d+)?m)?(\d{1,9}(\.\d+)?s)?(\d{1,9}(\.\d+)?[muµn]s)?)$
                    type: string
                    x-kubernetes-validations:
                    - message: must be at least 1m and at most 7d, or 0s to check
                        only on request
                      rule: self == duration('0s') || (self >= duration('1m') && self
                        <= duration('168h'))
                  images:
                    description: |-
                      Images sets what happens if a registry does not have an image for the nodes. Block, the
                      default, makes it a blocker, which also stops deletions. Use Warn or Skip if the nodes can pull
                      images that the management cluster cannot see.
                    enum:
                    - Block
                    - Warn
                    - Skip
                    type: string
                  maxDrillAge:
                    description: |-
                      MaxDrillAge is the maximum time since the last successful rebuild or drill. If it is
                      exceeded, the check warns.
                    format: duration
                    pattern: ^(0|(\d{1,3}w)?(\d{1,4}d)?(\d{1,4}h)?(\d{1,4}m)?(\d{1,4}s)?|-?(\d{1,6}(\.\d+)?h)?(\d{1,7}(\.\d+)?m)?(\d{1,9}(\.\d+)?s)?(\d{1,9}(\.\d+)?[muµn]s)?)$
                    type: string
                    x-kubernetes-validations:
                    - message: must be at least 1h and at most 730d
                      rule: self >= duration('1h') && self <= duration('17520h')
                  webhookSecretRef:
                    description: |-
                      WebhookSecretRef lets the Git server start a check after a push. The key "token" of the Secret is the
                      secret of the webhook, whose path is /git/NAMESPACE/SECRET.
                    properties:
                      name:
                        description: Name of the Secret.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - name
                    type: object
                type: object
              cluster:
                description: Cluster describes how to create the cluster.
                properties:
                  ca:
                    default: Rotate
                    description: |-
                      CA sets which CA keys a rebuilt cluster gets: the keys of its certificate authorities and
                      service accounts. Rotate creates new keys. Keep reuses the keys of the previous cluster, which
                      Refloat saves in the store, so existing client certificates keep working. Drills always get new keys.
                    enum:
                    - Rotate
                    - Keep
                    type: string
                  managementClusterSecretRef:
                    description: |-
                      ManagementClusterSecretRef names a Secret with the kubeconfig of the management cluster to create the cluster on. The
                      default is the one that has this plan. The namespace there has the same name. The kubeconfig is in the key value, as in
                      Cluster API. It must include the CA of the API server, and use no exec plugin, no files and no proxy.
                    properties:
                      name:
                        description: Name of the Secret.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - name
                    type: object
                  name:
                    description: |-
                      Name of the Cluster object in the manifests of path. Refloat creates it in the namespace of
                      the plan.
                    maxLength: 50
                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                    type: string
                  nameInGit:
                    description: |-
                      NameInGit is the name that the manifests are written for, if the cluster has another one. Refloat then
                      renames them as for a drill, with the variables and patches of spec.drill.
                    maxLength: 50
                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                    type: string
                  path:
                    description: |-
                      Path is the directory of the repository with the Cluster API manifests: plain YAML, a
                      kustomization or a Helm chart. They can use ${CLUSTER_NAME}, ${NAMESPACE} and the variables.
                    maxLength: 1024
                    minLength: 1
                    type: string
                  ready:
                    default: {}
                    description: Ready sets when the new cluster is ready for its
                      workloads.
                    properties:
                      minReadyNodes:
                        default: 1
                        description: |-
                          MinReadyNodes is how many nodes must be Ready before Refloat applies the workloads. Set 0 if
                          the repository installs the pod network, because no node becomes Ready without it. All nodes
                          must exist before the cluster is verified.
                        format: int32
                        maximum: 15000
                        minimum: 0
                        type: integer
                      timeout:
                        default: 20m
                        description: Timeout from the creation of the Cluster until
                          it is ready.
                        format: duration
                        pattern: ^(0|(\d{1,3}w)?(\d{1,4}d)?(\d{1,4}h)?(\d{1,4}m)?(\d{1,4}s)?|-?(\d{1,6}(\.\d+)?h)?(\d{1,7}(\.\d+)?m)?(\d{1,9}(\.\d+)?s)?(\d{1,9}(\.\d+)?[muµn]s)?)$
                        type: string
                        x-kubernetes-validations:
                        - message: must be longer than 0s and at most 7d
                          rule: self > duration('0s') && self <= duration('168h')
                    type: object
                  variables:
                    additionalProperties:
                      type: string
                    description: |-
                      Variables are the values for ${NAME} in path. Other variables, such as those of scripts, stay as
                      they are. Do not put secrets here.
                    maxProperties: 128
                    type: object
                    x-kubernetes-validations:
                    - message: Refloat sets CLUSTER_NAME and NAMESPACE; remove them
                      rule: '!(''CLUSTER_NAME'' in self) && !(''NAMESPACE'' in self)'
                required:
                - name
                - path
                type: object
                x-kubernetes-validations:
                - message: managementClusterSecretRef cannot be added or removed later.
                    Create another plan for the new management cluster and fail over
                    to it
                  rule: has(self.managementClusterSecretRef) == has(oldSelf.managementClusterSecretRef)
              data:
                description: |-
                  Data makes runs take a last backup before they delete the cluster, and restore it in the next one. They
                  use the tools in the repository, such as Velero and CloudNativePG. Write data: {} to turn it on.
                properties:
                  restore:
                    default: IfBackedUp
                    description: |-
                      Restore is IfBackedUp (the first cluster starts empty if it finds no backup) or Always (the data
                      comes from a cluster that this management cluster does not know).
                    enum:
                    - IfBackedUp
                    - Always
                    type: string
                  timeout:
                    default: 1h
                    description: Timeout for the last backup, and again for the restore.
                    format: duration
                    pattern: ^(0|(\d{1,3}w)?(\d{1,4}d)?(\d{1,4}h)?(\d{1,4}m)?(\d{1,4}s)?|-?(\d{1,6}(\.\d+)?h)?(\d{1,7}(\.\d+)?m)?(\d{1,9}(\.\d+)?s)?(\d{1,9}(\.\d+)?[muµn]s)?)$
                    type: string
                    x-kubernetes-validations:
                    - message: must be longer than 0s and at most 7d
                      rule: self > duration('0s') && self <= duration('168h')
                type: object
              dependencyMirrors:
                description: |-
                  DependencyMirrors replace addresses of Helm charts, OCI artifacts and other Git repositories in
                  the manifests, even if these can be reached. If several mirrors match, the longest match wins.
                  For copies of the plan's own repository, use source.mirrors.
                items:
                  description: Mirror replaces an address in the manifests.
                  properties:
                    from:
                      description: |-
                        From is the address to replace, or its beginning up to a slash: oci://quay.io matches the
                        whole registry. Write ssh addresses without the user.
                      maxLength: 1024
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                      - message: must be an https, http, oci or ssh address without
                          credentials
                        rule: self.matches('^(https?|oci|ssh)://[^/?#@]+(/[^?#@]*)?$')
                    secretRef:
                      description: |-
                        SecretRef names a Secret in the namespace of the plan with username and password,
                        .dockerconfigjson or bearerToken, and ca.crt for a private CA. Credentials in the manifests
                        are never sent to a mirror.
                      properties:
                        name:
                          description: Name of the Secret.
                          maxLength: 253
                          minLength: 1
                          type: string
                      required:
                      - name
                      type: object
                    to:
                      description: |-
                        To is the address to use instead. http is allowed only for loopback addresses. Refloat
                        connects to an OCI registry on a loopback address without TLS.
                      maxLength: 1024
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                      - message: must be an https or oci address without credentials,
                          or http on this machine
                        rule: self.matches('^(https|oci)://[^/?#@]+(/[^?#@]*)?$')
                          || self.matches('^http://(127[.][0-9.]+|localhost|[[]::1[]])(:[0-9]+)?(/[^?#@]*)?$')
                  required:
                  - from
                  - to
                  type: object
                  x-kubernetes-validations:
                  - message: the mirror of an OCI registry must also be an oci address
                    rule: '!self.from.startsWith(''oci://'') || self.to.startsWith(''oci://'')'
                  - message: the mirror of Git repositories cannot be an OCI registry
                    rule: '!self.from.startsWith(''ssh://'') || !self.to.startsWith(''oci://'')'
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
              drill:
                default: {}
                description: Drill sets what a drill of this plan changes and may
                  connect to.
                properties:
                  egress:
                    description: Egress sets what the pods of a drill may connect
                      to outside of their cluster.
                    properties:
                      allow:
                        description: |-
                          Allow lists destinations outside of the cluster that pods may connect to although policy is
                          Deny.
                        items:
                          description: DrillDestination is a destination outside of
                            the cluster.
                          properties:
                            cidr:
                              description: CIDR of the destination, such as 10.20.0.0/16.
                              maxLength: 64
                              pattern: ^([0-9]{1,3}([.][0-9]{1,3}){3}|[0-9A-Fa-f:]*:[0-9A-Fa-f:.]*)/[0-9]{1,3}$
                              type: string
                            ports:
                              description: Ports lists the allowed TCP ports. The
                                default is every port.
                              items:
                                format: int32
                                maximum: 65535
                                minimum: 1
                                type: integer
                              maxItems: 16
                              type: array
                              x-kubernetes-list-type: atomic
                          required:
                          - cidr
                          type: object
                        maxItems: 32
                        type: array
                        x-kubernetes-list-type: atomic
                      policy:
                        default: Deny
                        description: |-
                          Policy is Deny or Allow. Deny adds a NetworkPolicy to every namespace in the repository. It
                          works only if the network of the cluster enforces NetworkPolicies.
                        enum:
                        - Deny
                        - Allow
                        type: string
                    type: object
                    x-kubernetes-validations:
                    - message: policy Allow already permits all connections; remove
                        allow
                      rule: '!has(self.policy) || self.policy != ''Allow'' || !has(self.allow)'
                  overrides:
                    description: |-
                      Overrides sets how a drill treats single objects. For example, it can disable a controller of
                      your own that writes to a cloud. If several entries match an object, only the first one
                      applies.
                    items:
                      description: DrillOverride selects objects and sets how a drill
                        treats them.
                      properties:
                        action:
                          description: |-
                            Action is Keep (apply the objects unchanged), ScaleToZero (run no pods), Suspend (set
                            spec.suspend) or Omit (leave the objects out).
                          enum:
                          - Keep
                          - ScaleToZero
                          - Suspend
                          - Omit
                          type: string
                        group:
                          description: Group of the kind. Empty matches every group.
                          maxLength: 253
                          type: string
                        kind:
                          description: Kind of the objects, such as Deployment.
                          maxLength: 63
                          minLength: 1
                          type: string
                        name:
                          description: Name of the objects. It can contain the wildcards
                            * and ?.
                          maxLength: 253
                          minLength: 1
                          pattern: ^[-A-Za-z0-9.:*?]+$
                          type: string
                        namespace:
                          description: Namespace of the objects. It can contain the
                            wildcards * and ?.
                          maxLength: 63
                          minLength: 1
                          pattern: ^[-a-z0-9*?]+$
                          type: string
                        reason:
                          description: Reason is stored in the report. Keep requires
                            a reason.
                          maxLength: 256
                          minLength: 1
                          type: string
                      required:
                      - action
                      type: object
                      x-kubernetes-validations:
                      - message: action Keep requires a reason
                        rule: self.action != 'Keep' || has(self.reason)
                      - message: set at least one of kind, namespace and name
                        rule: has(self.kind) || has(self.namespace) || has(self.name)
                    maxItems: 128
                    type: array
                    x-kubernetes-list-type: atomic
                  patches:
                    description: Patches change the Cluster API manifests for a drill,
                      in order. Each must match an object.
                    items:
                      description: DrillPatch changes the Cluster API manifests for
                        a drill. To and patch can use ${CLUSTER_NAME}.
                      properties:
                        from:
                          description: From is an address or a name. It is replaced
                            wherever it occurs as a whole, also in files for nodes.
                          maxLength: 253
                          minLength: 1
                          type: string
                        patch:
                          description: Patch is a JSON merge patch (a map) or a JSON
                            patch (a list), written as YAML or JSON.
                          maxLength: 4096
                          minLength: 1
                          type: string
                        target:
                          description: Target selects objects by their names in the
                            live cluster. The default is all objects.
                          properties:
                            group:
                              description: Group of the kind. Empty matches every
                                group.
                              maxLength: 253
                              type: string
                            kind:
                              description: Kind of the objects, such as Deployment.
                              maxLength: 63
                              minLength: 1
                              type: string
                            name:
                              description: Name of the objects. It can contain the
                                wildcards * and ?.
                              maxLength: 253
                              minLength: 1
                              pattern: ^[-A-Za-z0-9.:*?]+$
                              type: string
                            namespace:
                              description: Namespace of the objects. It can contain
                                the wildcards * and ?.
                              maxLength: 63
                              minLength: 1
                              pattern: ^[-a-z0-9*?]+$
                              type: string
                          type: object
                          x-kubernetes-validations:
                          - message: set at least one of kind, namespace and name
                            rule: has(self.kind) || has(self.namespace) || has(self.name)
                        to:
                          description: To replaces from.
                          maxLength: 253
                          minLength: 1
                          type: string
                      type: object
                      x-kubernetes-validations:
                      - message: set either from and to, or patch
                        rule: has(self.from) == has(self.to) && has(self.from) !=
                          has(self.patch)
                      - message: patch requires a target
                        rule: '!has(self.patch) || has(self.target)'
                    maxItems: 32
                    type: array
                    x-kubernetes-list-type: atomic
                  profile:
                    default: Quarantine
                    description: |-
                      Profile is Quarantine (disable everything that could affect production) or None (apply the
                      workloads unchanged).
                    enum:
                    - Quarantine
                    - None
                    type: string
                  variables:
                    additionalProperties:
                      type: string
                    description: Variables replace or add to cluster.variables in
                      a drill, for example to give it a free address.
                    maxProperties: 128
                    type: object
                    x-kubernetes-validations:
                    - message: Refloat sets CLUSTER_NAME and NAMESPACE; remove them
                      rule: '!(''CLUSTER_NAME'' in self) && !(''NAMESPACE'' in self)'
                type: object
                x-kubernetes-validations:
                - message: profile None does not change the manifests; remove overrides
                    and egress
                  rule: '!has(self.profile) || self.profile != ''None'' || !has(self.overrides)
                    && !has(self.egress)'
              failover:
                description: Failover sets how the cluster of another plan replaces
                  this one.
                properties:
                  fence:
                    description: Fence sets how Refloat stops the active cluster before
                      another one takes over.
                    properties:
                      drillURL:
                        description: |-
                          DrillURL is called instead of hook when a drill rehearses the failover, with the same Secret and timeout.
                          It must not stop the cluster.
                        maxLength: 2048
                        pattern: ^https?://[^\s@/?#\\]+([/?#][^\s]*)?$
                        type: string
                      hook:
                        description: |-
                          Hook powers the cluster off or disconnects it from the network. It must answer 2xx only when
                          this is done.
                        properties:
                          secretRef:
                            description: |-
                              SecretRef names a Secret in the namespace of the plan. All entries are optional: key signs
                              the body (header Refloat-Signature: t=<unix time>,v1=<HMAC-SHA256 of "<t>.<body>" in hex>),
                              token is sent as bearer token, and ca.crt is the CA of the endpoint.
                            properties:
                              name:
                                description: Name of the Secret.
                                maxLength: 253
                                minLength: 1
                                type: string
                            required:
                            - name
                            type: object
                          timeout:
                            description: Timeout of the request with all retries.
                              The default is 30s.
                            format: duration
                            pattern: ^(0|(\d{1,3}w)?(\d{1,4}d)?(\d{1,4}h)?(\d{1,4}m)?(\d{1,4}s)?|-?(\d{1,6}(\.\d+)?h)?(\d{1,7}(\.\d+)?m)?(\d{1,9}(\.\d+)?s)?(\d{1,9}(\.\d+)?[muµn]s)?)$
                            type: string
                            x-kubernetes-validations:
                            - message: must be longer than 0s and at most 1h
                              rule: self > duration('0s') && self <= duration('1h')
                          url:
                            description: URL of the endpoint, without user and password.
                              Put credentials into the Secret.
                            maxLength: 2048
                            minLength: 1
                            pattern: ^https?://[^\s@/?#\\]+([/?#][^\s]*)?$
                            type: string
                        required:
                        - url
                        type: object
                        x-kubernetes-validations:
                        - message: a hook with a secretRef requires an https URL,
                            which protects the token
                          rule: '!has(self.secretRef) || self.url.startsWith(''https://'')'
                      method:
                        default: Delete
                        description: |-
                          Method is Delete (delete the Cluster), Hook (call hook and keep the Cluster) or
                          DeleteAfterHook (call hook, then delete the Cluster).
                        enum:
                        - Delete
                        - Hook
                        - DeleteAfterHook
                        type: string
                      timeout:
                        description: |-
                          Timeout of the whole fence. Then the run waits until a user approves it without the fence or
                          cancels it. The default is the time that the hook, the drain and the deletion may take.
                        format: duration
                        pattern: ^(0|(\d{1,3}w)?(\d{1,4}d)?(\d{1,4}h)?(\d{1,4}m)?(\d{1,4}s)?|-?(\d{1,6}(\.\d+)?h)?(\d{1,7}(\.\d+)?m)?(\d{1,9}(\.\d+)?s)?(\d{1,9}(\.\d+)?[muµn]s)?)$
                        type: string
                        x-kubernetes-validations:
                        - message: must be longer than 0s and at most 7d
                          rule: self > duration('0s') && self <= duration('168h')
                    type: object
                    x-kubernetes-validations:
                    - message: this method requires a hook
                      rule: '!has(self.method) || self.method == ''Delete'' || has(self.hook)'
                    - message: drillURL requires a hook with another url, and https
                        if that has a secretRef
                      rule: '!has(self.drillURL) || has(self.hook) && self.drillURL
                        != self.hook.url && (!has(self.hook.secretRef) || self.drillURL.startsWith(''https://''))'
                  switch:
                    description: |-
                      Switch lists hooks that send users to the new cluster, such as DNS or load balancer updates.
                      Refloat calls them in order when the new cluster is verified.
                    items:
                      description: SwitchHook sends users to the new cluster. It calls
                        a URL or applies a directory.
                      properties:
                        apply:
                          description: |-
                            Apply is a directory with manifests to apply to the management cluster, such as DNSEndpoints, instead of url. It is read
                            from the repository of the plan that takes over. The path and the manifests can use ${CLUSTER_NAME}, the name of that
                            plan's cluster. The manifests can also use ${NAMESPACE}. Refloat applies the objects to the namespace of the plan. Its
                            service account needs the right to create and patch them.
                          maxLength: 1024
                          minLength: 1
                          type: string
                        drillURL:
                          description: |-
                            DrillURL is called instead of url when a drill rehearses the failover, with the same Secret and timeout.
                            It must not send users anywhere.
                          maxLength: 2048
                          pattern: ^https?://[^\s@/?#\\]+([/?#][^\s]*)?$
                          type: string
                        name:
                          description: Name of the hook, for status and reports.
                          maxLength: 63
                          minLength: 1
                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                          type: string
                        secretRef:
                          description: |-
                            SecretRef names a Secret in the namespace of the plan with key, token and ca.crt, as for the
                            hook of the fence.
                          properties:
                            name:
                              description: Name of the Secret.
                              maxLength: 253
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                        timeout:
                          description: Timeout of the request with all retries. The
                            default is 30s.
                          format: duration
                          pattern: ^(0|(\d{1,3}w)?(\d{1,4}d)?(\d{1,4}h)?(\d{1,4}m)?(\d{1,4}s)?|-?(\d{1,6}(\.\d+)?h)?(\d{1,7}(\.\d+)?m)?(\d{1,9}(\.\d+)?s)?(\d{1,9}(\.\d+)?[muµn]s)?)$
                          type: string
                          x-kubernetes-validations:
                          - message: must be longer than 0s and at most 1h
                            rule: self > duration('0s') && self <= duration('1h')
                        url:
                          description: URL of an endpoint that gets a POST request.
                            It must answer 2xx.
                          maxLength: 2048
                          minLength: 1
                          pattern: ^https?://[^\s@/?#\\]+([/?#][^\s]*)?$
                          type: string
                      required:
                      - name
                      type: object
                      x-kubernetes-validations:
                      - message: a hook with a secretRef requires an https URL, which
                          protects the token
                        rule: '!has(self.secretRef) || !has(self.url) || self.url.startsWith(''https://'')'
                      - message: set either url or apply
                        rule: has(self.url) != has(self.apply)
                      - message: remove secretRef; apply does not use it
                        rule: '!has(self.apply) || !has(self.secretRef)'
                      - message: drillURL requires another url, and https if there
                          is a secretRef
                        rule: '!has(self.drillURL) || has(self.url) && self.drillURL
                          != self.url && (!has(self.secretRef) || self.drillURL.startsWith(''https://''))'
                    maxItems: 16
                    type: array
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                  to:
                    description: To names the plan that takes over if a command names
                      none.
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
              hourlyPrice:
                description: |-
                  HourlyPrice is what the cluster costs in an hour, as an amount and a currency, such as "1.20 EUR".
                  Refloat uses it only to show what its schedule has saved.
                maxLength: 20
                pattern: ^[0-9]{1,9}([.][0-9]{1,6})? [A-Z]{3}$
                type: string
              hubs:
                description: |-
                  Hubs manage the cluster from outside. A run detaches the cluster from them before it deletes it,
                  and registers the new cluster after it is verified. Drills do neither.
                items:
                  description: Hub is a system that manages the cluster from outside.
                  properties:
                    announce:
                      description: |-
                        Announce also calls the hook before any workload is applied, with the endpoint, the CA and the
                        token issuer of the new cluster. It is for systems that must trust the cluster, such as Vault.
                        The run fails if that call does not succeed within timeout.
                      type: boolean
                    clusterRole:
                      description: ClusterRole is the role of the hub in the new cluster.
                        The default is cluster-admin.
                      maxLength: 253
                      type: string
                    import:
                      description: |-
                        Import is for a hub with an agent. It is Auto (the default: the hub installs its agent with a kubeconfig from
                        Refloat) or None (Git or another tool installs the agent).
                      enum:
                      - Auto
                      - None
                      type: string
                    labels:
                      additionalProperties:
                        type: string
                      description: |-
                        Labels to set on that object. Its other labels stay. For OCM, the label
                        cluster.open-cluster-management.io/clusterset selects the ManagedClusterSet.
                      maxProperties: 64
                      type: object
                    name:
                      description: Name of the hub, for status and reports.
                      maxLength: 40
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                      type: string
                    namespace:
                      description: Namespace of that object, if its kind has one.
                      maxLength: 63
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                      type: string
                    objectName:
                      description: |-
                        ObjectName names the object that stands for the cluster on the hub. For ArgoCD it is the cluster Secret, and for
                        Flux the Secret that spec.kubeConfig.secretRef of Kustomizations and HelmReleases names. Both must exist. For OCM it
                        is the ManagedCluster, by default with the name of the cluster. An object that exists must have the annotation
                        refloat.dev/registered-by: NAMESPACE/PLAN.
                      maxLength: 253
                      pattern: ^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$
                      type: string
                    secretRef:
                      description: |-
                        SecretRef names a Secret with the kubeconfig of the hub in the key value. Refloat never uses its own rights there.
                        The kubeconfig must include the CA of the API server, and use no exec plugin, no files and no proxy.
                        For the type Hook, it is optional and has key, token and ca.crt, as for the hook of a fence.
                      properties:
                        name:
                          description: Name of the Secret.
                          maxLength: 253
                          minLength: 1
                          type: string
                      required:
                      - name
                      type: object
                    timeout:
                      description: |-
                        Timeout is how long a run tries to register the cluster. Then it continues with a warning.
                        The default is 10m. If it is set, a hook may take that long to answer, and otherwise 30s.
                      format: duration
                      pattern: ^(0|(\d{1,3}w)?(\d{1,4}d)?(\d{1,4}h)?(\d{1,4}m)?(\d{1,4}s)?|-?(\d{1,6}(\.\d+)?h)?(\d{1,7}(\.\d+)?m)?(\d{1,9}(\.\d+)?s)?(\d{1,9}(\.\d+)?[muµn]s)?)$
                      type: string
                      x-kubernetes-validations:
                      - message: must be longer than 0s and at most 1h
                        rule: self > duration('0s') && self <= duration('1h')
                    type:
                      description: Type is the kind of the hub. OCM is for Open Cluster
                        Management and Red Hat ACM.
                      enum:
                      - ArgoCD
                      - Flux
                      - OCM
                      - Hook
                      type: string
                    url:
                      description: URL of a hook that registers and detaches the cluster.
                        It gets no credentials of the cluster.
                      maxLength: 2048
                      pattern: ^https?://[^\s@/?#\\]+([/?#][^\s]*)?$
                      type: string
                  required:
                  - name
                  - type
                  type: object
                  x-kubernetes-validations:
                  - message: the type Hook requires url, and no other type uses it
                    rule: has(self.url) == (self.type == 'Hook')
                  - message: secretRef with a kubeconfig is required, also if the
                      hub is the management cluster
                    rule: has(self.secretRef) || self.type == 'Hook'
                  - message: a hook with a secretRef requires an https URL, which
                      protects the token
                    rule: '!has(self.secretRef) || !has(self.url) || self.url.startsWith(''https://'')'
                  - message: the types ArgoCD and Flux require namespace and objectName
                    rule: '!(self.type in [''ArgoCD'', ''Flux'']) || has(self.__namespace__)
                      && has(self.objectName)'
                  - message: the types ArgoCD, Flux and Hook use neither labels nor
                      import
                    rule: '!(self.type in [''ArgoCD'', ''Flux'', ''Hook'']) || !has(self.labels)
                      && !has(self.__import__)'
                  - message: for the type OCM, objectName is also a namespace, so
                      it has at most 63 characters and no dot
                    rule: self.type != 'OCM' || !has(self.objectName) || size(self.objectName)
                      <= 63 && !self.objectName.contains('.')
                  - message: announce requires a hook
                    rule: '!has(self.announce) || !self.announce || has(self.url)'
                maxItems: 8
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              keptSecrets:
                description: |-
                  KeptSecrets are Secrets that controllers create in the cluster, such as certificates, generated
                  passwords or Terraform state. Refloat saves them beside the recovery points, and gives them to
                  the next cluster before it applies the workloads. A drill gets none.
                items:
                  description: KeptSecret names a Secret of the workload cluster.
                  properties:
                    name:
                      description: Name of the Secret.
                      maxLength: 253
                      pattern: ^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$
                      type: string
                    namespace:
                      description: Namespace of the Secret. Refloat creates it if
                        it does not exist.
                      maxLength: 63
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                      type: string
                  required:
                  - name
                  - namespace
                  type: object
                maxItems: 128
                type: array
                x-kubernetes-list-type: atomic
              knownKinds:
                description: |-
                  KnownKinds are custom resources whose CustomResourceDefinitions are not in the repository,
                  because an operator or the distribution installs them.
                items:
                  description: KnownKind is a custom resource whose CustomResourceDefinition
                    is not in the repository.
                  properties:
                    clusterScoped:
                      description: ClusterScoped is true if objects of this kind have
                        no namespace.
                      type: boolean
                    group:
                      description: Group of the kind, such as cert-manager.io.
                      maxLength: 253
                      minLength: 1
                      type: string
                    kind:
                      description: Kind of the custom resource, such as Certificate.
                      maxLength: 63
                      minLength: 1
                      type: string
                  required:
                  - group
                  - kind
                  type: object
                maxItems: 256
                type: array
                x-kubernetes-list-type: atomic
              objective:
                description: Objective sets the recovery objectives of the cluster
                  (RTO and RPO).
                properties:
                  lostWrites:
                    description: |-
                      LostWrites is the recovery point objective (RPO): the longest time whose writes may be lost. It counts
                      from the restored backup until writes stopped, and needs spec.data. A run that would lose more does not
                      delete a cluster that answers. After a failure, it succeeds with the condition ObjectiveMet False.
                    format: duration
                    pattern: ^(0|(\d{1,3}w)?(\d{1,4}d)?(\d{1,4}h)?(\d{1,4}m)?(\d{1,4}s)?|-?(\d{1,6}(\.\d+)?h)?(\d{1,7}(\.\d+)?m)?(\d{1,9}(\.\d+)?s)?(\d{1,9}(\.\d+)?[muµn]s)?)$
                    type: string
                    x-kubernetes-validations:
                    - message: must be longer than 0s and at most 365d
                      rule: self > duration('0s') && self <= duration('8760h')
                  recoveryTime:
                    description: |-
                      RecoveryTime is the recovery time objective (RTO). It counts from the start of the run until
                      the cluster is verified and, in a failover, until every switch hook has answered. A run that
                      takes longer still succeeds, with the condition ObjectiveMet False.
                    format: duration
                    pattern: ^(0|(\d{1,3}w)?(\d{1,4}d)?(\d{1,4}h)?(\d{1,4}m)?(\d{1,4}s)?|-?(\d{1,6}(\.\d+)?h)?(\d{1,7}(\.\d+)?m)?(\d{1,9}(\.\d+)?s)?(\d{1,9}(\.\d+)?[muµn]s)?)$
                    type: string
                    x-kubernetes-validations:
                    - message: must be longer than 0s and at most 7d
                      rule: self > duration('0s') && self <= duration('168h')
                type: object
              runHistoryLimit:
                default: 100
                description: |-
                  RunHistoryLimit is the number of finished runs to keep for each operation, with their
                  reports. All runs and reports of a plan together take at most 1 MiB. Refloat deletes older
                  runs when a run ends. It keeps runs of the last 24 hours and runs that later runs need, such
                  as the one that created the cluster.
                format: int32
                maximum: 10000
                minimum: 1
                type: integer
              source:
                description: Source is the Git repository with the Cluster API manifests
                  and the workloads of the cluster.
                properties:
                  fallback:
                    description: |-
                      Fallback is for rebuilds and failovers whose user names no commit. With LastVerified, the default, they use
                      the best recovery point if the commit cannot be fetched, does not render or has blockers. With
                      Never, they do not, and a teardown never compares the cluster with a point.
                    enum:
                    - LastVerified
                    - Never
                    type: string
                  mirrors:
                    description: |-
                      Mirrors are copies of the repository. Refloat tries them in order, but only if it cannot read
                      url.
                    items:
                      description: GitMirror is a copy of the repository at another
                        address.
                      properties:
                        secretRef:
                          description: |-
                            SecretRef names a Secret with the credentials of the mirror, in the same format as for the
                            repository. The credentials of the repository are never sent to a mirror.
                          properties:
                            name:
                              description: Name of the Secret.
                              maxLength: 253
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                        url:
                          description: URL of the mirror (https, http, ssh, file or
                            user@host:path), without credentials.
                          maxLength: 2048
                          minLength: 1
                          type: string
                          x-kubernetes-validations:
                          - message: must be an https, http, ssh or file URL, or user@host:path
                            rule: self.matches('^(https?|ssh|file)://') || self.matches('^[A-Za-z0-9_.-]+@[A-Za-z0-9_.-]+:')
                          - message: must not contain a user, password or token; use
                              secretRef
                            rule: '!self.matches(''^(https?|file)://[^/?#]*@'')'
                          - message: must not contain credentials other than a user
                              name; use secretRef
                            rule: '!self.matches(''^ssh://[^/?#]*@'') || self.matches(''^ssh://[A-Za-z0-9_.-]+@[^/?#@]*(/|$)'')'
                      required:
                      - url
                      type: object
                    maxItems: 8
                    type: array
                    x-kubernetes-list-type: atomic
                  promotedFrom:
                    description: |-
                      PromotedFrom takes commits from another plan: refloat cluster promote sets ref.commit to a commit that
                      its cluster was verified at. Runs read only ref.commit, so they do not depend on that plan.
                    properties:
                      allowSimulated:
                        description: AllowSimulated also accepts clusters that ran
                          no containers, such as those of the sandbox.
                        type: boolean
                      plan:
                        description: Plan names the plan in the same namespace whose
                          cluster must have been verified at the commit.
                        maxLength: 253
                        minLength: 1
                        type: string
                      point:
                        description: |-
                          Point names the recovery point of that plan that proves ref.commit. refloat cluster promote sets it, and the
                          controller checks it in the store.
                        maxLength: 25
                        type: string
                      verifiedFor:
                        description: |-
                          VerifiedFor is how long verified clusters of that plan must have run the commit, in total. A
                          failure at the commit restarts the time. By default, one verification is enough.
                        format: duration
                        pattern: ^(0|(\d{1,3}w)?(\d{1,4}d)?(\d{1,4}h)?(\d{1,4}m)?(\d{1,4}s)?|-?(\d{1,6}(\.\d+)?h)?(\d{1,7}(\.\d+)?m)?(\d{1,9}(\.\d+)?s)?(\d{1,9}(\.\d+)?[muµn]s)?)$
                        type: string
                        x-kubernetes-validations:
                        - message: must be at least 0s and at most 90d
                          rule: self >= duration('0s') && self <= duration('2160h')
                    required:
                    - plan
                    type: object
                  ref:
                    description: Ref is the revision to read. The default is the default
                      branch.
                    properties:
                      branch:
                        description: Branch to read.
                        maxLength: 255
                        minLength: 1
                        type: string
                      commit:
                        description: Commit is the full hash of a commit.
                        maxLength: 64
                        pattern: ^[0-9a-f]{40}([0-9a-f]{24})?$
                        type: string
                      semver:
                        description: |-
                          SemVer is a version range such as 1.x or ">=1.2.0 <2.0.0". Refloat reads the tag with the
                          highest matching version. Pre-releases match only if the range names one.
                        maxLength: 128
                        minLength: 1
                        type: string
                      tag:
                        description: Tag to read.
                        maxLength: 255
                        minLength: 1
                        type: string
                    type: object
                    x-kubernetes-validations:
                    - message: set at most one of branch, tag, semver and commit
                      rule: '[has(self.branch), has(self.tag), has(self.semver), has(self.commit)].filter(x,
                        x).size() <= 1'
                  secretRef:
                    description: |-
                      SecretRef names a Secret in the namespace of the plan. For https it has username and
                      password, or bearerToken, and caFile for a private CA. For ssh it has identity and
                      known_hosts.
                    properties:
                      name:
                        description: Name of the Secret.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - name
                    type: object
                  submodules:
                    description: |-
                      Submodules includes the submodules of the repository. The credentials of secretRef are used
                      only for submodules on the same host.
                    type: boolean
                  url:
                    description: URL of the repository (https, http, ssh, file or
                      user@host:path), without credentials.
                    maxLength: 2048
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: must be an https, http, ssh or file URL, or user@host:path
                      rule: self.matches('^(https?|ssh|file)://') || self.matches('^[A-Za-z0-9_.-]+@[A-Za-z0-9_.-]+:')
                    - message: must not contain a user, password or token; use secretRef
                      rule: '!self.matches(''^(https?|file)://[^/?#]*@'')'
                    - message: must not contain credentials other than a user name;
                        use secretRef
                      rule: '!self.matches(''^ssh://[^/?#]*@'') || self.matches(''^ssh://[A-Za-z0-9_.-]+@[^/?#@]*(/|$)'')'
                  verify:
                    description: Verify requires signed commits or tags.
                    properties:
                      mode:
                        default: Commit
                        description: Mode is Commit, Tag (an annotated tag) or TagAndCommit.
                        enum:
                        - Commit
                        - Tag
                        - TagAndCommit
                        type: string
                      secretRef:
                        description: |-
                          SecretRef names a Secret in the namespace of the plan with the trusted keys. Each entry is an
                          armored OpenPGP public key, or SSH public keys or allowed signers, one per line.
                        properties:
                          name:
                            description: Name of the Secret.
                            maxLength: 253
                            minLength: 1
                            type: string
                        required:
                        - name
                        type: object
                    required:
                    - secretRef
                    type: object
                required:
                - url
                type: object
                x-kubernetes-validations:
                - message: verify modes Tag and TagAndCommit need ref.tag or ref.semver
                  rule: '!has(self.verify) || self.verify.mode == ''Commit'' || (has(self.ref)
                    && (has(self.ref.tag) || has(self.ref.semver)))'
                - message: with promotedFrom, ref can only be a commit
                  rule: '!has(self.promotedFrom) || !has(self.ref) || !(has(self.ref.branch)
                    || has(self.ref.tag) || has(self.ref.semver))'
                - message: with promotedFrom, this change would leave no commit to
                    rebuild from; set ref.commit to the commit that the cluster runs
                  rule: '!has(self.promotedFrom) || has(self.ref) && has(self.ref.commit)
                    || has(oldSelf.promotedFrom) && !(has(oldSelf.ref) && has(oldSelf.ref.commit))'
              state:
                description: State lists the directories of the repository with the
                  workloads of the cluster.
                items:
                  description: |-
                    StatePath is one directory of the repository with plain YAML, a kustomization, a Helm chart, or
                    Flux or Argo CD objects.
                  properties:
                    namespace:
                      description: |-
                        Namespace for objects that do not set one, and for the release of a chart. Refloat creates it
                        if the manifests do not.
                      maxLength: 63
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                      type: string
                    path:
                      description: Path of the directory in the repository.
                      maxLength: 1024
                      minLength: 1
                      type: string
                    valuesFiles:
                      description: ValuesFiles override the values of a chart, in
                        order. They are relative to the root of the repository.
                      items:
                        maxLength: 1024
                        minLength: 1
                        type: string
                      maxItems: 16
                      type: array
                      x-kubernetes-list-type: atomic
                  required:
                  - path
                  type: object
                maxItems: 64
                minItems: 1
                type: array
                x-kubernetes-list-type: atomic
              teardown:
                default: {}
                description: Teardown sets whether runs may delete the cluster, and
                  what they do before that.
                properties:
                  disposable:
                    description: |-
                      Disposable lets a run delete the cluster although it has objects or manual changes that are not in the
                      repository. The report lists them, and the snapshot keeps them if the controller has a store. With Objects, a volume
                      without a backup still stops the run. With ObjectsAndVolumes, its data is lost, and a cluster that does not answer is
                      deleted without a snapshot. By default, every loss stops the run.
                    enum:
                    - Objects
                    - ObjectsAndVolumes
                    type: string
                  drain:
                    description: |-
                      Drain sets how Refloat deletes load balancers, volumes and other external resources before it
                      deletes the cluster. Drills drain their clusters, too.
                    properties:
                      policy:
                        default: Drain
                        description: |-
                          Policy is Drain (delete load balancers, volumes and other external resources first) or Skip
                          (delete the cluster immediately; external resources may be left over).
                        enum:
                        - Drain
                        - Skip
                        type: string
                      timeout:
                        default: 5m
                        description: |-
                          Timeout of the drain. Then Refloat deletes the Cluster anyway, and lists the external
                          resources that are left in the status of the run.
                        format: duration
                        pattern: ^(0|(\d{1,3}w)?(\d{1,4}d)?(\d{1,4}h)?(\d{1,4}m)?(\d{1,4}s)?|-?(\d{1,6}(\.\d+)?h)?(\d{1,7}(\.\d+)?m)?(\d{1,9}(\.\d+)?s)?(\d{1,9}(\.\d+)?[muµn]s)?)$
                        type: string
                        x-kubernetes-validations:
                        - message: must be longer than 0s and at most 24h
                          rule: self > duration('0s') && self <= duration('24h')
                    type: object
                  loss:
                    default: {}
                    description: Loss has the exceptions for a cluster that is not
                      disposable.
                    properties:
                      unreachable:
                        default: Refuse
                        description: |-
                          Unreachable applies to clusters that do not answer, unless their objects and volumes are disposable. It is Refuse,
                          or AllowRebuild (a Rebuild may delete a cluster that has not answered for a minute).
                        enum:
                        - Refuse
                        - AllowRebuild
                        type: string
                      waivers:
                        description: |-
                          Waivers list what may be lost with the cluster, and leftovers of earlier clusters that no
                          longer block a rebuild.
                        items:
                          description: LossWaiver accepts the loss of objects, or
                            one leftover, until a given time.
                          properties:
                            leftover:
                              description: |-
                                Leftover is the ID of an external resource that an earlier cluster left, as in
                                status.deletion.drain.left of a run. It no longer blocks a rebuild or a drill.
                              maxLength: 512
                              minLength: 1
                              type: string
                            object:
                              description: |-
                                Object selects objects that may be lost. To waive data, set the kind: PersistentVolumeClaim
                                or PersistentVolume for volumes, Deployment or StatefulSet for data that their pods keep on
                                nodes, and the kind of the custom resource for a database or another external resource.
                              properties:
                                group:
                                  description: Group of the kind. Empty matches every
                                    group.
                                  maxLength: 253
                                  type: string
                                kind:
                                  description: Kind of the objects, such as Deployment.
                                  maxLength: 63
                                  minLength: 1
                                  type: string
                                name:
                                  description: Name of the objects. It can contain
                                    the wildcards * and ?.
                                  maxLength: 253
                                  minLength: 1
                                  pattern: ^[-A-Za-z0-9.:*?]+$
                                  type: string
                                namespace:
                                  description: Namespace of the objects. It can contain
                                    the wildcards * and ?.
                                  maxLength: 63
                                  minLength: 1
                                  pattern: ^[-a-z0-9*?]+$
                                  type: string
                              type: object
                              x-kubernetes-validations:
                              - message: set at least one of kind, namespace and name
                                rule: has(self.kind) || has(self.namespace) || has(self.name)
                            reason:
                              description: Reason for the waiver, for other users
                                and reports.
                              maxLength: 1024
                              minLength: 1
                              type: string
                            until:
                              description: Until is when the waiver expires.
                              format: date-time
                              type: string
                          required:
                          - reason
                          - until
                          type: object
                          x-kubernetes-validations:
                          - message: set either object or leftover
                            rule: has(self.object) != has(self.leftover)
                        maxItems: 128
                        type: array
                        x-kubernetes-list-type: atomic
                    type: object
                  policy:
                    default: Allowed
                    description: |-
                      Policy is Allowed, NeedsApproval (a second user must approve each run that deletes the
                      cluster) or Forbidden. Drills are always allowed.
                    enum:
                    - Allowed
                    - NeedsApproval
                    - Forbidden
                    type: string
                  serviceAccounts:
                    description: |-
                      ServiceAccounts that may request and approve runs that need approval, as NAMESPACE/NAME.
                      Other service accounts may not, because several users can act as the same account.
                    items:
                      maxLength: 317
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?/[a-z0-9]([-.a-z0-9]*[a-z0-9])?$
                      type: string
                    maxItems: 16
                    type: array
                    x-kubernetes-list-type: set
                  snapshot:
                    description: 'Snapshot sets what the store gets of the cluster
                      before each deletion: Full, the default, or WithoutSecrets.'
                    enum:
                    - Full
                    - WithoutSecrets
                    type: string
                  timeout:
                    default: 30m
                    description: Timeout from the deletion of the Cluster until all
                      of its objects are gone.
                    format: duration
                    pattern: ^(0|(\d{1,3}w)?(\d{1,4}d)?(\d{1,4}h)?(\d{1,4}m)?(\d{1,4}s)?|-?(\d{1,6}(\.\d+)?h)?(\d{1,7}(\.\d+)?m)?(\d{1,9}(\.\d+)?s)?(\d{1,9}(\.\d+)?[muµn]s)?)$
                    type: string
                    x-kubernetes-validations:
                    - message: must be longer than 0s and at most 7d
                      rule: self > duration('0s') && self <= duration('168h')
                type: object
              verify:
                description: Verify configures the comparison of the new cluster with
                  the repository.
                properties:
                  attestationSecretRef:
                    description: |-
                      AttestationSecretRef names a Secret whose key.pem signs the final report of each run, so that others can check it with
                      the public key. It is an unencrypted private key in PEM (PKCS #8): Ed25519 or ECDSA P-256.
                    properties:
                      name:
                        description: Name of the Secret.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - name
                    type: object
                  checks:
                    description: |-
                      Checks are tests of your own. They run in order when the cluster matches the repository, and the run fails if
                      one does. They count towards the recovery time.
                    items:
                      description: 'Check is a test of a new cluster: a Job, or an
                        HTTP GET request that must be answered with 2xx.'
                      properties:
                        cronJob:
                          description: |-
                            CronJob names a CronJob of the repository. Refloat creates a Job from it, as kubectl create job --from does, which
                            must complete. Suspend the CronJob if it should not run by itself.
                          maxLength: 52
                          pattern: ^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$
                          type: string
                        name:
                          description: Name of the check, for status and reports.
                          maxLength: 40
                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                          type: string
                        namespace:
                          description: Namespace of the CronJob or the Service.
                          maxLength: 63
                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                          type: string
                        service:
                          description: Service is reached through the API server of
                            the new cluster, so it needs no address outside.
                          properties:
                            name:
                              description: Name of the Service.
                              maxLength: 63
                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                              type: string
                            path:
                              description: Path of the request. The default is /.
                              maxLength: 1024
                              pattern: ^/[-A-Za-z0-9._~/]*$
                              type: string
                              x-kubernetes-validations:
                              - message: must not contain two dots in a row
                                rule: '!self.contains(''..'')'
                            port:
                              description: Port of the Service.
                              format: int32
                              maximum: 65535
                              minimum: 1
                              type: integer
                          required:
                          - name
                          - port
                          type: object
                        timeout:
                          description: Timeout of the check. A request is repeated
                            until then. The default is 2m.
                          format: duration
                          pattern: ^(0|(\d{1,3}w)?(\d{1,4}d)?(\d{1,4}h)?(\d{1,4}m)?(\d{1,4}s)?|-?(\d{1,6}(\.\d+)?h)?(\d{1,7}(\.\d+)?m)?(\d{1,9}(\.\d+)?s)?(\d{1,9}(\.\d+)?[muµn]s)?)$
                          type: string
                          x-kubernetes-validations:
                          - message: must be longer than 0s and at most 1h
                            rule: self > duration('0s') && self <= duration('1h')
                        url:
                          description: |-
                            URL is requested by the controller. It must contain ${CLUSTER_NAME}, because otherwise a drill would
                            test the live cluster.
                          maxLength: 2048
                          pattern: ^https?://[^\s@/?#\\]+([/?#][^\s]*)?$
                          type: string
                          x-kubernetes-validations:
                          - message: must contain ${CLUSTER_NAME}, because otherwise
                              a drill would test the live cluster
                            rule: self.contains('${CLUSTER_NAME}')
                      required:
                      - name
                      type: object
                      x-kubernetes-validations:
                      - message: set one of cronJob, service and url
                        rule: '[has(self.cronJob), has(self.service), has(self.url)].filter(x,
                          x).size() == 1'
                      - message: cronJob and service require namespace, and url does
                          not use it
                        rule: has(self.__namespace__) != has(self.url)
                    maxItems: 16
                    type: array
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                  stableFor:
                    description: |-
                      StableFor is how long all objects must stay healthy before the cluster is verified. The time
                      restarts when an object becomes unhealthy. It counts towards the recovery time.
                    format: duration
                    pattern: ^(0|(\d{1,3}w)?(\d{1,4}d)?(\d{1,4}h)?(\d{1,4}m)?(\d{1,4}s)?|-?(\d{1,6}(\.\d+)?h)?(\d{1,7}(\.\d+)?m)?(\d{1,9}(\.\d+)?s)?(\d{1,9}(\.\d+)?[muµn]s)?)$
                    type: string
                    x-kubernetes-validations:
                    - message: must be at least 0s and at most 1h
                      rule: self >= duration('0s') && self <= duration('1h')
                  thorough:
                    description: |-
                      Thorough compares every object by a server-side dry run. By default, Refloat does so only
                      when the values and the field ownership do not prove that an object matches.
                    type: boolean
                type: object
              waves:
                default: {}
                description: Waves limits how the workloads are applied.
                properties:
                  optional:
                    description: |-
                      Optional selects objects that may fail. The report lists their failures. They block only
                      objects that cannot exist without them, such as the objects in an optional Namespace.
                    items:
                      description: ObjectPattern selects objects. An unset field matches
                        everything.
                      properties:
                        group:
                          description: Group of the kind. Empty matches every group.
                          maxLength: 253
                          type: string
                        kind:
                          description: Kind of the objects, such as Deployment.
                          maxLength: 63
                          minLength: 1
                          type: string
                        name:
                          description: Name of the objects. It can contain the wildcards
                            * and ?.
                          maxLength: 253
                          minLength: 1
                          pattern: ^[-A-Za-z0-9.:*?]+$
                          type: string
                        namespace:
                          description: Namespace of the objects. It can contain the
                            wildcards * and ?.
                          maxLength: 63
                          minLength: 1
                          pattern: ^[-a-z0-9*?]+$
                          type: string
                      type: object
                      x-kubernetes-validations:
                      - message: set at least one of kind, namespace and name
                        rule: has(self.kind) || has(self.namespace) || has(self.name)
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  timeout:
                    default: 10m
                    description: Timeout for one object to become ready after it is
                      applied.
                    format: duration
                    pattern: ^(0|(\d{1,3}w)?(\d{1,4}d)?(\d{1,4}h)?(\d{1,4}m)?(\d{1,4}s)?|-?(\d{1,6}(\.\d+)?h)?(\d{1,7}(\.\d+)?m)?(\d{1,9}(\.\d+)?s)?(\d{1,9}(\.\d+)?[muµn]s)?)$
                    type: string
                    x-kubernetes-validations:
                    - message: must be longer than 0s and at most 7d
                      rule: self > duration('0s') && self <= duration('168h')
                type: object
            required:
            - cluster
            - source
            - state
            type: object
            x-kubernetes-validations:
            - message: the last backup is a part of the drain, so spec.data cannot
                be used with teardown.drain.policy Skip
              rule: '!has(self.data) || !has(self.teardown) || !has(self.teardown.drain)
                || !has(self.teardown.drain.policy) || self.teardown.drain.policy
                != ''Skip'''
            - message: objective.lostWrites is measured when a run restores data,
                so it needs spec.data
              rule: has(self.data) || !has(self.objective) || !has(self.objective.lostWrites)
          status:
            description: Status is the observed state of a plan.
            properties:
              active:
                description: Active is the plan whose cluster is active. It is set
                  after the first failover.
                properties:
                  cluster:
                    description: Cluster is the name of the active cluster.
                    maxLength: 63
                    minLength: 1
                    type: string
                  epoch:
                    description: Epoch increases with each failover, before a cluster
                      is touched. A cluster with a lower epoch is not active.
                    format: int64
                    type: integer
                  plan:
                    description: Plan is the plan of the active cluster.
                    maxLength: 253
                    minLength: 1
                    type: string
                  run:
                    description: Run is the name of the last failover that ended.
                    maxLength: 253
                    type: string
                required:
                - cluster
                - epoch
                - plan
                type: object
              check:
                description: Check is the result of the last check.
                properties:
                  checkedAt:
                    description: CheckedAt is when the plan was last checked.
                    format: date-time
                    type: string
                  cloudResources:
                    description: CloudResources has a digest for each cloud resource
                      that the manifests name. The drains of other plans leave those
                      alone.
                    items:
                      maxLength: 12
                      type: string
                    maxItems: 4096
                    type: array
                    x-kubernetes-list-type: atomic
                  commit:
                    description: Commit that was rendered. It is empty if none could
                      be rendered.
                    maxLength: 64
                    type: string
                  deletes:
                    description: |-
                      Deletes names the objects on the management cluster that a teardown would delete. It is empty
                      if there is no cluster, or if not all of them provably belong to the plan.
                    items:
                      maxLength: 400
                      type: string
                    maxItems: 24
                    type: array
                    x-kubernetes-list-type: atomic
                  dns:
                    description: DNS is what external-dns publishes for the cluster.
                      The checks of other plans read it.
                    properties:
                      names:
                        description: Names are the first ones in alphabetical order.
                        items:
                          maxLength: 253
                          type: string
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                      owners:
                        description: Owners has the values of --txt-owner-id.
                        items:
                          maxLength: 253
                          type: string
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                    required:
                    - names
                    - owners
                    type: object
                  expiries:
                    description: |-
                      Expiries are the dates at which certificates, keys and sources stop working, the earliest
                      first.
                    items:
                      description: Expiry is a date at which something that the cluster
                        needs stops working.
                      properties:
                        at:
                          description: At is when it expires.
                          format: date-time
                          type: string
                        blocks:
                          description: Blocks is true if a rebuild fails after that
                            time.
                          type: boolean
                        subject:
                          description: Subject names what expires.
                          maxLength: 256
                          type: string
                      required:
                      - at
                      - subject
                      type: object
                    maxItems: 16
                    type: array
                    x-kubernetes-list-type: atomic
                  findings:
                    description: Findings lists blockers first, then warnings. In
                      a long list, the last entry counts the rest.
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
                          description: Severity is Blocker if a rebuild would fail,
                            and Warning otherwise.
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
                  lastHandledRequest:
                    description: LastHandledRequest is the value of the annotation
                      refloat.dev/check that was answered last.
                    maxLength: 64
                    type: string
                  nextAt:
                    description: NextAt is when the next check is due. It is unset
                      if the plan is checked only on request.
                    format: date-time
                    type: string
                  volumes:
                    description: Volumes says what a rebuild does with the claims
                      and databases of the commit.
                    properties:
                      empty:
                        description: Empty are those for which Refloat restores nothing.
                        items:
                          maxLength: 400
                          type: string
                        maxItems: 32
                        type: array
                        x-kubernetes-list-type: atomic
                      restored:
                        description: Restored are those that get their data from a
                          backup, an archive or another database.
                        items:
                          maxLength: 400
                          type: string
                        maxItems: 32
                        type: array
                        x-kubernetes-list-type: atomic
                      unlisted:
                        description: Unlisted is the number of those that do not fit
                          into these lists.
                        format: int32
                        type: integer
                    type: object
                type: object
              compromise:
                description: |-
                  Compromise is set while the plan is marked as compromised. It is a copy from the ClusterRecord, and stays if that
                  loses the mark.
                properties:
                  replacement:
                    description: Replacement is the name of the new cluster. The compromised
                      one is kept as evidence, and a plan that names it can only be
                      drilled.
                    maxLength: 50
                    minLength: 1
                    type: string
                  since:
                    description: Since is the earliest time at which the attack can
                      have begun.
                    format: date-time
                    type: string
                required:
                - replacement
                - since
                type: object
              conditions:
                description: |-
                  Conditions include Ready and Recoverable. Runs set the first and checks the second, so each has its own
                  observedGeneration.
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
              lastRuns:
                description: |-
                  LastRuns starts with the run that finished last. If that one does not prove the plan, the last one that does follows.
                  Between them is the last drill, if it failed.
                items:
                  description: LastRun is a summary of a finished run of the plan.
                  properties:
                    finishedAt:
                      description: FinishedAt is when the run ended.
                      format: date-time
                      type: string
                    lostWrites:
                      description: LostWrites is the measured RPO of that restore.
                        It is not set if that is unknown.
                      type: string
                    name:
                      description: Name of the run.
                      maxLength: 253
                      type: string
                    operation:
                      description: Operation of the run.
                      enum:
                      - Rebuild
                      - Teardown
                      - Drill
                      - Failover
                      - Failback
                      type: string
                    point:
                      description: Point is the recovery point that the run used instead
                        of Git.
                      maxLength: 25
                      type: string
                    proves:
                      description: Proves is true if the run succeeded and verified
                        a cluster of this plan. A failover proves the plan that took
                        over.
                      type: boolean
                    recoveryTime:
                      description: RecoveryTime is how long the run took to recover
                        the cluster, if it did.
                      type: string
                    restored:
                      description: Restored is true if the run restored data.
                      type: boolean
                    result:
                      description: Result is Succeeded, Failed, Refused or Interrupted.
                      maxLength: 32
                      type: string
                  required:
                  - finishedAt
                  - name
                  - operation
                  - result
                  type: object
                maxItems: 3
                type: array
                x-kubernetes-list-type: atomic
              points:
                description: Points are the newest recovery points in the store, the
                  newest first. Runs can also use older ones.
                items:
                  description: RecoveryPoint is a stored copy of the commits, charts
                    and artifacts that a cluster was made from.
                  properties:
                    commit:
                      description: Commit that the point has.
                      maxLength: 64
                      type: string
                    data:
                      description: |-
                        Data is BackedUp if the point records a last backup, Outdated if it records that writes went on after one,
                        and Restored if the verified cluster got data.
                      enum:
                      - BackedUp
                      - Outdated
                      - Restored
                      type: string
                    deletedAt:
                      description: DeletedAt is when a run deleted the cluster that
                        was verified, if the plan knows that.
                      format: date-time
                      type: string
                    failedIn:
                      description: FailedIn is a later run that failed at the same
                        commit.
                      maxLength: 253
                      type: string
                    name:
                      description: Name of the recovery point in the store.
                      maxLength: 25
                      type: string
                    problem:
                      description: Problem is why the point cannot be used. Only its
                        name is known then.
                      maxLength: 1024
                      type: string
                    rank:
                      description: |-
                        Rank is the evidence that the point works. Rebuilt and Drilled mean that a rebuild or a drill made a cluster from
                        it. Ran means that a cluster in use matched it. Rendered means that it has only passed a preflight.
                      enum:
                      - Rebuilt
                      - Drilled
                      - Ran
                      - Rendered
                      type: string
                    run:
                      description: Run that stored the point.
                      maxLength: 253
                      type: string
                    simulated:
                      description: Simulated is true if the cluster ran no containers.
                      type: boolean
                    suspect:
                      description: Suspect is true if the point was stored during
                        an attack, so that it may have the attacker's commit.
                      type: boolean
                    time:
                      description: Time is when the cluster was verified, or when
                        the run started that stored a point without that.
                      format: date-time
                      type: string
                  required:
                  - name
                  type: object
                maxItems: 32
                type: array
                x-kubernetes-list-type: atomic
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - message: a plan cannot wait for itself; remove its name from spec.after
          rule: '!has(self.spec.after) || self.spec.after.all(p, p.name != self.metadata.name)'
        - message: the plan is marked as compromised, and its old cluster is kept
            as evidence. Until refloat cluster release, spec.cluster.name must be
            status.compromise.replacement, and spec.cluster.nameInGit the name in
            the manifests
          rule: '!has(oldSelf.status) || !has(oldSelf.status.compromise) || self.spec.cluster.name
            == oldSelf.spec.cluster.name && has(self.spec.cluster.nameInGit) == has(oldSelf.spec.cluster.nameInGit)
            || self.spec.cluster.name == oldSelf.status.compromise.replacement &&
            has(self.spec.cluster.nameInGit) && self.spec.cluster.nameInGit != self.spec.cluster.name'
    selectableFields:
    - jsonPath: .spec.cluster.name
    - jsonPath: .spec.cluster.managementClusterSecretRef.name
    - jsonPath: .status.active.cluster
    served: true
    storage: true
    subresources:
      status: {}
