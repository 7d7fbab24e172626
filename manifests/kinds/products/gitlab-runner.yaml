name: GitLab Runner
source: docs.gitlab.com/runner
controllers:
  - images: [gitlab-runner]
    names: [gitlab-runner]
    drill: Stop
    why: it would run real jobs
---
image: example.com/gitlab-runner:1.0
want:
  drill: has 0 replicas
