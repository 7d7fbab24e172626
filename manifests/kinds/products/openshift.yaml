name: OpenShift
source: docs.redhat.com
# OLM runs the operators of OpenShift, so a drill cannot stop their pods and omits their objects instead.
# What a new cluster has is code, in manifests/kinds/openshift and in the files named openshift.go.
# manifests/drill/openshift.go changes the settings of monitoring, which are YAML inside of a ConfigMap.
caAnnotations: [service.beta.openshift.io/inject-cabundle, service.alpha.openshift.io/inject-cabundle]
platforms:
  - name: OpenShift
    groups: [config.openshift.io, operator.openshift.io]
    alsoGroups: [k8s.ovn.org, metal3.io, policy.networking.k8s.io]
kinds:
  - match: [DeploymentConfig.apps.openshift.io]
    plainWorkload: true
    dataOnNodes: true
    health:
      rules:
        # With spec.test, it is scaled to 0 after each rollout.
        - when: >-
            !spec.?test.orValue(false) &&
            [status.?availableReplicas, status.?updatedReplicas].exists(n, n.orValue(0) < spec.?replicas.orValue(1))
          status: Progressing
          computed:
            message: >-
              ${cel.bind(available, status.?availableReplicas.orValue(0), cel.bind(updated, status.?updatedReplicas.orValue(0),
                  '%d of %d replicas are updated and available'.format(
                    [int(available < updated ? available : updated), int(spec.?replicas.orValue(1))])))}
            details: ["${condition(status, 'Progressing').why}"]
        # During a rollout, the available pods can be the old ones.
        - when: status.?replicas.orValue(0) > status.?updatedReplicas.orValue(0)
          status: Progressing
          computed:
            message: ${string(int(status.replicas) - int(status.?updatedReplicas.orValue(0))) + ' old replicas still run'}
            details: ["${condition(status, 'Progressing').why}"]
  - match: [Route.route.openshift.io]
    health:
      rules:
        # OpenShift can report the list as null.
        - when: status.?ingress.orValue(null) == null
          status: Progressing
          message: no router has admitted it yet
        # One router is enough. The others may be meant for other Routes.
        - when: status.ingress.exists(r, condition(r, 'Admitted').status == 'True')
          status: Healthy
        - when: status.ingress.exists(r, condition(r, 'Admitted').status == 'False')
          status: Progressing
          computed: >-
            ${status.ingress.filter(r, condition(r, 'Admitted').status == 'False').map(r, {
                'message': 'router ' + r.?routerName.orValue('') + ' does not admit it',
                'details': [condition(r, 'Admitted').why]}).last().value()}
        - when: "true"
          status: Progressing
          message: no router has admitted it yet
  - match: [MachineConfigPool.machineconfiguration.openshift.io]
    health:
      rules:
        - when: condition(status, 'Degraded').status == 'True'
          status: Progressing
          message: the pool is degraded
          computed:
            details:
              - ${condition(status, 'Degraded').why}
              - ${condition(status, 'NodeDegraded').message}
              - ${condition(status, 'RenderDegraded').message}
        - when: spec.?paused.orValue(false)
          status: Healthy
          message: paused
        - when: condition(status, 'Updated').status != 'True'
          status: Progressing
          computed:
            message: >-
              ${'%d of %d machines are updated'.format([int(status.?updatedMachineCount.orValue(0)), int(status.?machineCount.orValue(0))])}
  - match: [BuildConfig.build.openshift.io, Build.build.openshift.io]
    drill:
      when: spec.?output.?to.?kind.orValue('') == 'DockerImage'
      omit: true
      allowCredentials: true
      rule: CloudResource
      why: it would push an image to an external registry
  - match: [IngressController.operator.openshift.io]
    drill:
      when: spec.?domain.orValue('') != ''
      omit: true
      rule: LoadBalancer
      why: it would take over the DNS records of its domain
  - match: [Config.imageregistry.operator.openshift.io]
    drill:
      # The registry writes and prunes images in its storage.
      filter:
        fields: [spec.storage]
        keep: key in ['emptyDir', 'pvc', 'managementState']
      rule: CloudResource
      why: it would change the images of the real cluster
  - match: [ClusterVersion.config.openshift.io]
    drill:
      allowCredentials: true
      remove: [spec.clusterID]
      rule: Metrics
      why: metrics of the drill could be mistaken for those of the real cluster
  - match: [ClusterMonitoring.config.openshift.io, MonitoringStack.monitoring.rhobs]
    drill:
      allowCredentials: true
      steps:
        - remove: [spec.prometheusConfig.remoteWrite]
          rule: Metrics
          why: metrics of the drill could be mistaken for those of the real cluster
        - remove: [spec.prometheusConfig.additionalAlertmanagerConfigs]
          rule: Alerts
          why: alerts of the drill would reach the on-call team
  - match: [AlertmanagerConfig.monitoring.rhobs]
    drill:
      remove: [spec]
      set: {spec: {route: {receiver: "null"}, receivers: [{name: "null"}]}}
      change: sends nothing
      rule: Alerts
      why: alerts of the drill would reach the on-call team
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
  - match: [Service]
    creates:
      - {kind: Secret, names: ["{metadata.annotations.service.beta.openshift.io/serving-cert-secret-name}"], unordered: true}
      - {kind: Secret, names: ["{metadata.annotations.service.alpha.openshift.io/serving-cert-secret-name}"], unordered: true}
  # These kinds show other objects again, or record requests and logins.
  - match:
      - Project.project.openshift.io
      - PackageManifest.packages.operators.coreos.com
      - Operator.operators.coreos.com
      - ImageStreamTag.image.openshift.io
      - ImageTag.image.openshift.io
      - AppliedClusterResourceQuota.quota.openshift.io
      - Role.authorization.openshift.io
      - RoleBinding.authorization.openshift.io
      - ClusterRole.authorization.openshift.io
      - ClusterRoleBinding.authorization.openshift.io
      - APIRequestCount.apiserver.openshift.io
      - OAuthAccessToken.oauth.openshift.io
      - OAuthAuthorizeToken.oauth.openshift.io
      - UserOAuthAccessToken.oauth.openshift.io
    transient: true
    derived:
      - from: {kind: ClusterVersion.config.openshift.io, names: [version], namespaces: ["*"]}
        why: a view of another object
drillSteps:
  # A drill does not restrict the connections of these Alertmanagers. It can replace their configuration only
  # in a Secret whose data is in the manifests.
  - match: [Secret, SealedSecret.bitnami.com, ExternalSecret.external-secrets.io]
    when: >-
      !has(object.data) && !has(object.stringData) &&
      [object.?metadata.?namespace.orValue(''),
        spec.?target.?name.orValue('') != '' ? spec.target.name : object.?metadata.?name.orValue('')] in
      [['openshift-monitoring', 'alertmanager-main'], ['openshift-user-workload-monitoring', 'alertmanager-user-workload']]
    omit: true
    rule: Alerts
    why: alerts of the drill would reach the on-call team
---
object: {apiVersion: machine.openshift.io/v1beta1, kind: MachineSet}
want:
  drill: is omitted
---
object: {apiVersion: build.openshift.io/v1, kind: BuildConfig, spec: {output: {to: {kind: DockerImage}}}}
want:
  drill: is omitted
---
object: {apiVersion: build.openshift.io/v1, kind: BuildConfig, spec: {output: {to: {kind: ImageStreamTag}}}}
want:
  drill: is unchanged
---
object: {apiVersion: operator.openshift.io/v1, kind: IngressController, spec: {domain: apps.example.com}}
want:
  drill: is omitted
---
object: {apiVersion: imageregistry.operator.openshift.io/v1, kind: Config, spec: {storage: {s3: {}, managementState: Managed}}}
want:
  drill: loses spec.storage.s3
  drilled: 'spec: {storage: {managementState: Managed}}'
---
object: {apiVersion: monitoring.rhobs/v1alpha1, kind: AlertmanagerConfig, spec: {receivers: [{name: pager}]}}
want:
  drill: sends nothing
---
object: {apiVersion: bitnami.com/v1alpha1, kind: SealedSecret, metadata: {namespace: openshift-monitoring, name: alertmanager-main}}
want:
  drill: is omitted
---
object:
  apiVersion: v1
  kind: Service
  metadata: {annotations: {service.beta.openshift.io/serving-cert-secret-name: tls}}
want:
  creates: Secret shop/tls
---
object: {apiVersion: project.openshift.io/v1, kind: Project}
want:
  derived: a view of another object, if ClusterVersion.config.openshift.io version exists
---
object:
  apiVersion: apps.openshift.io/v1
  kind: DeploymentConfig
  spec: {replicas: 3}
  status: {replicas: 3, availableReplicas: 3, updatedReplicas: 1, conditions: [{type: Progressing, status: "True", message: rolling out}]}
want:
  health: 'Progressing: 1 of 3 replicas are updated and available: rolling out'
---
object:
  apiVersion: apps.openshift.io/v1
  kind: DeploymentConfig
  status: {replicas: 3, availableReplicas: 3, updatedReplicas: 1}
want:
  health: 'Progressing: 2 old replicas still run'
---
object:
  apiVersion: apps.openshift.io/v1
  kind: DeploymentConfig
  spec: {test: true}
  status: {replicas: 0}
want:
  health: Healthy
---
object:
  apiVersion: route.openshift.io/v1
  kind: Route
  status: {ingress: [{routerName: internal, conditions: [{type: Admitted, status: "False", message: the host is taken}]}]}
want:
  health: 'Progressing: router internal does not admit it: the host is taken'
---
object:
  apiVersion: route.openshift.io/v1
  kind: Route
  status: {ingress: [{conditions: [{type: Admitted, status: "False"}]}, {conditions: [{type: Admitted, status: "True"}]}]}
want:
  health: Healthy
---
object:
  apiVersion: route.openshift.io/v1
  kind: Route
  status: {ingress: null}
want:
  health: 'Progressing: no router has admitted it yet'
---
object:
  apiVersion: machineconfiguration.openshift.io/v1
  kind: MachineConfigPool
  status: {conditions: [{type: Degraded, status: "True"}, {type: NodeDegraded, status: "True", message: a node is stuck}]}
want:
  health: 'Progressing: the pool is degraded: a node is stuck'
---
object:
  apiVersion: machineconfiguration.openshift.io/v1
  kind: MachineConfigPool
  status: {machineCount: 3, updatedMachineCount: 1}
want:
  health: 'Progressing: 1 of 3 machines are updated'
---
object:
  apiVersion: machineconfiguration.openshift.io/v1
  kind: MachineConfigPool
  spec: {paused: true}
  status: {machineCount: 3}
want:
  health: 'Healthy: paused'
