machine:
    network:
        kubespan:
            enabled: true
            mtu: 0
