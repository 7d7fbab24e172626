name: OpenShift
source: docs.redhat.com
# OLM runs the operators of OpenShift, so a drill cannot stop their pods and omits their objects instead.
# The built-in kinds and the packages of OLM are in manifests/kinds/openshift.
caAnnotations: [service.beta.openshift.io/inject-cabundle, service.alpha.openshift.io/inject-cabundle]
kinds:
  - match: [DeploymentConfig.apps.openshift.io]
    plainWorkload: true
    dataOnNodes: true
  - match: [BuildConfig.build.openshift.io, Build.build.openshift.io]
    drill: {procedure: build}
  - match: [IngressController.operator.openshift.io]
    drill: {procedure: ingressController}
  - match: [Config.imageregistry.operator.openshift.io]
    drill: {procedure: imageRegistry}
  - match: [ClusterVersion.config.openshift.io]
    drill:
      allowCredentials: true
      remove:
        - fields: [spec.clusterID]
          rule: Metrics
          why: metrics of the drill could be mistaken for those of the real cluster
  - match: [ClusterMonitoring.config.openshift.io, MonitoringStack.monitoring.rhobs]
    drill:
      allowCredentials: true
      remove:
        - fields: [spec.prometheusConfig.remoteWrite]
          rule: Metrics
          why: metrics of the drill could be mistaken for those of the real cluster
        - fields: [spec.prometheusConfig.additionalAlertmanagerConfigs]
          rule: Alerts
          why: alerts of the drill would reach the on-call team
  - match: [AlertmanagerConfig.monitoring.rhobs]
    drill: {procedure: alertmanagerConfig}
  - match:
      - Machine.machine.openshift.io
      - MachineSet.machine.openshift.io
      - ControlPlaneMachineSet.machine.openshift.io
      - MachineAutoscaler.autoscaling.openshift.io
      - ClusterDeployment.hive.openshift.io
      - ClusterPool.hive.openshift.io
      - HostedCluster.hypershift.openshift.io
      - NodePool.hypershift.openshift.io
    drill:
      omit: true
      rule: CloudResource
      why: it would create machines with the names and networks of the real cluster
  - match: [BareMetalHost.metal3.io]
    drill:
      omit: true
      rule: CloudResource
      why: it would take over a server of the real cluster
  - match: [ExternalDNS.externaldns.olm.openshift.io, DNS.config.openshift.io]
    drill:
      omit: true
      rule: CloudResource
      why: it would change the DNS records of the real cluster
  - match: [MachineOSConfig.machineconfiguration.openshift.io]
    drill:
      omit: true
      rule: CloudResource
      why: it could overwrite the node image of the real cluster
  - match: [ClusterLogForwarder.logging.openshift.io, ClusterLogForwarder.observability.openshift.io]
    drill:
      omit: true
      rule: CloudResource
      why: its logs could be mistaken for those of the real cluster
  - match: [LokiStack.loki.grafana.com, TempoStack.tempo.grafana.com]
    drill:
      omit: true
      rule: CloudResource
      why: it would write to the object storage of the real cluster
  - match: [SecuredCluster.platform.stackrox.io]
    drill:
      omit: true
      rule: CloudResource
      why: it would report under the name of the real cluster
  - match: [DataProtectionApplication.oadp.openshift.io]
    drill:
      omit: true
      rule: Backups
      why: it would write to the backup storage of the real cluster
  - match: [EgressIP.k8s.ovn.org, NodeNetworkConfigurationPolicy.nmstate.io]
    drill:
      omit: true
      rule: Announcement
      why: it could use addresses of the real cluster
---
object: {apiVersion: machine.openshift.io/v1beta1, kind: MachineSet}
want:
  drill: is omitted
