apiVersion: apps/v1
kind: Deployment
metadata: {name: patched, namespace: default}
spec:
    replicas: ENC[AES256_GCM,data:ScjdnzAxE5jk,iv:yay9T+YRcsw0b7ftyPgbj7VSKLk5+FeDXj66Rps/TIc=,tag:m/wz5u+J7qFzkjBLFKEHjA==,type:str]
    template: ENC[AES256_GCM,data:ScjdnzAxE5jk,iv:yay9T+YRcsw0b7ftyPgbj7VSKLk5+FeDXj66Rps/TIc=,tag:m/wz5u+J7qFzkjBLFKEHjA==,type:str]
sops:
    age:
        - recipient: age19gcllduhtvs3770456dqa3at8j38c4ptcdqjahea6as7trceauhqf7xxz4
          enc: x
    lastmodified: "2026-12-18T15:55:00Z"
    mac: ENC[AES256_GCM,data:ScjdnzAxE5jk,iv:yay9T+YRcsw0b7ftyPgbj7VSKLk5+FeDXj66Rps/TIc=,tag:m/wz5u+J7qFzkjBLFKEHjA==,type:str]
    version: 3.13.3
