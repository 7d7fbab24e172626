name: Config Sync
source: github.com/GoogleContainerTools/kpt-config-sync
kinds:
  - match: [RootSync.configsync.gke.io, RepoSync.configsync.gke.io]
    deploys: Config Sync applies its source
