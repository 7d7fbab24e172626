name: Operator Lifecycle Manager
source: github.com/operator-framework
# These parts are code:
# - manifests/kinds/openshift/olm.go has the API groups of packages.
# - manifests/lint/operators.go checks Subscriptions, and manifests/verify/openshift.go recognizes what they install.
kinds:
  - match: [Subscription.operators.coreos.com]
    package: "{spec.name}"
  - match: [ClusterExtension.olm.operatorframework.io]
    package: "{spec.source.catalog.packageName}"
  - match: [ClusterCatalog.olm.operatorframework.io]
    health: {conditions: [Serving]}
  - match: [CatalogSource.operators.coreos.com]
    health:
      rules:
        - when: status.?connectionState.?lastObservedState.orValue('') != 'READY'
          status: Progressing
          message: the connection to the catalog is "{status.connectionState.lastObservedState}", not READY
          details: [status.message]
---
object:
  apiVersion: operators.coreos.com/v1alpha1
  kind: CatalogSource
  status: {connectionState: {lastObservedState: IDLE}}
want:
  health: 'Progressing: the connection to the catalog is "IDLE", not READY'
---
object:
  apiVersion: operators.coreos.com/v1alpha1
  kind: Subscription
  spec: {name: strimzi-kafka-operator}
want:
  installs: kafka.strimzi.io
