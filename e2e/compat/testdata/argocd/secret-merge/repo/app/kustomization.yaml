resources: [a.yaml]
secretGenerator: [{name: s, behavior: merge, literals: [b=new]}]
