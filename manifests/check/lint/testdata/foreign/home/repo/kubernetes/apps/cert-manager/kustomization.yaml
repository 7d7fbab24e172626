namespace: cert-manager
components: [../../components/common]
resources: [ks.yaml]
