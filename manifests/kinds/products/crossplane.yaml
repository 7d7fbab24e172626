name: Crossplane
ran: 2.4.3, by hand, with compositions but no provider
source: github.com/crossplane, crossplane 2d040d2d and crossplane-runtime 4e7ed235 (August 2026); only the image, the
  API groups and the deletion policies were checked
domains: [crossplane.io]
controllers:
  - images: [crossplane, universal-crossplane, upbound/provider-*, crossplane-contrib/provider-*]
    names: [crossplane, crossplane-rbac-manager]
    handles: ["*.crossplane.io", "*.*.crossplane.io", "*.*.upbound.io"]
    drill: Stop
    why: it would create or take over cloud resources
  - images: ["*crossplane/crossplane*"]
    installsCRDs: [pkg.crossplane.io, apiextensions.crossplane.io, ops.crossplane.io, protection.crossplane.io]
kinds:
  - match: [Provider.pkg.crossplane.io, Function.pkg.crossplane.io, Configuration.pkg.crossplane.io]
    health: {conditions: [Installed, Healthy]}
  - match: [Provider.pkg.crossplane.io, Configuration.pkg.crossplane.io]
    package: "{spec.package}"
    packages:
      provider-kubernetes: {groups: [kubernetes.crossplane.io, kubernetes.m.crossplane.io]}
      provider-terraform: {groups: [tf.upbound.io, tf.m.upbound.io]}
  - match: [CompositeResourceDefinition.apiextensions.crossplane.io]
    health: {conditions: [Established]}
    defines:
      - group: "{spec.group}"
        kind: "{spec.names.kind}"
        plural: "{spec.names.plural}"
        namespaced: spec.?scope.orValue('') == 'Namespaced' || spec.?scope.orValue('') == '' && version == 'v2'
      - group: "{spec.group}"
        kind: "{spec.claimNames.kind}"
        plural: "{spec.claimNames.plural}"
        namespaced: "true"
    # The API server keeps the default that the first version gave, and v1 and v2 have different ones.
    mistakes:
      - when: version == 'v2' && !has(spec.scope) && has(spec.claimNames)
        message: has claims and no scope, so it is Namespaced on a new cluster, which allows no claims
        fix: Write it as apiextensions.crossplane.io/v1.
      - when: version == 'v2' && !has(spec.scope)
        otherwise: true
        note: true
        message: has no scope, so it is Namespaced on a new cluster, but LegacyCluster on one that first had it as v1
        fix: Set spec.scope as on the running cluster.
  - match: [Release.helm.crossplane.io, Release.helm.m.crossplane.io]
    repository: spec.forProvider.chart.repository
    chart: spec.forProvider.chart.name
  # Users choose the API groups of composite resources and claims.
  - match: ["*.*"]
    creates:
      - {kind: Secret, names: ["{spec.writeConnectionSecretToRef.name}"], namespaces: ["{spec.writeConnectionSecretToRef.namespace}"]}
      - {kind: Secret, names: ["{spec.publishConnectionDetailsTo.name}"]}
    # A claim has a namespace, so it cannot own its composite resource.
    derived:
      - when: "'crossplane.io/claim-name' in labels && labels[?'crossplane.io/composite'].orValue('') == name"
        by: [apiextensions.crossplane.io/claim]
        unlessEdited: true
        why: the composite resource of a claim
  - external:
      type: CloudResource
      categories: [composite, claim]
      composes: true
      child: spec.resourceRef
  - match: ["*.*.crossplane.io", "*.*.upbound.io"]
    except: ["*.pkg.crossplane.io", "*.apiextensions.crossplane.io"]
    drill:
      set: {metadata: {annotations: {crossplane.io/paused: "true"}}}
      ignoreHealth: true
      steps:
        # This still protects the resource if a user ends the pause. Older providers lack the field.
        - when: schema.?properties.?spec.?properties.?managementPolicies.hasValue()
          set: {spec: {managementPolicies: [Observe]}}
      change: is paused
      rule: CloudResource
      why: it represents a resource outside the cluster
  # The patterns are for hand-written definitions, which can lack the category. Of the two policies, the one that is
  # not the default applies.
  - match: ["*.*.*.crossplane.io", "*.*.*.upbound.io"]
    except: [ProviderConfig.*, ClusterProviderConfig.*, ProviderConfigUsage.*, StoreConfig.*, Usage.*, ClusterUsage.*]
    external:
      type: CloudResource
      categories: [managed]
      byKindName: true
      id: "{metadata.annotations.crossplane.io/external-name}"
      foundByID: true
      keep: 'spec.deletionPolicy: Orphan, or spec.managementPolicies without Delete'
      keptIf:
        - when: annotations[?'crossplane.io/paused'].orValue('') == 'true'
          why: its annotation crossplane.io/paused is true
        - when: spec.?managementPolicies.orValue(['*']).all(p, p != '*' && p != 'Delete')
          why: its spec.managementPolicies lack Delete
        - when: spec.?deletionPolicy.orValue('') == 'Orphan' && !('Delete' in spec.?managementPolicies.orValue([]))
          why: its spec.deletionPolicy is Orphan
    # A failed Connect or Observe leaves Ready as it was, and sets only Synced.
    health:
      rules:
        - {when: "annotations[?'crossplane.io/paused'].orValue('') == 'true'", status: Healthy, message: it is paused}
      conditions: [Synced, Ready]
  # These hold data or an address, and have IdentifierFromProvider in config/externalname.go of provider-upjet-aws v2.6.0.
  # On a running cluster, refloat loss finds such a resource without this list.
  - match:
      - VPC.ec2.aws.*upbound.io
      - VPCEndpoint.ec2.aws.*upbound.io
      - Subnet.ec2.aws.*upbound.io
      - SecurityGroup.ec2.aws.*upbound.io
      - RouteTable.ec2.aws.*upbound.io
      - InternetGateway.ec2.aws.*upbound.io
      - NATGateway.ec2.aws.*upbound.io
      - EIP.ec2.aws.*upbound.io
      - EBSVolume.ec2.aws.*upbound.io
      - Instance.ec2.aws.*upbound.io
      - FileSystem.efs.aws.*upbound.io
      - AccessPoint.efs.aws.*upbound.io
      - Key.kms.aws.*upbound.io
      - Instance.rds.aws.*upbound.io
      - Zone.route53.aws.*upbound.io
      - UserPool.cognitoidp.aws.*upbound.io
      - UserPoolClient.cognitoidp.aws.*upbound.io
      - Secret.secretsmanager.aws.*upbound.io
      - Distribution.cloudfront.aws.*upbound.io
      - AccessKey.iam.aws.*upbound.io
      - Certificate.acm.aws.*upbound.io
      - LB.elbv2.aws.*upbound.io
    mistakes:
      - rule: kept-but-not-found
        when: >-
          annotations[?'crossplane.io/external-name'].orValue('') == '' &&
          (spec.?managementPolicies.orValue(['*']).all(p, p != '*' && p != 'Delete') ||
           spec.?deletionPolicy.orValue('') == 'Orphan' && !('Delete' in spec.?managementPolicies.orValue([])))
        message: is kept, but the cloud chooses its ID and the manifest lacks it, so the next cluster creates a second resource
        fix: Commit the annotation crossplane.io/external-name of the live object. refloat loss prints it.
---
image: xpkg.crossplane.io/crossplane/crossplane
want:
  drill: has 0 replicas
  installs: protection.crossplane.io
---
object:
  apiVersion: pkg.crossplane.io/v1
  kind: Provider
  status: {conditions: [{type: Installed, status: "True"}]}
want:
  health: 'Progressing: its operator has not reported Healthy yet'
  drill: is unchanged
  external: nothing
---
object:
  apiVersion: rds.aws.upbound.io/v1beta1
  kind: Instance
  metadata: {annotations: {crossplane.io/external-name: orders}}
  spec: {deletionPolicy: Orphan, writeConnectionSecretToRef: {name: db}}
want:
  external: 'CloudResource orders: its spec.deletionPolicy is Orphan'
  createsSecret: db
  drill: is paused
---
object:
  apiVersion: rds.aws.upbound.io/v1beta1
  kind: Instance
  spec: {deletionPolicy: Orphan, managementPolicies: ["*", Delete]}
want:
  external: 'CloudResource without an ID: deleted'
---
object:
  apiVersion: apiextensions.crossplane.io/v1
  kind: CompositeResourceDefinition
  spec:
    group: db.example.com
    names: {kind: XDatabase, plural: xdatabases}
    claimNames: {kind: Database, plural: databases}
    versions: [{name: v1alpha1, served: true}, {name: v0, served: false}]
want:
  defines: XDatabase.db.example.com [v1alpha1] xdatabases, namespaced Database.db.example.com [v1alpha1] databases
---
object:
  apiVersion: apiextensions.crossplane.io/v2
  kind: CompositeResourceDefinition
  spec:
    group: db.example.com
    names: {kind: Database}
want:
  defines: namespaced Database.db.example.com []
  mistakes: has no scope, so it is Namespaced on a new cluster, but LegacyCluster on one that first had it as v1
---
object:
  apiVersion: apiextensions.crossplane.io/v2
  kind: CompositeResourceDefinition
  spec: {claimNames: {kind: Database}}
want:
  mistakes: has claims and no scope, so it is Namespaced on a new cluster, which allows no claims
---
object:
  apiVersion: pkg.crossplane.io/v1
  kind: Provider
  spec: {package: "xpkg.crossplane.io/crossplane-contrib/provider-kubernetes@sha256:0a1b"}
want:
  installs: kubernetes.m.crossplane.io
---
object:
  apiVersion: apiextensions.crossplane.io/v2
  kind: CompositeResourceDefinition
  spec:
    group: db.example.com
    names: {kind: Database}
    scope: Cluster
want:
  defines: Database.db.example.com []
  mistakes: ''
---
object:
  apiVersion: kms.aws.m.upbound.io/v1beta1
  kind: Key
  spec: {managementPolicies: [Observe, Create, Update]}
  status: {conditions: [{type: Ready, status: "True"}, {type: Synced, status: "False", message: access denied}]}
want:
  mistakes: is kept, but the cloud chooses its ID and the manifest lacks it, so the next cluster creates a second resource
  health: 'Progressing: it is not Synced: access denied'
---
object:
  apiVersion: s3.aws.upbound.io/v1beta1
  kind: Bucket
  spec: {deletionPolicy: Orphan}
want:
  mistakes: ''
---
object:
  apiVersion: example.org/v1
  kind: XDb
  metadata:
    name: orders-hq5nc
    labels: {crossplane.io/claim-name: orders, crossplane.io/claim-namespace: shop, crossplane.io/composite: orders-hq5nc}
    managedFields: [{manager: apiextensions.crossplane.io/claim}, {manager: apiextensions.crossplane.io/composite}, {manager: crossplane}]
  spec: {claimRef: {apiVersion: example.org/v1, kind: Db, name: orders, namespace: shop}}
want:
  derived: the composite resource of a claim
