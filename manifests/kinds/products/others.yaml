name: others
source: the documentation of each product
# Products that only follow a common convention. Give one its own file when Refloat learns more about it.
nodeDirectories: [/opt/local-path-provisioner, /var/openebs]
ephemeralDrivers: [csi.spiffe.io]
controllers:
  - name: an agent of the node
    images: [node-exporter, kube-proxy, "*node-cache", flannel, "antrea-*", "multus-cni"]
    usesNodeNetwork: true
  - name: a pod network
    images: [cilium/cilium, calico/node, tigera/operator, flannel, "antrea-*", kube-router, kube-ovn, kindnetd, weave-kube, amazon-k8s-cni]
    podNetwork: true
  - name: kube-webhook-certgen
    images: [kube-webhook-certgen]
    createsNoOthers: true # than the Secret in its arguments
  - name: SPIFFE CSI driver
    images: [spiffe-csi-driver]
    drill: Run
    why: it only mounts a socket of the node
kinds:
  - match: [Chart.helm.k0sproject.io, HelmRelease.helm.fluxcd.io, Release.helm.crossplane.io, Release.helm.m.crossplane.io]
    deploys: its controller installs the chart
  - match: [KluctlDeployment.gitops.kluctl.io, Bundle.fleet.cattle.io, ManifestWork.work.open-cluster-management.io]
    deploys: its controller applies the manifests
  - match: [HTTPProxy.projectcontour.io]
    hosts: spec.virtualhost.fqdn
  - match: [Route.route.openshift.io, VirtualServer.k8s.nginx.org]
    hosts: spec.host
  # The DRA driver of NVIDIA
  - match: [ComputeDomain.resource.nvidia.com]
    creates:
      - {kind: ResourceClaimTemplate.resource.k8s.io, names: ["{spec.channel.resourceClaimTemplate.name}"]}
  - match:
      - "*.apps.emqx.io"
      - "*.cassandra.datastax.com"
      - "*.clickhouse.altinity.com"
      - "*.databases.spotahome.com"
      - "*.dragonflydb.io"
      - "*.grafana.integreatly.org"
      - "*.k8s.keycloak.org"
      - "*.k8ssandra.io"
      - "*.kubedb.com"
      - "*.minio.min.io"
      - "*.mongodbcommunity.mongodb.com"
      - "*.mysql.oracle.com"
      - "*.mysql.presslabs.org"
      - "*.opensearch.opster.io"
      - "*.temporal.io"
    derivesSecrets: true
  - match: ["*.*"]
    times:
      - spec.schedule
      - spec.schedules
      - spec.cron
      - spec.schedule.cron
      - spec.trigger.schedule
      - spec.backup.schedule
      # K8up
      - spec.archive.schedule
      - spec.check.schedule
      - spec.prune.schedule
      # Crunchy, Percona and Zalando
      - spec.backups.pgbackrest.repos.schedules.full
      - spec.backups.pgbackrest.repos.schedules.differential
      - spec.backups.pgbackrest.repos.schedules.incremental
      - spec.backup.schedule.schedule
      - spec.backup.tasks.schedule
      - spec.logicalBackupSchedule
---
object: {apiVersion: k8s.keycloak.org/v2alpha1, kind: Keycloak}
want:
  createsSecret: example-initial-admin
---
image: ghcr.io/spiffe/spiffe-csi-driver
want:
  drill: runs unchanged
  egress: restricted
---
object: {apiVersion: resource.nvidia.com/v1beta1, kind: ComputeDomain, spec: {channel: {resourceClaimTemplate: {name: channel}}}}
want:
  creates: ResourceClaimTemplate.resource.k8s.io shop/channel
---
image: quay.io/prometheus/node-exporter
want:
  drill: is unchanged
