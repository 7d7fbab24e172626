generators: [secrets.yaml]
