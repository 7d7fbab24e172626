password: {existingSecret: db-admin}
replicas: 2
