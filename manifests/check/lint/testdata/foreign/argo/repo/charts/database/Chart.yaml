apiVersion: v2
name: database
version: 1.2.0
appVersion: "17"
