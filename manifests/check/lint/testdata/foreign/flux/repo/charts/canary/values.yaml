replicas: 1
image: {repository: ghcr.io/example/canary, tag: ""}
annotations: {}
