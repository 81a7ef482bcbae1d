apiVersion: v1alpha1
kind: SwapVolumeConfig
name: a
$patch: delete
