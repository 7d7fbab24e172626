name: cloud providers
source: the documentation of Kubernetes on AWS, Azure, Google Cloud and vSphere
addressAnnotations:
  - service.beta.kubernetes.io/azure-load-balancer-ipv4
  - service.beta.kubernetes.io/azure-load-balancer-ipv6
loadBalancers:
  controllers:
    - ingress.k8s.aws/
    - eks.amazonaws.com/
    - gateway.k8s.aws/
    - application-networking.k8s.aws/
    - networking.gke.io/
    - k8s.io/ingress-gce
    - azure/application-gateway
    - alb.networking.azure.io/
    - oci.oraclecloud.com/
    - ingress.k8s.alibabacloud/
    - gateway.k8s.alibabacloud/
    - ako.vmware.com/
  ingressClasses: [alb, gce, gce-internal, azure-application-gateway, azure/application-gateway, azure-alb-external,
    azure-alb-internal, native-ic-ingress-class, openstack, qcloud, nsx, avi-lb]
  gatewayClasses: [gke-, amazon-vpc-lattice, aws-alb, aws-nlb, azure-alb-]
  annotations:
    - kubernetes.io/ingress.global-static-ip-name
    - kubernetes.io/ingress.regional-static-ip-name
    - networking.gke.io/
    - ingress.gcp.kubernetes.io/
    - alb.ingress.kubernetes.io/
    - appgw.ingress.kubernetes.io/
    - alb.networking.azure.io/
    - cloud.google.com/neg
clusterAddresses:
  - {domain: .eks.amazonaws.com, pattern: '[0-9A-Fa-f]{32}\.[a-z0-9.-]+\.eks\.amazonaws\.com', is: the endpoint of an EKS cluster}
  - {domain: .amazonaws.com/id/, pattern: 'oidc\.eks\.[a-z0-9-]+\.amazonaws\.com/id/[0-9A-Fa-f]{32}', is: the OIDC issuer of an EKS cluster}
  - {domain: .api.aws/id/, pattern: 'oidc-eks\.[a-z0-9-]+\.api\.aws/id/[0-9A-Fa-f]{32}', is: the OIDC issuer of an EKS cluster}
  - {domain: .oic.prod-aks.azure.com/, pattern: '\.oic\.prod-aks\.azure\.com/[0-9a-f-]{36}/[0-9a-f-]{36}', is: the OIDC issuer of an AKS cluster}
  - {domain: .azmk8s.io, pattern: '[a-z0-9-]+\.[a-z0-9.-]+\.azmk8s\.io', is: the endpoint of an AKS cluster}
platforms:
  - name: GKE
    groups: [auto.gke.io, cloud.google.com, configmanagement.gke.io, gkebackup.gke.io, hub.gke.io,
      monitoring.googleapis.com, net.gke.io, networking.gke.io]
    alsoGroups: [autoscaling.k8s.io, constraints.gatekeeper.sh, gateway.networking.k8s.io, snapshot.storage.k8s.io]
    namespaces: [config-management-system, gke-managed-system, gmp-public, gmp-system]
    storageClasses: [standard-rwo, premium-rwo, standard-rwx, premium-rwx]
  - name: EKS
    groups: [crd.k8s.amazonaws.com, eks.amazonaws.com, networking.k8s.aws, vpcresources.k8s.aws]
    storageClasses: [gp2, gp3, auto-ebs-sc]
  - name: EKS Auto Mode
    groups: [eks.amazonaws.com]
    alsoGroups: [karpenter.sh]
  - name: AKS
    groups: [approuting.kubernetes.azure.com, azmonitoring.coreos.com, karpenter.azure.com]
    alsoGroups: [secrets-store.csi.x-k8s.io, snapshot.storage.k8s.io]
    namespaces: [aks-istio-ingress, aks-istio-system, app-routing-system]
    storageClasses: [default, managed, managed-csi, managed-csi-premium, managed-premium, azurefile, azurefile-csi, azurefile-csi-premium,
      azurefile-premium]
    words: [" aks", "(aks", azure kubernetes]
  - name: some clouds and distributions
    storageClasses: [standard, do-block-storage, linode-block-storage, hcloud-volumes, civo-volume, vultr-block-storage, scw-bssd,
      cinder-csi, oci-bv, hostpath, microk8s-hostpath, do-block-storage-retain, linode-block-storage-retain, vultr-block-storage-hdd,
      csi-cinder-classic, csi-cinder-high-speed, csi-cinder-high-speed-gen2, sbs-default, exoscale-sbs, yc-network-hdd, yc-network-ssd]
createsGatewayClasses: [gke-l7-]
addOnLabels: [eks.amazonaws.com/component]
controllers:
  - name: load balancer controller
    images: [aws-load-balancer-controller, aws-alb-ingress-controller, ingress-azure, ingress-gce]
    names: [aws-load-balancer-controller, ingress-azure]
    handles: ["*.elbv2.k8s.aws"]
    drill: Stop
    why: it would create load balancers
  - name: node autoscaler
    images: [cluster-autoscaler, cluster-autoscaler-*, aws-node-termination-handler]
    names: [cluster-autoscaler, aws-cluster-autoscaler, aws-node-termination-handler]
    drill: Stop
    why: it would create and delete machines
  - name: cloud node manager
    images: ["*cloud-node-manager"]
    names: [cloud-node-manager]
    drill: RunWithEgress
    why: it initializes nodes and changes nothing in the cloud
  - name: cloud controller manager
    images: ["*cloud-controller-manager", cloud-controller-manager*, cloud-provider-*, cpi*/manager]
    names: [cloud-controller-manager, vsphere-cpi]
    flags:
      - [--configure-cloud-routes, --allocate-node-cidrs, --route-reconciliation-period, --cloud-config]
      - [--cloud-provider]
      - [--cluster-name]
    initializesNodes: true
    drill: Stop
    why: 'it uses the name of the real cluster and would delete its routes and load balancers; if nodes wait for it,
      add it to spec.drill.overrides of the plan with action: Keep, and set flags that do not affect the real cluster'
  - name: storage or network driver
    images:
      - "*-csi-driver"
      - csi-*
      - "*-csi"
      - "*-csi-plugin"
      - "*csi-driver-*"
      - "*csi-plugin*"
      - amazon-k8s-cni*
      - amazon/aws-network-policy-agent
    names: [aws-ebs-csi-driver, aws-efs-csi-driver, aws-node, azuredisk-csi-driver, azurefile-csi-driver]
    drill: RunWithEgress
    why: pods need it for their network or volumes; its volumes are deleted with the drill
kinds:
  - match:
      - TargetGroupBinding.elbv2.k8s.aws
      - TargetGroupBinding.eks.amazonaws.com
      - MultiClusterIngress.networking.gke.io
      - MultiClusterService.networking.gke.io
      - ManagedCertificate.networking.gke.io
      - ServiceAttachment.networking.gke.io
    drill:
      omit: true
      rule: LoadBalancer
      why: the cloud would put the drill behind a load balancer, possibly the real one
  - match: [FQDNNetworkPolicy.networking.gke.io]
    drill:
      when: "!openEgress"
      omit: true
      rule: Egress
      why: "it allows addresses outside the cluster: it would override the drill's own policies"
  - match: [ServiceAccount]
    mistakes:
      - rule: trusts-old-cluster
        when: "'eks.amazonaws.com/role-arn' in annotations"
        message: has an IAM role that trusts the OIDC issuer of the present cluster
        fix: Use EKS Pod Identity, or update the trust policy of the role from a hook with spec.hubs[].announce.
      - rule: trusts-old-cluster
        when: "'azure.workload.identity/client-id' in annotations"
        message: has a managed identity that trusts the OIDC issuer of the present cluster
        fix: Update the federated credential of the identity from a hook with spec.hubs[].announce.
---
image: mcr.microsoft.com/oss/kubernetes/azure-cloud-controller-manager
want:
  drill: has 0 replicas
---
image: mcr.microsoft.com/oss/kubernetes/azure-cloud-node-manager
want:
  drill: runs unchanged
---
image: public.ecr.aws/ebs-csi-driver/aws-ebs-csi-driver
want:
  drill: runs unchanged
  egress: open
---
object: {apiVersion: elbv2.k8s.aws/v1beta1, kind: TargetGroupBinding}
want:
  drill: is omitted
---
image: public.ecr.aws/eks/aws-load-balancer-controller
want:
  drill: has 0 replicas
---
image: registry.k8s.io/autoscaling/cluster-autoscaler
want:
  drill: has 0 replicas
---
object: {apiVersion: networking.k8s.io/v1, kind: Ingress, spec: {ingressClassName: alb}}
want:
  drill: gets a class without a controller
---
object:
  apiVersion: v1
  kind: ServiceAccount
  metadata: {annotations: {eks.amazonaws.com/role-arn: a, azure.workload.identity/client-id: b}}
want:
  mistakes: has an IAM role that trusts the OIDC issuer of the present cluster, has a managed identity that trusts the OIDC issuer of the present cluster
