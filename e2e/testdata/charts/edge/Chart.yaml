apiVersion: v2
name: edge
version: 1.8.0
