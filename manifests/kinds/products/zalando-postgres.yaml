name: Zalando Postgres Operator
source: github.com/zalando/postgres-operator
controllers:
  - images: ["*zalando/postgres-operator*"]
    installsCRDs: [acid.zalan.do]
kinds:
  - match: ["*.acid.zalan.do"]
    derivesSecrets: true
    imagesInSpec: true
---
object: {apiVersion: acid.zalan.do/v1, kind: postgresql}
want:
  createsSecret: app.example.credentials.postgresql.acid.zalan.do
