apiVersion: v2
name: pod-network
description: Stands in for Cilium. It installs a CNI plugin that gives each pod an address, but no connection.
version: 1.0.0
