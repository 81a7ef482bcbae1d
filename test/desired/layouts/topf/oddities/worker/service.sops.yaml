apiVersion: ENC[AES256_GCM,data:eCxqJcqoMqo=,iv:9ozVOTpBPB2yr/4iDen1UapVo8H60oSbntsYU1jRRnk=,tag:JCH1pABy3PU2e+Z6EHJXlg==,type:str]
kind: ENC[AES256_GCM,data:AC/ZOwuiiP6V1TCpfO9FZ6RBnNN70w==,iv:qMXd0Ue3M84fLWtSHk8uY1OQ/IZ6OSS+NPtWxaXH08U=,tag:Dn4dgpHyiVc/UYc1js2+2A==,type:str]
name: ENC[AES256_GCM,data:dOM/ZEQhxR2B,iv:R5NEEy1HqPY2Dy8gXi+PntIkqlOcg0yGR8QXCYxkKoc=,tag:MXfGZZWIqrsJMabYcnJCTw==,type:str]
configFiles:
    - mountPath: ENC[AES256_GCM,data:UxMyxv2O,iv:COmB9tnId/rEdhLLmh0q7LjWiuPkpjaZcEd9o0lZ5us=,tag:/KTB9C08ChuaA5NV4z9FTg==,type:str]
      content: ENC[AES256_GCM,data:mC6ACQ==,iv:4S2CR4U7LvxxtpmpsdtuFAVLuh8iJ8tnVskQ8cfzEDg=,tag:Uy6r8ML3GVuJunz1XPVvtA==,type:str]
sops:
    age:
        - enc: |
            -----BEGIN AGE ENCRYPTED FILE-----
            YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSByYURiNHg1djhTRnh6VW1x
            RERJWGFQQTFwTWI4bHlCNnNPVGRqaWRJdkdZCnRTOEV3T0pFK3QyV0NTaUJSMGxr
            ZVpqbmo4aFpBYWhFY0xJNkFuM1laTUUKLS0tIEk2cUtrQTE3eWw3Z01BMitBSHlk
            RWRTMmRVd3FGeXBYYnFhcHpnQU9qUDgK3TKlv4t1KDl6WyfDZuhd9dBwnQ/+jIj6
            txNivYrtxTzdJu0MaFH24VGTgt9V3rf5mgGquyA1uM3WXP5SoGP24w==
            -----END AGE ENCRYPTED FILE-----
          recipient: age1tetlsjxtvp4fwef65wcr9tep5y9zwe3eqekn2zsv23892g93avwsw6fry2
    lastmodified: "2026-12-25T04:00:36Z"
    mac: ENC[AES256_GCM,data:8YUI/s2eJZa1dqH/L/vxlEr2se4B+zO4sb3IpItXQCUMNwB9/xnTx6poS/J7YIj3N7+OelTTQ+lQVEhuoOG37AfR3ACzDnCwWkIh8ZgVFy2jW4yYk9zHJo3H7YGVSyzUozZTpfKvKjsO+DoPYI9IdTRn1huCc+jd/GUAIHMC5ic=,iv:bSul5yqxy0Ngl/lRJgoUxLSRv/fZgTTiNGdHu8TDudo=,tag:WIfMpjkSE+O7+hsnMdUZnw==,type:str]
    unencrypted_suffix: _unencrypted
    version: 3.13.1
