#ENC[AES256_GCM,data:bWxnSuy7EFT9fA==,iv:BWzpYKNCAsNbaw5iaH5/YRpHX+sxzekEuWv5CtTbojc=,tag:SfW4GgpJU6ft2YOS/gNvJw==,type:comment]
text: ENC[AES256_GCM,data:oRQ8079AyL7cJfrE5ns=,iv:QuFex42ubQPL19Q2wYdFNdGIfP6uyG0c9z5Mlsylg7s=,tag:GznnwRUnhmZ3JgMxB8+7VQ==,type:str]
lines: ENC[AES256_GCM,data:KuD0mB/afYg=,iv:z227IMytkNXhoRoGcTEwKUfzfkcHE1vBF0BrXs2PDUk=,tag:6q4hTpw8QmoO4LJvvmq2qw==,type:str]
digits: ENC[AES256_GCM,data:SyNFEg==,iv:M/eh4SKqBgPrISQd/EILibUy/uwMQfAlktJR9LYTju8=,tag:s5XoIDZQOOiHih14SA5UwA==,type:str]
values:
    - ENC[AES256_GCM,data:ZcyKMYAE3jhNTxi+z4JnBgk0Jmk=,iv:pIj2Rawu7aIEGbkZILba1ByLfv04e+yH/3BBxLWOIxY=,tag:XRG0AzSJI1sHiRlInpnV0Q==,type:comment]
    - ENC[AES256_GCM,data:6+gC8Q==,iv:3h0N47rpCFKkb+WdVBWIl7qbTd6QFP7549gAUDzbsBs=,tag:Tet/3MDhq1/OSmH250cEgA==,type:int]
    - ENC[AES256_GCM,data:v4F1Vg==,iv:nry6Vi3Yd1Ysg1PF0mTZZ0ELjRCp6zzoYv8PloCC6CU=,tag:KYQnR6T3DlkHb66iqvQA9g==,type:float]
    - ENC[AES256_GCM,data:ZKRHTA==,iv:BVEYVD/1R5A88uv9GdfJfM6q7ROikfZfW7oCUHCUtf8=,tag:RLwbwFbncy3KQPE84eeP9A==,type:bool]
    - ""
    - null
    - a/b c: ENC[AES256_GCM,data:jCOSPJO1,iv:DPIvDi3fiO9uIL9duLeyGqgUPfafEHHMKFHXbkzwQUg=,tag:dvyge3h4bN9+TPj5EFC9PQ==,type:str]
open_unencrypted:
    - 16
    - 1.5
    - 1e-07
    - false
    - word
sops:
    age:
        - enc: |
            -----BEGIN AGE ENCRYPTED FILE-----
            YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBOSDhGWEhZYmM2TjdJYVNw
            REgxT2g5UUFLSlNsNCtYa1lMbUhVNWlUK1VnCmE3amhKZ0ZHSGxMMTFDQVhDUkVi
            U3BURFFtVFpFK2NQcDVBdTR0MENDdnMKLS0tIGZPU0pxTDZxZmdMNHNGL3lBVFAy
            VUpUMGtrUzZ1K0V2NkRTOWFCRmlsWHMKuxprCusDoOHLvfO/JkntxCGB7WM+NsLm
            lOQp/M1TOdWhL3AAdMlC9Z2++EJOy51daTGJLbQm1SqLTN8A4ZYcPQ==
            -----END AGE ENCRYPTED FILE-----
          recipient: age1tetlsjxtvp4fwef65wcr9tep5y9zwe3eqekn2zsv23892g93avwsw6fry2
    lastmodified: "2026-12-25T04:00:34Z"
    mac: ENC[AES256_GCM,data:MiT5U1d6LSiYdSWVvFzS7vKfG1d6TQG7OTRQg/VvHz/82yUfLSr8KZdGSlHCS5JSBM6/v8ky8mj2Q9iTHTN/jwfrTgizPX2bagIjgvwqCLYxcDf4+xcrNexXuYmF5cddw/BtXJNJB515c7rm1EnU+sirmIcpMXVYKupr1lt68S0=,iv:Ef25F1jdy8hbrVbH54iNtDs0pGIBXjko+FkexEAYOhI=,tag:KU8Hc0Tiy8XkaWIfSfLtkA==,type:str]
    unencrypted_suffix: _unencrypted
    version: 3.13.1
---
text: ENC[AES256_GCM,data:OeT52+U30vGiRbRgMpvh,iv:zpOLNaFfylJ7+HdnbwetEcshOk3iRhyTavtouMhaJio=,tag:pcC9lwjtMMZe8mSbxtO3Sw==,type:str]
sops:
    age:
        - enc: |
            -----BEGIN AGE ENCRYPTED FILE-----
            YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBOSDhGWEhZYmM2TjdJYVNw
            REgxT2g5UUFLSlNsNCtYa1lMbUhVNWlUK1VnCmE3amhKZ0ZHSGxMMTFDQVhDUkVi
            U3BURFFtVFpFK2NQcDVBdTR0MENDdnMKLS0tIGZPU0pxTDZxZmdMNHNGL3lBVFAy
            VUpUMGtrUzZ1K0V2NkRTOWFCRmlsWHMKuxprCusDoOHLvfO/JkntxCGB7WM+NsLm
            lOQp/M1TOdWhL3AAdMlC9Z2++EJOy51daTGJLbQm1SqLTN8A4ZYcPQ==
            -----END AGE ENCRYPTED FILE-----
          recipient: age1tetlsjxtvp4fwef65wcr9tep5y9zwe3eqekn2zsv23892g93avwsw6fry2
    lastmodified: "2026-12-25T04:00:34Z"
    mac: ENC[AES256_GCM,data:MiT5U1d6LSiYdSWVvFzS7vKfG1d6TQG7OTRQg/VvHz/82yUfLSr8KZdGSlHCS5JSBM6/v8ky8mj2Q9iTHTN/jwfrTgizPX2bagIjgvwqCLYxcDf4+xcrNexXuYmF5cddw/BtXJNJB515c7rm1EnU+sirmIcpMXVYKupr1lt68S0=,iv:Ef25F1jdy8hbrVbH54iNtDs0pGIBXjko+FkexEAYOhI=,tag:KU8Hc0Tiy8XkaWIfSfLtkA==,type:str]
    unencrypted_suffix: _unencrypted
    version: 3.13.1
