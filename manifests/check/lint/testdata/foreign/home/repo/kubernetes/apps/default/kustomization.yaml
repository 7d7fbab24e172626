namespace: default
components: [../../components/common]
resources: [echo/ks.yaml]
