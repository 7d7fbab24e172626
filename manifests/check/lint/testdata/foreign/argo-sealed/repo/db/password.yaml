apiVersion: v1
kind: Secret
metadata:
    name: db
stringData:
    password: ENC[AES256_GCM,data:LJlzSm0fE3pa,iv:3VI40KQuxi+Y5PMnmwdOL2Rtrb1h3RUbAv1dYrUyghQ=,tag:X1jf20Go/NDujxKRcPEExw==,type:str]
sops:
    age:
        - enc: |
            -----BEGIN AGE ENCRYPTED FILE-----
            YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSB1MkEwMFRXR2k4WHhXRm9S
            b2cvcDQwZVZjTDZ0ZVpQV2lCWmNXdEpqcEgwClkrSFppeDVndVpOOUFaYnBFMjR2
            Y2x1cUNPN2dRczhGaGV5MU5UdjRacUEKLS0tIHQ3YjNvUVdyN3NyMDF3ZEViYWtZ
            TjlvRDFpSVc2blBmYklDRS9XZ3J0czgKfBnW1xenFqfs02nx7bMy8Wrya8k8w4Ws
            I/YDaCZadXJrh7eDtHonORFAUQIATo1OAxSEQEBn3UA03HL9+WC+vA==
            -----END AGE ENCRYPTED FILE-----
          recipient: age19gcllduhtvs3770456dqa3at8j38c4ptcdqjahea6as7trceauhqf7xxz4
    encrypted_regex: ^(data|stringData)$
    lastmodified: "2026-12-18T19:07:48Z"
    mac: ENC[AES256_GCM,data:RBvOo8gNv0Zddkg2rffyfqaYEMc+Lm1Tl+vsrSYjelLZjExxxIMWXphkkziYPP9Cj+/U88E5WCzzszSr0TOi4spdTjtl3fgkp8KyIUYQPaJXXKKqe+m5oGflHBKcwYm1EJKkk2dazY5TeiaBslj1lWOVdQdV9ECMXHUe5xwKw0o=,iv:F9Es1YusoWX/mb6KniTqRuA5qlS5pZCS8AcBMPUIzIs=,tag:70VS/+84GpdAA7gHAWMISA==,type:str]
    version: 3.10.2
