apiVersion: v2
name: app
description: Replaces any other chart. It has one CRD and one ordinary object.
version: 1.0.0
