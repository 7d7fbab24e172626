resources: [a.yaml]
namePrefix: a-
namePrefix: b-
