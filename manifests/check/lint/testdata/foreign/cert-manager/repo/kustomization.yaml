resources: [shop, issuers, system]
