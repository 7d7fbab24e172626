# The image is REGISTRY/RELEASE:TAG.
registry: registry.example.com/shop
tag: ""
replicas: 1
# Environment variables of the service.
settings: {}
# The peers of a NetworkPolicy that may call the service.
clients:
  - podSelector: {matchLabels: {app: storefront}}
