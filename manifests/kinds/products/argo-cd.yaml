name: Argo CD
ran: 3.4.3
source: github.com/argoproj/argo-cd; only the image and kind of argocd-image-updater were checked, at commit de2cfec6
# What an Application renders is code, in manifests/gitops/argocd.
pruners:
  - managers: [argocd-controller, argocd-applicationset-controller]
    keepAnnotation: argocd.argoproj.io/sync-options
    keepValues: [Prune=false, Delete=false]
    marks: [argocd.argoproj.io/tracking-id, argocd.argoproj.io/instance, app.kubernetes.io/instance]
replacingAnnotations: {argocd.argoproj.io/hook: Sync, argocd.argoproj.io/sync-options: Force=true}
controllers:
  - images: [argocd-image-updater, argocd-applicationset, argocd-notifications]
    names:
      - argocd-application-controller
      - argocd-applicationset-controller
      - argocd-notifications-controller
      - argocd-image-updater
    handles: [Application.argoproj.io, ApplicationSet.argoproj.io]
    drill: Stop
    why: it would restore what the drill changes, and send notifications
  - images: [argocd]
    createsNoOthers: true
    creates:
      - {kind: Secret, names: [argocd-initial-admin-secret]}
      # The manifests of Argo CD run this command in an init container, and its chart in a Job.
      - kind: Secret
        names: [argocd-redis]
        when: >-
          (spec.template.spec.containers + spec.template.spec.?initContainers.orValue([])).exists(c,
          'redis-initial-password' in c.?command.orValue([]) + c.?args.orValue([]))
kinds:
  - match: [Secret]
    derived:
      - {when: name == 'argocd-initial-admin-secret', by: [argocd-server], unlessEdited: true, why: the initial password of Argo CD}
      - {when: name == 'argocd-redis', by: [argocd], unlessEdited: true, why: the password that Argo CD generates for Redis}
    ownFields:
      - {of: argocd-secret, in: data, keys: [admin.password, admin.passwordMtime, server.secretkey, tls.crt, tls.key]}
  # argocd-server creates this project and also writes the changes of users, so only the generation tells them apart.
  - match: [AppProject.argoproj.io]
    derived:
      - when: name == 'default' && generation == 1 && size(labels) + size(annotations) == 0
        by: [argocd-server, argocd]
        unlessEdited: true
        why: the default project of Argo CD
  # A hook with generateName leaves one more object in each sync, and Argo CD never prunes hooks.
  - match: [Job.batch, Pod, Workflow.argoproj.io]
    derived:
      - when: "'argocd.argoproj.io/hook' in annotations || 'helm.sh/hook' in annotations"
        by: [argocd-controller]
        why: a hook of an earlier sync
  - match: [Application.argoproj.io]
    ownFields:
      - keys: [operation]
      - {in: metadata.annotations, keys: [argocd.argoproj.io/refresh, argocd.argoproj.io/hydrate]}
  - match: [ApplicationSet.argoproj.io]
    ownFields:
      - {in: metadata.annotations, keys: [argocd.argoproj.io/application-set-refresh]}
  - match: [Application.argoproj.io, ApplicationSet.argoproj.io, AppProject.argoproj.io]
    rewritesEmpty:
      except: [automated, enabled, clusters, plugin, managedNamespaceMetadata, orphanedResources, revisionHistoryLimit]
  - match: [Application.argoproj.io]
    suspend: {metadata: {annotations: {argocd.argoproj.io/skip-reconcile: "true"}}}
    drill:
      remove: [operation, spec.syncPolicy.automated]
      set: {metadata: {annotations: {argocd.argoproj.io/skip-reconcile: "true"}}}
      ignoreHealth: true
      allowCredentials: true
      change: does not sync
      rule: GitOps
      why: it would restore what the drill changes
    health:
      rules:
        - when: status.?health.?status.orValue('') == 'Suspended'
          status: Healthy
          message: suspended
        - when: status.?health.?status.orValue('') != 'Healthy'
          status: Progressing
          message: the application is "{status.health.status}", not Healthy
          details: [status.health.message, status.operationState.message]
        - when: status.?sync.?status.orValue('') != 'Synced'
          status: Progressing
          message: the application is "{status.sync.status}", not Synced
          details: [status.operationState.message]
  - match: [ApplicationSet.argoproj.io]
    # A set has no switch. While a generator fails, it neither creates nor deletes Applications. No ConfigMap can have this name.
    suspend: {spec: {generators: [{plugin: {configMapRef: {name: suspended by Refloat}}}]}}
    drill:
      remove: [spec.template.spec.syncPolicy.automated, spec.templatePatch]
      ignoreHealth: true
      allowCredentials: true
      change: creates Applications that do not sync
      rule: GitOps
      why: it would restore what the drill changes
  - match: [AppProject.argoproj.io]
    noPods: true
  - match: ["*.argocd-image-updater.argoproj.io"]
    drill:
      omit: true
      rule: GitOps
      why: it would write to the Git repository
  - match: [AppProject.argoproj.io]
    harmless: true
---
object: {apiVersion: v1, kind: Secret, metadata: {name: argocd-redis, managedFields: [{manager: argocd}]}}
want:
  derived: the password that Argo CD generates for Redis
---
object: {apiVersion: argoproj.io/v1alpha1, kind: AppProject, metadata: {name: default, generation: 1, managedFields: [{manager: argocd-server}]}}
want:
  derived: the default project of Argo CD
---
object: {apiVersion: argoproj.io/v1alpha1, kind: AppProject, metadata: {name: default, generation: 2, managedFields: [{manager: argocd-server}]}}
want:
  derived: ""
---
image: quay.io/argoprojlabs/argocd-image-updater
want:
  drill: has 0 replicas
---
object:
  apiVersion: argoproj.io/v1alpha1
  kind: Application
  status: {health: {status: Healthy}, sync: {status: OutOfSync}}
want:
  health: 'Progressing: the application is "OutOfSync", not Synced'
---
object: {apiVersion: argocd-image-updater.argoproj.io/v1alpha1, kind: ImageUpdater}
want:
  drill: is omitted
---
object: {apiVersion: argoproj.io/v1alpha1, kind: Application, operation: {sync: {}}, spec: {syncPolicy: {automated: {}}}}
want:
  drill: does not sync
  drilled: '{operation: null, spec: {syncPolicy: {}}}'
---
object:
  apiVersion: argoproj.io/v1alpha1
  kind: ApplicationSet
  spec: {template: {spec: {syncPolicy: {automated: {}}}}, templatePatch: "spec: {syncPolicy: {automated: {}}}"}
want:
  drill: creates Applications that do not sync
  drilled: 'spec: {template: {spec: {syncPolicy: {}}}}'
