# A cluster for 'refloat sandbox up --with kubeadm': KubeadmControlPlane on in-memory machines. It is
# written in v1beta1, like most published templates.
apiVersion: cluster.x-k8s.io/v1beta1
kind: Cluster
metadata:
  name: ${CLUSTER_NAME}
  labels: {addons: "${CLUSTER_NAME}"}
spec:
  controlPlaneRef: {apiVersion: controlplane.cluster.x-k8s.io/v1beta1, kind: KubeadmControlPlane, name: "${CLUSTER_NAME}"}
  infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: DevCluster, name: "${CLUSTER_NAME}"}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: DevCluster
metadata:
  name: ${CLUSTER_NAME}
  annotations: {kubernetes.io/description: In-memory machines for the sandbox}
spec: {backend: {inMemory: {}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: DevMachineTemplate
metadata: {name: "${CLUSTER_NAME}"}
spec: {template: {spec: {backend: {inMemory: {}}}}}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta1
kind: KubeadmControlPlane
metadata: {name: "${CLUSTER_NAME}"}
spec:
  replicas: 1
  version: v1.36.3
  machineTemplate:
    infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: DevMachineTemplate, name: "${CLUSTER_NAME}"}
  kubeadmConfigSpec:
    preKubeadmCommands:
      - echo "127.0.0.1 ${HOSTNAME}" >> /etc/hosts
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
kind: KubeadmConfigTemplate
metadata: {name: "${CLUSTER_NAME}-workers"}
spec: {template: {spec: {format: cloud-config}}}
---
# The cluster autoscaler sets the replicas. A new cluster starts with the minimum.
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineDeployment
metadata:
  name: ${CLUSTER_NAME}-workers
  annotations:
    cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size: "2"
    cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size: "5"
spec:
  clusterName: ${CLUSTER_NAME}
  selector: {}
  template:
    spec:
      clusterName: ${CLUSTER_NAME}
      version: v1.36.3
      bootstrap:
        configRef: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta1, kind: KubeadmConfigTemplate, name: "${CLUSTER_NAME}-workers"}
      infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: DevMachineTemplate, name: "${CLUSTER_NAME}"}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineHealthCheck
metadata: {name: "${CLUSTER_NAME}-workers"}
spec:
  clusterName: ${CLUSTER_NAME}
  selector: {matchLabels: {cluster.x-k8s.io/deployment-name: "${CLUSTER_NAME}-workers"}}
  unhealthyConditions: [{type: Ready, status: "False", timeout: 5m}]
