apiVersion: v1
kind: Secret
metadata:
    name: cluster-secrets
    namespace: flux-system
stringData:
    db_password: ENC[AES256_GCM,data:Od1clUN5czrC,iv:a+fKuhbuzus8ujl5ZD3CAs5zRkM6Njdqzow3ecL3Ssw=,tag:aqAvaw/KB4lTBdvamyS6wA==,type:str]
sops:
    age:
        - enc: |
            -----BEGIN AGE ENCRYPTED FILE-----
            YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBEQVFia2c5UDloeFZsQ0w5
            WTV0Q2tneVZTdHN4MUNSWkwyK3VDaWRTUndNCjNOcXlxeWlYMFpqdUFMQkNTQUhM
            UUxJTVB6YTBQSDlNejhObTA0U0VXOUEKLS0tIFZPTXo3eXJYVnkyWGVFWG54SGZV
            SWFuY3RzQjNNSkpleDlqVUVnZ1liSDQKHi9AypUwpYPZ8Y2lwVu05UPgm5nBu2Ih
            Ku7Bq0tbM+YFVbi9Suz9DwBeRN6MgVILOylMSgj2ym5F7cqTwUjT9A==
            -----END AGE ENCRYPTED FILE-----
          recipient: age19gcllduhtvs3770456dqa3at8j38c4ptcdqjahea6as7trceauhqf7xxz4
    encrypted_regex: ^(data|stringData)$
    lastmodified: "2026-12-18T15:53:14Z"
    mac: ENC[AES256_GCM,data:7dfImKJEfe9q6f47vgNKg9Xj+0hOUNXSdC73zrOdg4919mp1e4+kY5ebuqqkiAJ5axv5CkZ8LfmW3UQ+SlJyM9WUGhDIgDWfHIAqn0yIJf5m42wOQ1IBWgkWA/YtEEpCrbVv4XSnvSfHjuNf3x/56NUNL4BlKe67G67BHVrh9F0=,iv:h1Mfjoo2oObgFpWkgYGjbtqkD5tDoqgXWAn3pl6k+/A=,tag:Z/SjWcriHIgVNZOaYja3pA==,type:str]
    version: 3.13.3
