resources: [widgets.yaml, helm.yaml]
