#!/bin/sh
# The first process of one machine: boot-node.sh NAME DISK ADDRESS. To kill it is to cut the power.
set -eu

busybox hostname "$1"
mount --bind "$2/etc" /etc
mount --bind "$2/var" /var
mount -t tmpfs tmpfs /run
ln -sfn /run /var/run
ln -s "$(command -v coredns)" /run/coredns
mount --make-rshared /

containerd >>/var/log/containerd.log 2>&1 &
# Without the socket, the kubelet gives up.
until [ -S /run/containerd/containerd.sock ]; do sleep 0.1; done

# As Talos does, start it again whenever it ends.
while true; do
  kubelet --config=/etc/kubernetes/kubelet.json --kubeconfig=/etc/kubernetes/secrets/kubelet \
    --node-ip="$3" >>/var/log/kubelet.log 2>&1 || sleep 1
done
