#!/bin/sh
# Runs a container's command next to the Corefile's nameservers, and prints its termination message.
# Start it in new namespaces and an empty folder: enter.sh NAMESERVER COMMAND…
# DOMAINS has the node's search domains.
set -eu

busybox ip link set lo up
# This link drops all packets to 192.0.2.2. Without ARP, the sender doesn't notice.
busybox ip link add name void type veth
busybox ip address add 192.0.2.1/24 dev void
busybox ip link set veth0 up
busybox ip link set void arp off up
# Nothing answers at a port that a Service doesn't have.
busybox ip route add 10.96.0.1 dev void

mkdir bin dev etc proc
cp "$(command -v busybox)" bin
touch dev/null dev/termination-log log
mount --no-mtab --bind /dev/null dev/null
mount --no-mtab -t proc proc proc
busybox chroot . /bin/busybox --install /bin
printf 'search tests.svc.home.test svc.home.test %s\nnameserver %s\noptions ndots:5\n' "home.test${DOMAINS:+ $DOMAINS}" "$1" >etc/resolv.conf
shift

coredns -conf "$(dirname "$0")/Corefile" >log &
# It prints its version when it listens.
until grep -q CoreDNS- log; do
  kill -0 $!
  sleep 0.05
done

busybox chroot . /bin/env PATH=/bin "$@"
cat dev/termination-log
