name: OpenKruise
source: github.com/openkruise/kruise
kinds:
  - match: [CloneSet.apps.kruise.io, StatefulSet.apps.kruise.io]
    plainWorkload: true
    dataOnNodes: true
  - match: [DaemonSet.apps.kruise.io]
    plainWorkload: true
