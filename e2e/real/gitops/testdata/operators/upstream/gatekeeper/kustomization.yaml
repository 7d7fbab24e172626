# The test adds Gatekeeper's own installation. Only one program can listen at the address of its Service.
resources: [gatekeeper.yaml]
replicas: [{name: gatekeeper-controller-manager, count: 1}]
