name: HCP Terraform Operator
source: github.com/hashicorp/hcp-terraform-operator
controllers:
  - images: [hcp-terraform-operator, terraform-cloud-operator]
    handles: ["*.app.terraform.io"]
    drill: Stop
    why: it would change resources outside the cluster
---
image: example.com/hcp-terraform-operator:1.0
want:
  drill: has 0 replicas
