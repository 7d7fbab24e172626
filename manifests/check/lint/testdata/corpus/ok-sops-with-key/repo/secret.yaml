apiVersion: v1
kind: Secret
metadata: {name: db, namespace: default}
stringData: {password: "ENC[AES256_GCM,data:x,iv:x,tag:x,type:str]"}
sops: {mac: "ENC[AES256_GCM,data:x]", version: 3.9.0}
