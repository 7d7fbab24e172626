name: Argo Workflows
source: github.com/argoproj/argo-workflows
kinds:
  - match: [CronWorkflow.argoproj.io]
    drill:
      set: {spec: {suspend: true}}
      allowCredentials: true
      change: is suspended
      rule: CronJob
      why: scheduled jobs do not run in drills
---
object: {apiVersion: argoproj.io/v1alpha1, kind: CronWorkflow}
want:
  drill: is suspended
