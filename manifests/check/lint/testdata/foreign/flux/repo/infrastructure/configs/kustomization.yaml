resources: [settings.yaml, secrets.yaml, widget.yaml]
