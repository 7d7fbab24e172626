resources: [../vendor/metrics-server, ../operator, autoscaler.yaml]
images: [{name: gcr.io/k8s-staging-metrics-server/metrics-server, newName: example.com/metrics-server, newTag: "1"}]
