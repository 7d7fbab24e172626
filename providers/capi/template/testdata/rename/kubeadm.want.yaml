apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: dev-drill-1a2b3c
  labels: {cni: calico}
spec:
  clusterNetwork: {pods: {cidrBlocks: [192.168.0.0/16]}}
  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerCluster, name: dev-drill-1a2b3c}
  controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: KubeadmControlPlane, name: dev-drill-1a2b3c-control-plane}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DockerCluster
metadata: {name: dev-drill-1a2b3c}
spec:
  {}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata:
  name: dev-drill-1a2b3c-control-plane
  labels: {cluster.x-k8s.io/cluster-name: dev-drill-1a2b3c}
spec:
  replicas: 1
  version: v1.36.0
  machineTemplate:
    spec:
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: control-plane-19a102db}
  kubeadmConfigSpec:
    clusterConfiguration: {clusterName: dev-drill-1a2b3c}
    files:
      - {path: /etc/kubernetes/audit.yaml, contentFrom: {secret: {name: audit-policy-19a102db, key: policy}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DockerMachineTemplate
metadata: {name: control-plane-19a102db}
spec: {template: {spec: {customImage: kindest/node}}}
---
apiVersion: v1
kind: Secret
metadata: {name: audit-policy-19a102db}
stringData: {policy: "clusterName: dev"}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata: {name: dev-drill-1a2b3c-md-0}
spec: {template: {spec: {joinConfiguration: {}}}}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: dev-drill-1a2b3c-md-0}
spec:
  clusterName: dev-drill-1a2b3c
  replicas: 2
  selector: {matchLabels: {cluster.x-k8s.io/cluster-name: dev-drill-1a2b3c, cluster.x-k8s.io/deployment-name: dev-drill-1a2b3c-md-0}}
  template:
    metadata: {labels: {cluster.x-k8s.io/cluster-name: dev-drill-1a2b3c, cluster.x-k8s.io/deployment-name: dev-drill-1a2b3c-md-0}}
    spec:
      clusterName: dev-drill-1a2b3c
      bootstrap:
        configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: dev-drill-1a2b3c-md-0}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: control-plane-19a102db}
