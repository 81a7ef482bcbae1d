#!/bin/sh
# A CNI plugin that connects a pod to the bridge of enter-network.sh. containerd also calls it for the pod's loopback.
set -eu
cat >/dev/null
# The links vanish with the pod's namespace.
[ "$CNI_COMMAND" = ADD ] || exit 0

in_pod() { busybox nsenter "-n$CNI_NETNS" busybox ip "$@"; }

connect() {
  # Only one of two pods that start together can create a folder.
  number=1
  until mkdir "/var/lib/cni/pod-$number" 2>/dev/null; do number=$((number + 1)); done
  address=$(cat /var/lib/cni/bin/prefix).$number/16
  port=$(printf 'pod%.12s' "$CNI_CONTAINERID")

  # BusyBox can't name the other end, so the kernel calls it veth0.
  in_pod link add name "$port" type veth
  in_pod link set "$port" netns $$
  busybox ip link set "$port" master pods up
  in_pod link set veth0 name "$CNI_IFNAME"
  in_pod address add "$address" dev "$CNI_IFNAME"
  in_pod link set "$CNI_IFNAME" up
  in_pod route add default via 10.42.0.1
}

address=127.0.0.1/8
if [ "$CNI_IFNAME" = lo ]; then in_pod link set lo up; else connect; fi

cat <<END
{
  "cniVersion": "0.3.1",
  "interfaces": [{ "name": "$CNI_IFNAME", "sandbox": "$CNI_NETNS" }],
  "ips": [{ "version": "4", "address": "$address", "interface": 0 }]
}
END
