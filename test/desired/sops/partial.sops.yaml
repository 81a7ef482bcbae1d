#ENC[AES256_GCM,data:l0W9KWZd+0zoLg==,iv:qzB3P2LXeQaTn7wFCBGaww2MM9/9O3Pd3dXPYmDJDaE=,tag:t+tmHtfpex/cNDVQiZuoXg==,type:comment]
text: ENC[AES256_GCM,data:H5pT2gsoze60ROKDJSg=,iv:5q/s5qaYidxyljslM4bvqGEh7Z1ZbN78TgSuoUb8xnE=,tag:R48slMl/x5WhwJZByssFrw==,type:str]
lines: ENC[AES256_GCM,data:M5KiuhcmWUk=,iv:eIXzc3E7ok9AlLVlQl7PKAHFl//UomlomHvRiW7dycc=,tag:zXJbhe6vCse4HqtnSQgZXg==,type:str]
digits: ENC[AES256_GCM,data:OyiYbw==,iv:v3MqUp7V4Hh8ZyWV442/6meZ6YELvniDdHyAqjUK6cM=,tag:ByfgaaHYm5Z/M4Ogn8HJ3A==,type:str]
values:
    - ENC[AES256_GCM,data:hbSr5r8fcJ6xSFIADLoEiSaWuFM=,iv:vNsvhaHQh92LWgC6IrJMYHMmyksijSCdfUnA2YaSf1E=,tag:uUrKR3ENkVGnNDDJMhbdYw==,type:comment]
    - ENC[AES256_GCM,data:AwKndg==,iv:Aej91q60Gsv6l41RgWn7a3I++7kAg/If6w+QrO1Xlfs=,tag:4cqUL21MXiVvTKoqs5uuRQ==,type:int]
    - ENC[AES256_GCM,data:oNxnpw==,iv:FAWFjY7YpCFFWbTcpvvGZJMGKiAZs4eS6xGPWucEyGA=,tag:/lUZwfvvZ0TQF2N2261fgg==,type:float]
    - ENC[AES256_GCM,data:1/jxFQ==,iv:S5vTrpbnq3ejolThlLAMVvnNaHlE02L3sa1bs5PF0tY=,tag:nLk2N9sT/iHsruIEyvjWxA==,type:bool]
    - ""
    - null
    - a/b c: ENC[AES256_GCM,data:2at2XLzA,iv:8j1NPmUjG5I8B57nxoPJ+Und0muttWb2xGdXPnDksWo=,tag:OiAegGDYJJJ/mvi1qoTVfg==,type:str]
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
            YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBjMUpQMmtoQTJ2S0NQQ3Jt
            RnhId3ZSd0htc0dVc0xWL2ZudUpndDQ1d0I0ClZVYndsOHdrRjhtOUpOb1FwT3pp
            M0pNb3pxWm8xTkJseTJuc2JxaTNFTFEKLS0tIE9MUlp5VHdQWDMwcGFzSlM0VSsv
            ekFrZm5nZitrVWorNWlrVGdoTFAvb1EKoodAyEqUz1TRkj3I3NeGB+QeXEwB0Ytk
            O0hgTL+qvkbB50slg1+LuJaXck77oze7kq4v/E4e89jWbsuJMLChlQ==
            -----END AGE ENCRYPTED FILE-----
          recipient: age1tetlsjxtvp4fwef65wcr9tep5y9zwe3eqekn2zsv23892g93avwsw6fry2
    lastmodified: "2026-12-25T04:00:34Z"
    mac: ENC[AES256_GCM,data:hPGOPypshT9zwNW53cyH0T4FCF+p70EeE6w814ygoYYosKJDTaBYsJWr+7OAZ4xDX2MQ/1G3UKABWES2oy0phrrgiVCxY7QfwDsy8m6K2CzqBqMUe9hFbbHVsAsLVaIgLu/Fehqr6Ig7N0VEA3lu0NwMWblmowoXstpjH9Sln8s=,iv:SgQPCkPGVPN0UvG/mlv5K8YhtJ0vxMMK+tzkoUr76m0=,tag:Aupj3M4Em+3u8/TxReAH1w==,type:str]
    mac_only_encrypted: true
    unencrypted_suffix: _unencrypted
    version: 3.13.1
---
text: ENC[AES256_GCM,data:J+l2B7uVtQaHAWwXZaHv,iv:AbAtlG2CNwUICTaZL5zeoOizTBqUFbhzPGpUNlP7JKA=,tag:BO1xGBcUpMNodq8ykG4snw==,type:str]
sops:
    age:
        - enc: |
            -----BEGIN AGE ENCRYPTED FILE-----
            YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBjMUpQMmtoQTJ2S0NQQ3Jt
            RnhId3ZSd0htc0dVc0xWL2ZudUpndDQ1d0I0ClZVYndsOHdrRjhtOUpOb1FwT3pp
            M0pNb3pxWm8xTkJseTJuc2JxaTNFTFEKLS0tIE9MUlp5VHdQWDMwcGFzSlM0VSsv
            ekFrZm5nZitrVWorNWlrVGdoTFAvb1EKoodAyEqUz1TRkj3I3NeGB+QeXEwB0Ytk
            O0hgTL+qvkbB50slg1+LuJaXck77oze7kq4v/E4e89jWbsuJMLChlQ==
            -----END AGE ENCRYPTED FILE-----
          recipient: age1tetlsjxtvp4fwef65wcr9tep5y9zwe3eqekn2zsv23892g93avwsw6fry2
    lastmodified: "2026-12-25T04:00:34Z"
    mac: ENC[AES256_GCM,data:hPGOPypshT9zwNW53cyH0T4FCF+p70EeE6w814ygoYYosKJDTaBYsJWr+7OAZ4xDX2MQ/1G3UKABWES2oy0phrrgiVCxY7QfwDsy8m6K2CzqBqMUe9hFbbHVsAsLVaIgLu/Fehqr6Ig7N0VEA3lu0NwMWblmowoXstpjH9Sln8s=,iv:SgQPCkPGVPN0UvG/mlv5K8YhtJ0vxMMK+tzkoUr76m0=,tag:Aupj3M4Em+3u8/TxReAH1w==,type:str]
    mac_only_encrypted: true
    unencrypted_suffix: _unencrypted
    version: 3.13.1
