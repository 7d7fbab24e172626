resources: [../base/shop, db.yaml]
patches:
  - path: replicas.yaml
secretGenerator:
  - name: mail
    namespace: shop
    envs: [mail.env]
