registry:
    password: ENC[AES256_GCM,data:vBmLAdPrb66E2c4H4sVzRtw+w654,iv:SI2VEnKfmKsNZ3DDAKk9nBPscWQ4H81yFZDPyA9pRpI=,tag:r9w2wVnOIHjsz+DkzX5Cbw==,type:str]
sops:
    age:
        - enc: |
            -----BEGIN AGE ENCRYPTED FILE-----
            YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSB1bXdaWmxmQlladGVBWTcx
            NXJySlMxMmlITWFLRUVhWmFURWhLT3FxclE4Ck4yU3RKWlkyeXlGYzZuZTdMcHl5
            UnNtYjVnaldxZyttb1JQODAwZ29GMGsKLS0tIDN6WDA4L3Y0QkVXSGVhaCtVSVAx
            UWtNbTFhTTN4TW9OdWVVaFpXTTBtQUkK0AG/I/6x5rpfT7ezLlZvmKKI3s89Q6Mb
            +4NQ6+R4oHsAYTGnPvioQkPQoo8Z5Y7WaWNUw4vwAk5f+wJzALdw6w==
            -----END AGE ENCRYPTED FILE-----
          recipient: age1tetlsjxtvp4fwef65wcr9tep5y9zwe3eqekn2zsv23892g93avwsw6fry2
    lastmodified: "2026-12-25T03:54:11Z"
    mac: ENC[AES256_GCM,data:3YgaxcfCqg1s2y+b4N7USpN5A8ZZ13iH/SG+TByMrR9krWcMgvFjGTJsW6VJVIqNroMSsgShFhb4b4WU0XkzPEQf7BztEzX4Hsjun8I1dOgPvFVh0SbE43i+3O/IsojE+dY0PbMdmMVA8dwpzrAryDBuy5r3oC4Tjwf2fhSuAgo=,iv:AR1UGmmTDwlxksq6XAxKX/dCI9RYUZhrdkPHAHc+XvY=,tag:TFU6BEpHKgubNrz5GFaOWg==,type:str]
    unencrypted_suffix: _unencrypted
    version: 3.13.1
