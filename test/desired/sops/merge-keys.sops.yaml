login:
    user: ENC[AES256_GCM,data:x3OwvXU=,iv:zhL3H4ZB3yhJqh7CmB+rNfRsU2fTbIBu01awjPuHJa0=,tag:PO8shfnNs33tDH+Stfwqhg==,type:str]
    password: ENC[AES256_GCM,data:EN2R0NQ=,iv:mHQQ26Zc1KCgpiGpAYTij75IOuFujnUC1/+1Z7tnav4=,tag:iotFcMb16b/+OzzaNOHfWQ==,type:str]
other:
    password: ENC[AES256_GCM,data:xmWfF9RT,iv:2MoGicstRMTVfOIupI0a164ZddZzyD9BzbqLJgZzIn4=,tag:w5CudAMt2RUDbTlfHe6N7w==,type:str]
    port: ENC[AES256_GCM,data:BA==,iv:gf+RO5NOO1J+uy/J+0DeChM0qrr35dYTTb9vpVmu2GE=,tag:hD8oN0NC7KiaZ+GOD/GrhA==,type:int]
before:
    password: ENC[AES256_GCM,data:QhFj,iv:QvgSVIZJ9Q0D8WaSRm4Ld2/E1FZHRQPY+27DM9V0SXE=,tag:jF+Z0up6hRaWm1jZY865Bw==,type:str]
    !!merge <<:
        user: ENC[AES256_GCM,data:uwVv96A=,iv:CFVtJ/Xk9VT8NW35LJyWFBcytHlScWkuNqkHMmgS5f0=,tag:rZI+SRnackYgF4bCHl76fw==,type:str]
        password: ENC[AES256_GCM,data:aD5BgNI=,iv:hpy2l3uhBobDxNx2Zwu21Nup9draqkXVmhDCZGKEjiw=,tag:pNUWR02X8bk02ceeMMjHdg==,type:str]
after:
    !!merge <<:
        user: ENC[AES256_GCM,data:wC8D7D0=,iv:AOs1MMI5tUDlIxRfrAYe41XUk9VhzKKxNXQvFMwiEKk=,tag:vraMhC9lpc93b7rQhRvyhw==,type:str]
        password: ENC[AES256_GCM,data:2FPX9XA=,iv:QU+i6+4e+KOkogmbPjNvymlkmLoBPq3w6JsF+8qCrOw=,tag:pf/VpNt3C0QyhgqHImi/HQ==,type:str]
    user: ENC[AES256_GCM,data:kway,iv:t8CrBarGevGxDExDF0FsrKsVtSGWMMV+xNiUoCNolmE=,tag:4yMak13Y6+CalzZ9ZkT7kg==,type:str]
several:
    #ENC[AES256_GCM,data:AZ+J+6jD0ztlyw==,iv:W8Bw7LVKXEPN0bQm2HOkY2k/JZhfadarecp4RgTJbYA=,tag:o/2W1IjwaeFREF2QZxnsiQ==,type:comment]
    !!merge <<:
        - password: ENC[AES256_GCM,data:dSL78MVE,iv:oaGlSp0I17ieDQ+EtsPfVLOdq5l/9hdFEwXWIfmY6+E=,tag:VaG8BT8uaIP2Ck5VHTSjGA==,type:str]
          port: ENC[AES256_GCM,data:zw==,iv:fkWNf9tJ9079S0PWn6IrmQA9RXFmflr7PwnBvhxtgYU=,tag:o8nqkYrAsVuLwVnjHVaSKw==,type:int]
        - user: ENC[AES256_GCM,data:qR1BJpQ=,iv:NTHCcEPEtyO0IaQf1Sqd2sLdTU/3be9uERmZkNV2gMo=,tag:CDytVeHN3m0Ac5C/vY4N3g==,type:str]
          password: ENC[AES256_GCM,data:RcjZ4Go=,iv:IQRZh3X/7dJpwNEx7Vsr4Anu1u0/Z9f4R+FFdTkuj54=,tag:3UNJVPV+Z+evQKLE9a7Y+g==,type:str]
sops:
    age:
        - enc: |
            -----BEGIN AGE ENCRYPTED FILE-----
            YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSB5RDFqZGlFTGJ3alBPWlFG
            MGkwdkRFeWl6S2Z0Z0VzKzVLWHlZU1ovQ0JZCitpYlZVbTJIME5KVTdxT0owTkdI
            cXBIdUhoRElYR00zODM2Y2dMVDFzY0kKLS0tIHFRbWJveVdtRVlIOVRPbERBbi9y
            aFJZamRmUlVmelhKWUc3ZzZ2aUVSVlUKTw9kSkNxInfk2gx5lT6vmWA63I1i6+/p
            xB5yVw9EHc83LHBCwhAAFTxl6S4w5+0OLrtqOmgW9JSpQGZThzbr0Q==
            -----END AGE ENCRYPTED FILE-----
          recipient: age1tetlsjxtvp4fwef65wcr9tep5y9zwe3eqekn2zsv23892g93avwsw6fry2
    lastmodified: "2027-01-06T06:34:21Z"
    mac: ENC[AES256_GCM,data:hlLnQMB1hh0Uwp3sxkcYLvem1RCmINO7r4eCTnoxCzbFNyXlSmyE80P8bw6hJAr7+MYrl1sL3H9dNa2QE0aya7u50DzloBVSdezLmkhdYp2ry/TYhP/AbuKlkX+9o2ge9iGn5yb+o2n7LYzHFQJzk92IXxCH63Ns/G8gFq8ISMo=,iv:oZWlSD7HNJdsp2/9IkkscKRaMObymuE0d5aY4gzK6Tw=,tag:5HBSWf/SFtBMKg0+kAXWoA==,type:str]
    unencrypted_suffix: _unencrypted
    version: 3.13.1
