name: Rancher Fleet
source: github.com/rancher/fleet
domains: [cattle.io]
kinds:
  - match: [GitRepo.fleet.cattle.io]
    deploys: Rancher Fleet applies its repository
  - match: [HelmOp.fleet.cattle.io]
    deploys: Rancher Fleet installs the chart
