apiVersion: v2
name: service
description: A stateless HTTP service of the shop
version: 1.2.0
