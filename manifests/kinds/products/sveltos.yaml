name: Sveltos
source: github.com/projectsveltos/addon-controller
kinds:
  - match: [ClusterProfile.config.projectsveltos.io, Profile.config.projectsveltos.io, EventTrigger.lib.projectsveltos.io]
    deploys: Sveltos deploys its charts and manifests to the clusters that it selects
