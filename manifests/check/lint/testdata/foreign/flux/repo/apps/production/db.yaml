apiVersion: v1
kind: Secret
metadata:
    name: db
    namespace: shop
stringData:
    password: ENC[AES256_GCM,data:ScjdnzAxE5jk,iv:yay9T+YRcsw0b7ftyPgbj7VSKLk5+FeDXj66Rps/TIc=,tag:m/wz5u+J7qFzkjBLFKEHjA==,type:str]
sops:
    age:
        - enc: |
            -----BEGIN AGE ENCRYPTED FILE-----
            YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBrUHZ0R3I0WmFiaTZ3Wmwr
            dHF1NHQzL1NtRGtJMmNzaFNpMnIrUVU5elg4Cnc2ZUdtWlhPQk5XNS9YMWtTbEYz
            ZXBhb3hsNmNrSFpJMlg5N0Q1Q3ZjcGMKLS0tIGV0ODdKWEFTaFpyT0JScUpXaG02
            dGFHSzZQWGFuSklyNUh2ZjVvU1JZNTQK66PEi5tSo47GAJAwhX9MuCTTIqcIj3UQ
            pHwZLX4DB5Y8fwaE0xmyXZeE7MuOSxHhtV+DktvmJR8wFxu+mF+9+Q==
            -----END AGE ENCRYPTED FILE-----
          recipient: age19gcllduhtvs3770456dqa3at8j38c4ptcdqjahea6as7trceauhqf7xxz4
    encrypted_regex: ^(data|stringData)$
    lastmodified: "2026-12-18T15:53:14Z"
    mac: ENC[AES256_GCM,data:KuW3ugHdYhXYK36KglfiFHzFhDgb3XcBlTtflC3jPb0wzJEzUtEI+E4d6I8DYeBooBAAO0NguEARVNGpbQ/acz04clH9184Mu4Xjj//lp9DCiQkgaAjURMXzCQtJE9u1koWr4es8jYbwPSGIezTWTR076iPvMZrjALwRnyYvdt0=,iv:P47w7tuWcb9RTOpHQKOURzfeI33ZuOVA/9KrgtgYvcQ=,tag:S0QqAm+ELenbMzLO2IpVxA==,type:str]
    version: 3.13.3
