name: System Upgrade Controller
source: github.com/rancher/system-upgrade-controller
controllers:
  - images: ["*rancher/system-upgrade-controller*"]
    installsCRDs: [upgrade.cattle.io]
