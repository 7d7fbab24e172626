port: ENC[AES256_GCM,data:/3rvKg==,iv:5ufDm9Vd0XFqGkt8luPQnbMC2hFLDtgg6aXa0/BgSsc=,tag:i6cDIFX4lD1ZDbae7rej0g==,type:int]
sops:
    age:
        - enc: |
            -----BEGIN AGE ENCRYPTED FILE-----
            YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBhTVUrSUFIR0xoU1Fqc0pu
            dHhTaXpYRXBKQWt4UWh4aEdQUDd5a3JwSmlRCmVEVThLbzRlOVl0N1ZNL0dtd0Vm
            RURWM3pRMVoreGhpdlJCZkVCQjlHc1kKLS0tIFhwdDdidEpaZHM1UVN3UktRbzhP
            WXFwVXdSRUVMcW02NUt4TytmdGVEaDgKOfkirPXkMfxRkPEcuwOs8ecDQ6uZkFqT
            WPyGiNgQmGyEvOkFEuoqA+hZnzrT8uwIBkhM3dC4OHI6jIIp7hPdjg==
            -----END AGE ENCRYPTED FILE-----
          recipient: age19gcllduhtvs3770456dqa3at8j38c4ptcdqjahea6as7trceauhqf7xxz4
    lastmodified: "2026-12-18T19:07:51Z"
    mac: ENC[AES256_GCM,data:cGRhpF28oWDGUSl41+w8mjJwmX8pcyEflbzMrZYZyBpk9J5AJT1vHoVS2g6cIThLsdJqQOS/aM/a3EI+JpTmwknl2kDQIlaINEVVhqwsO/uz2naQ4WgebWkD07MzERHHR0lIsIvcJU4dmnQSli8GddLGHTjZknmVpmb/D1n2ZnQ=,iv:4pI+ZFxvD+lIQV3WFBNZNxVknI/FOhA26M1vSeCiTRE=,tag:lbVv+9MO6wqrMmSgt2fWnw==,type:str]
    unencrypted_suffix: _unencrypted
    version: 3.10.2
