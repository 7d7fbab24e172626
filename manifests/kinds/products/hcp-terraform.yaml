name: HCP Terraform Operator
source: github.com/hashicorp/hcp-terraform-operator, commit 6c975cb (July 2026)
controllers:
  - images: [hcp-terraform-operator, terraform-cloud-operator]
    handles: ["*.app.terraform.io"]
    drill: Stop
    why: it would change resources outside the cluster
kinds:
  - match: ["*.app.terraform.io"]
    drill:
      omit: true
      rule: CloudResource
      why: it would change resources outside the cluster
---
image: hashicorp/hcp-terraform-operator
want:
  drill: has 0 replicas
---
object: {apiVersion: app.terraform.io/v1alpha2, kind: Workspace}
want:
  drill: is omitted
