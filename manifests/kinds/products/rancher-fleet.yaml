name: Rancher Fleet
source: github.com/rancher/fleet
domains: [cattle.io]
kinds:
  - match: [GitRepo.fleet.cattle.io]
    deploys: Rancher Fleet applies its repository
    suspend: {spec: {paused: true}}
  - match: [HelmOp.fleet.cattle.io]
    deploys: Rancher Fleet installs the chart
    suspend: {spec: {paused: true}}
