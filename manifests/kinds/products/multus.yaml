name: Multus
source: github.com/k8snetworkplumbingwg/multus-cni
networkAnnotations: [k8s.v1.cni.cncf.io/networks, v1.multus-cni.io/default-network]
