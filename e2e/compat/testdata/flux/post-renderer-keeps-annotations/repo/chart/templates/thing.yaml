apiVersion: example.com/v1
kind: Thing
metadata: {name: a, annotations: {v: 2024-01-31 }}
