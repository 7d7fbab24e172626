resources: [issuers.yaml]
