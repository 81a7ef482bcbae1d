version: v1alpha1
debug: false
persist: true
machine:
    type: worker
    token: dvu0pj.cbpot82h23cnc0oh
    ca:
        crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJQekNCOHFBREFnRUNBaEVBNlJ5UkxEUzdkWTRYZkc3dnY0Qmt4VEFGQmdNclpYQXdFREVPTUF3R0ExVUUKQ2hNRmRHRnNiM013SGhjTk1qWXhNVEl6TURZd056TXpXaGNOTXpZeE1USXdNRFl3TnpNeldqQVFNUTR3REFZRApWUVFLRXdWMFlXeHZjekFxTUFVR0F5dGxjQU1oQU1NTnFyZzZLMy9KbnEvWDlkSDMvdWU4b25uVCs1YVY5ZTh6Cit5NjhKUkRMbzJFd1h6QU9CZ05WSFE4QkFmOEVCQU1DQW9Rd0hRWURWUjBsQkJZd0ZBWUlLd1lCQlFVSEF3RUcKQ0NzR0FRVUZCd01DTUE4R0ExVWRFd0VCL3dRRk1BTUJBZjh3SFFZRFZSME9CQllFRk4rcmkxNTJFOTR4cjY3Qgp1YVVEY3JoWmF3UEdNQVVHQXl0bGNBTkJBS0RPQWlqM21sQ21lVTFTNDEvUjUydHBGMkdKM01sT1JJVUZUQmFzClF0L0RLVzJQZ1JGU0M0VmUxbmI3aXdEWXVTaEFyK0FCclFRdVRua1FESUR2M1E4PQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
        key: ""
    certSANs:
        - B.yml.bak
        - z.yaml
        - a.yaml
        - worker
        - fd00::1
        - api.example.org
        - secretexample.org
    kubelet:
        image: ghcr.io/siderolabs/kubelet:v1.35.1
        extraConfig:
            a: 16
            b: 'yes'
            c: 1
            domain: example.org
            enabled: false
            lines: |
                one
                two
            password: 'a"b\c #d'
            port: 8080
        defaultRuntimeSeccompProfileEnabled: true
        disableManifestsDirectory: true
    install:
        image: factory.example.com/nocloud-installer-secureboot/b0471b3f1502be1f236157f082030cf27fe5fd25da014e4d6cac3e4b8dcb34d2:v1.13.9
        wipe: false
        grubUseUKICmdline: true
    files:
        - content: first
          permissions: 0o644
          path: /var/a
          op: create
    env:
        BLOCK: |
            password = "a\"b\\c #d"
            raw = a"b\c #d
        JSON: '{"a": "a"b\c #d"}'
        LINES: |
            one
            two
        QUOTED: 'a"b\c #d'
        URL: https://example.org:8080/off
    features:
        diskQuotaSupport: true
        kubePrism:
            enabled: true
            port: 7445
        hostDNS:
            enabled: true
            forwardKubeDNSToHost: true
    nodeLabels:
        a: "1.1"
        b: "420"
        c: "1000"
        d: "true"
        e: 'off'
        f: "1e+06"
        g: "1.10"
        h: "2"
cluster:
    id: L7_Gielni0Y0Fu-gjJKyySlL6Ld4CGKdkhUobCpgncw=
    secret: OQ+IB24RumsOgFWRWYFY00eShjD9vK6w5vKgrdcFtPM=
    controlPlane:
        endpoint: https://k8s.example.com:6443
    clusterName: lab
    network:
        dnsDomain: cluster.local
        podSubnets:
            - 10.244.0.0/16
        serviceSubnets:
            - 10.96.0.0/12
    token: 6xbdt4.5ul08hq9xy5zqvwx
    ca:
        crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJpakNDQVRDZ0F3SUJBZ0lSQUtOSGlXTVlOak0rSEpHbS9LREh0Kzh3Q2dZSUtvWkl6ajBFQXdJd0ZURVQKTUJFR0ExVUVDaE1LYTNWaVpYSnVaWFJsY3pBZUZ3MHlOakV4TWpNd05qQTNNek5hRncwek5qRXhNakF3TmpBMwpNek5hTUJVeEV6QVJCZ05WQkFvVENtdDFZbVZ5Ym1WMFpYTXdXVEFUQmdjcWhrak9QUUlCQmdncWhrak9QUU1CCkJ3TkNBQVJXZEhrU0E0c1puY20ySVRtVzR6bkJ6Ni9KcG0vTTBDWldwTW5wVTBIN1REWnZPZkZwbU4rZVAvNTQKQ1lIVndtOG9aWUgwL2h2SFc5QkhadEd3a0xFS28yRXdYekFPQmdOVkhROEJBZjhFQkFNQ0FvUXdIUVlEVlIwbApCQll3RkFZSUt3WUJCUVVIQXdFR0NDc0dBUVVGQndNQ01BOEdBMVVkRXdFQi93UUZNQU1CQWY4d0hRWURWUjBPCkJCWUVGTlRXR01mWmhhNkd6SVNjN3U0eDlBVEcvU1BtTUFvR0NDcUdTTTQ5QkFNQ0EwZ0FNRVVDSUZCczg0S0MKR3NncWJEMnl3NTNEMjg3MEhVZitiWmV1TllVQnAvaUVEYkl6QWlFQXZmNEFRemxoQWhlV3QxTGt1aXY3U0lzTgpuSDZCM2tLanhIa20rOHg2THYwPQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
        key: ""
    discovery:
        enabled: true
        registries:
            kubernetes:
                disabled: true
            service: {}
---
apiVersion: v1alpha1
kind: HostnameConfig
auto: stable
---
apiVersion: v1alpha1
kind: ExtensionServiceConfig
name: tailscale
configFiles:
    - content: |
        key
      mountPath: /etc/a
