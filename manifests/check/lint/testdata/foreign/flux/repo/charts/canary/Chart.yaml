apiVersion: v2
name: canary
version: 0.3.1
appVersion: 0.3.1
