replicas: 1
storage: ""
password: {}
