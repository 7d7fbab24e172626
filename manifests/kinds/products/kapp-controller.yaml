name: kapp-controller
source: github.com/carvel-dev/kapp-controller
kinds:
  - match: [App.kappctrl.k14s.io]
    deploys: kapp-controller deploys the app
    suspend: {spec: {paused: true}}
  - match: [PackageInstall.packaging.carvel.dev]
    deploys: kapp-controller installs the package
