apiVersion: v1
kind: Secret
metadata:
    name: dns-token
    namespace: kube-system
stringData:
    token: ENC[AES256_GCM,data:jB40yEAEXAgW8G62v/LtltfFFoM=,iv:sXNxBG7BTSEQBsK2nmBaP5W5WGlaY67GzK8wKGaHqXc=,tag:a+cH7yqz9BRH0Cq6ZWIPkw==,type:str]
sops:
    age:
        - enc: |
            -----BEGIN AGE ENCRYPTED FILE-----
            YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBRRVN4RVpTMlZ5bjlxSnhQ
            bnVDZHg5cm8vYjRONXBTaXRGL0FYMFpzeEVrCmhUREo4ZjIzMHRiQkx6aVpQbzRo
            OEZ3SzJEcDNQVDMyQzNRNlVUWUczejAKLS0tIHFZR3BhRXRGUE1kbEwxVHkvc29y
            aHVvZFl2dHpxbTI2SUdURStEaE1NK0kKG4tB/PYxxUQ6tNCjNXrN5QVQ0elBEEuM
            1Dr3oc8jvKnWrS75M7zBJcyJJlhhE2Mv5J8Cc9oXpt3DXoSyGUjrhQ==
            -----END AGE ENCRYPTED FILE-----
          recipient: age1tetlsjxtvp4fwef65wcr9tep5y9zwe3eqekn2zsv23892g93avwsw6fry2
    encrypted_regex: ^(data|stringData)$
    lastmodified: "2026-12-25T04:09:30Z"
    mac: ENC[AES256_GCM,data:62PihDzMy5OFFS2y1RCKawObxFgakp+caIVHRQ5xg7aG2lDrrXPtpmp6UzZ4J2yya88jO68Lna/q097x+Iq7iZOqam1KNy9j6TDVwgCmKw2Kluwa8gm0xosDycdsPCFRX+hOEbgkUKWHRk6GsTr+oV3w1zoHavioaFIiPmSMThk=,iv:E6xOOBHS9H/M+8sDfIlb59yBPLkrQwFpWN4G97JpbQU=,tag:QMYMvGkMkNO33KGBeAR9cw==,type:str]
    version: 3.13.1
---
apiVersion: v1
kind: Secret
metadata:
    name: backup-token
    namespace: kube-system
stringData:
    token: ENC[AES256_GCM,data:wZK52TJdpdSo79ct1Ns+C7INtZj3MkA=,iv:ex+Ap8LqL2fSutag5LKlRNB9nS2qSE+WZCGPqR9TryI=,tag:ZAQiBREwwXPnR1h2uCEwYw==,type:str]
sops:
    age:
        - enc: |
            -----BEGIN AGE ENCRYPTED FILE-----
            YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBRRVN4RVpTMlZ5bjlxSnhQ
            bnVDZHg5cm8vYjRONXBTaXRGL0FYMFpzeEVrCmhUREo4ZjIzMHRiQkx6aVpQbzRo
            OEZ3SzJEcDNQVDMyQzNRNlVUWUczejAKLS0tIHFZR3BhRXRGUE1kbEwxVHkvc29y
            aHVvZFl2dHpxbTI2SUdURStEaE1NK0kKG4tB/PYxxUQ6tNCjNXrN5QVQ0elBEEuM
            1Dr3oc8jvKnWrS75M7zBJcyJJlhhE2Mv5J8Cc9oXpt3DXoSyGUjrhQ==
            -----END AGE ENCRYPTED FILE-----
          recipient: age1tetlsjxtvp4fwef65wcr9tep5y9zwe3eqekn2zsv23892g93avwsw6fry2
    encrypted_regex: ^(data|stringData)$
    lastmodified: "2026-12-25T04:09:30Z"
    mac: ENC[AES256_GCM,data:62PihDzMy5OFFS2y1RCKawObxFgakp+caIVHRQ5xg7aG2lDrrXPtpmp6UzZ4J2yya88jO68Lna/q097x+Iq7iZOqam1KNy9j6TDVwgCmKw2Kluwa8gm0xosDycdsPCFRX+hOEbgkUKWHRk6GsTr+oV3w1zoHavioaFIiPmSMThk=,iv:E6xOOBHS9H/M+8sDfIlb59yBPLkrQwFpWN4G97JpbQU=,tag:QMYMvGkMkNO33KGBeAR9cw==,type:str]
    version: 3.13.1
