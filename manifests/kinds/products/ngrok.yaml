name: ngrok
source: github.com/ngrok/ngrok-operator
controllers:
  - images: [ngrok, ngrok-*]
    names: [ngrok-operator]
    drill: Stop
    why: it would send real requests to the drill
---
image: example.com/ngrok:1.0
want:
  drill: has 0 replicas
