name: Operator Lifecycle Manager
source: github.com/operator-framework
# These parts are code:
# - manifests/kinds/openshift and manifests/order/openshift.go order and approve installations.
# - manifests/check/lint/openshift.go checks Subscriptions, and manifests/verify/openshift.go recognizes what they install.
kinds:
  - match: [Subscription.operators.coreos.com]
    package: "{spec.name}"
  - match: [ClusterExtension.olm.operatorframework.io]
    package: "{spec.source.catalog.packageName}"
    health:
      rules:
        - when: condition(status, 'Installed').status != 'True'
          status: Progressing
          message: OLM has not installed it yet
          computed: {details: ["${condition(status, 'Progressing').why}"]}
  - match: [ClusterCatalog.olm.operatorframework.io]
    health: {conditions: [Serving]}
  - match: [CatalogSource.operators.coreos.com]
    health:
      rules:
        - when: status.?connectionState.?lastObservedState.orValue('') != 'READY'
          status: Progressing
          message: the connection to the catalog is "{status.connectionState.lastObservedState}", not READY
          details: [status.message]
  # Each pair is used together in redhat-cop/gitops-catalog (commit 7727f24), gnunn-gitops/cluster-config (commit 82a8b34),
  # OCP-on-NERC/nerc-ocp-config (commit c257b1cf) or redhat-ai-services/ai-accelerator (commit f241ba2).
  - match: [Subscription.operators.coreos.com, ClusterExtension.olm.operatorframework.io]
    packages:
      advanced-cluster-management: {groups: ["*.open-cluster-management.io", agent-install.openshift.io]}
      ansible-automation-platform-operator: {groups: [automationcontroller.ansible.com, automationhub.ansible.com]}
      businessautomation-operator: {groups: [app.kiegroup.org]}
      cluster-logging: {groups: [logging.openshift.io, observability.openshift.io]}
      costmanagement-metrics-operator: {groups: [costmanagement-metrics-cfg.openshift.io]}
      devspaces: {groups: [org.eclipse.che, controller.devfile.io]}
      file-integrity-operator: {groups: [fileintegrity.openshift.io]}
      gpu-operator-certified: {groups: [nvidia.com]}
      group-sync-operator: {groups: [redhatcop.redhat.io]}
      leader-worker-set: {groups: [operator.openshift.io]}
      lightspeed-operator: {groups: [ols.openshift.io]}
      lvms-operator: {groups: [lvm.topolvm.io]}
      nvidia-network-operator: {groups: [mellanox.com]}
      odf-operator: {groups: [ocs.openshift.io, odf.openshift.io, noobaa.io, objectbucket.io]}
      openshift-cert-manager-operator: {groups: [cert-manager.io], namespaces: [cert-manager]}
      openshift-custom-metrics-autoscaler-operator: {groups: [keda.sh]}
      openshift-external-secrets-operator: {groups: [operator.openshift.io, external-secrets.io]}
      openshift-gitops-operator: {groups: [argoproj.io], namespaces: [openshift-gitops]}
      openshift-pipelines-operator-rh: {groups: [tekton.dev, "*.tekton.dev"]}
      openshift-zero-trust-workload-identity-manager: {groups: [operator.openshift.io]}
      patch-operator: {groups: [redhatcop.redhat.io]}
      rhacs-operator: {groups: [platform.stackrox.io]}
      rhbk-operator: {groups: [k8s.keycloak.org]}
      rhcl-operator: {groups: [kuadrant.io, "*.kuadrant.io"]}
      rhods-operator: {groups: [opendatahub.io, "*.opendatahub.io"], namespaces: [redhat-ods-applications, rhods-notebooks]}
      rhsso-operator: {groups: [keycloak.org]}
      sandboxed-containers-operator: {groups: [kataconfiguration.openshift.io]}
      serverless-operator: {groups: [operator.knative.dev, operator.serverless.openshift.io]}
      servicemeshoperator3: {groups: [sailoperator.io]}
      servicemeshoperator: {groups: [maistra.io]}
      sriov-network-operator: {groups: [sriovnetwork.openshift.io]}
      web-terminal: {groups: [workspace.devfile.io]}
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
---
object:
  apiVersion: olm.operatorframework.io/v1
  kind: ClusterExtension
  spec: {source: {catalog: {packageName: openshift-pipelines-operator-rh}}}
want:
  installs: triggers.tekton.dev
---
object:
  apiVersion: olm.operatorframework.io/v1
  kind: ClusterExtension
  status: {conditions: [{type: Progressing, status: "True", message: no bundle matches}]}
want:
  health: 'Progressing: OLM has not installed it yet: no bundle matches'
