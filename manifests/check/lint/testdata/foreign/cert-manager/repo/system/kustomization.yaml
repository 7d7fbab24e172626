resources: [crds.yaml, install.yaml]
