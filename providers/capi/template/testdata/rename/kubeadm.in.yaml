apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: dev
  labels: {cni: calico}
spec:
  clusterNetwork: {pods: {cidrBlocks: [192.168.0.0/16]}}
  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerCluster, name: dev}
  controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: KubeadmControlPlane, name: dev-control-plane}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DockerCluster
metadata: {name: dev}
spec:
  controlPlaneEndpoint: {host: 10.0.0.9, port: 6443}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata:
  name: dev-control-plane
  labels: {cluster.x-k8s.io/cluster-name: dev}
spec:
  replicas: 1
  version: v1.36.0
  machineTemplate:
    spec:
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: control-plane}
  kubeadmConfigSpec:
    clusterConfiguration: {clusterName: dev}
    files:
      - {path: /etc/kubernetes/audit.yaml, contentFrom: {secret: {name: audit-policy, key: policy}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DockerMachineTemplate
metadata: {name: control-plane}
spec: {template: {spec: {customImage: kindest/node}}}
---
apiVersion: v1
kind: Secret
metadata: {name: audit-policy}
stringData: {policy: "clusterName: dev"}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata: {name: dev-md-0}
spec: {template: {spec: {joinConfiguration: {}}}}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: dev-md-0}
spec:
  clusterName: dev
  replicas: 2
  selector: {matchLabels: {cluster.x-k8s.io/cluster-name: dev, cluster.x-k8s.io/deployment-name: dev-md-0}}
  template:
    metadata: {labels: {cluster.x-k8s.io/cluster-name: dev, cluster.x-k8s.io/deployment-name: dev-md-0}}
    spec:
      clusterName: dev
      bootstrap:
        configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: dev-md-0}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: control-plane}
