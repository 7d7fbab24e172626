namespace: flux-system
components: [../../components/common]
