apiVersion: v2
name: cilium
description: A CNI. A simulated node becomes Ready when it runs this pod.
version: 1.0.0
