apiVersion: v1
kind: Pod
metadata: {name: site, namespace: default}
spec:
  containers: [{name: a, image: "example.org/a:1"}]
  volumes: [{name: pages, gitRepo: {repository: "https://git.example.org/pages.git"}}]
