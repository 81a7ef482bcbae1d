#!/bin/sh
# The first process of the namespaces that all machines share. It runs its arguments, and all else ends with it.
set -eu

# The machines' disks are in memory, and vanish with the namespace.
mount --no-mtab -t tmpfs tmpfs /run

# For the host, this may be root. Kubelets and runc must not change its cgroups or its kernel's settings.
mount --bind -o ro /proc/sys /proc/sys
cgroups=$(grep ' /sys/fs/cgroup' /proc/self/mounts | cut -d ' ' -f 2)
for folder in $cgroups; do
  mount -o remount,bind,ro "$folder"
done

busybox ip link set lo up

# The pods of all machines share one bridge. Without a hardware address of its own, it would borrow that of a pod.
busybox ip link add name pods type bridge
busybox ip link set pods address 02:00:00:00:00:01
busybox ip address add 10.42.0.1/16 dev pods
busybox ip link set pods up
exec "$@"
