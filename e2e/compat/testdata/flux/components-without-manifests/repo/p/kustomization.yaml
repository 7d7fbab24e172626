kind: Component
resources: [a.yaml]