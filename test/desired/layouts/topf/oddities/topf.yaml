clusterName: lab
clusterEndpoint: https://k8s.example.com:6443
talosVersion: 1.13.9
kubernetesVersion: 1.35.1
secureboot: true
schematicId: '@schematic.yaml.tpl'
data:
    password: ENC[AES256_GCM,data:6Vb/aBsDcA8=,iv:B2UxxcWMTJNEH0bdKmq8FfLJ5HlKra2ySZgcVQaPHzw=,tag:tMDW+Y9l6AVCp2rIhzHM1g==,type:str]
    lines: ENC[AES256_GCM,data:2Wx6ipOKynI=,iv:86E1dbD7ns9uy9KNdO69pTGBP0SffSiKrPUCIS7ATds=,tag:Snbq+Ox0naKZBU9Qp91G9A==,type:str]
    domain: ENC[AES256_GCM,data:SIMESLxMQAktWao=,iv:G7v5n67gfjstg/DAywtxQsbSQu6fm8YlIcR2Rv8mptg=,tag:ik15Fht6TOWV4Ke1aW8xSQ==,type:str]
    port: ENC[AES256_GCM,data:T+BEqQ==,iv:POrb9hcpsYDMXmDsr+xJqdwELv6/SVu/O1bKFOULB5k=,tag:7H4FBKlKAASE2kvL084gig==,type:int]
    enabled: ENC[AES256_GCM,data:YTgxJ/0=,iv:96B49WNFKVBcNE8cw48O3DQ2VcRYFjzVwv3faoPOHLM=,tag:EvR/lsN7rDhM7Li+8KrdCw==,type:bool]
nodes:
    - host: n1
      role: worker
      ip: FD00:0::1
      platform: nocloud
      factory: factory.example.com
sops:
    age:
        - enc: |
            -----BEGIN AGE ENCRYPTED FILE-----
            YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSA0MEQvY3RubEtIbzZ3aFZo
            cG96anFCWVROSFk1Z0l5SnlRZFZGVGtIc0dFCkFrOStrZzdIMGVkbTF2eFM5TmdH
            Tmo2V0N0cjdNTlNZVFkyT1k2czVWbk0KLS0tIDZLdGRKRm9tRzBsTHcwSUlxcm1D
            NGlDUW1FVktJZkM3NUw4bDAyenpqeFkK2TZazb2p+BPHDu/LpMJ/N9Ye79UTw2tF
            ltytsw+pz9tqR704DIUkAX6wgHGahfSPx5+SdbCuWVzBmITIwGyjDA==
            -----END AGE ENCRYPTED FILE-----
          recipient: age1tetlsjxtvp4fwef65wcr9tep5y9zwe3eqekn2zsv23892g93avwsw6fry2
    encrypted_regex: ^data$
    lastmodified: "2026-12-25T04:00:35Z"
    mac: ENC[AES256_GCM,data:B4FoiGrnKS5Inzx4oSgK0j3YCfLdUTwksKdaEkudCm3jyXAgOzWwA1e4C+gFh+erbRvuF7TgSBNDocHH3ObJCXiAdwnEdEjOhGw2SNQdTjB5XxrxhfI/IcZnYUAcViIlKrvHOSwwT7ykg6W/e6d4+TaWYJ8/20zPC+m+7kxmyVs=,iv:81KkU06NRDsyjHYPLkKNFsS7oHpXTdKwXpHHZUl7NMg=,tag:gyJhXs+EARtwJ5MTuW5cyg==,type:str]
    version: 3.13.1
