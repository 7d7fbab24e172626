name: GitLab Runner
source: docs.gitlab.com/runner
controllers:
  - images: [gitlab-runner]
    names: [gitlab-runner]
    drill: Stop
    why: it would run real jobs
---
image: registry.gitlab.com/gitlab-org/gitlab-runner
want:
  drill: has 0 replicas
