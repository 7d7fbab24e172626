resources: [a.yaml, ../../shared/a.yaml]
foo: 1
