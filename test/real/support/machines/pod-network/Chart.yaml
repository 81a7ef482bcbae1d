apiVersion: v2
name: pod-network
description: Stands in for Cilium. It installs a CNI plugin that connects all pods to one bridge, and DNS pods.
version: 1.0.0
