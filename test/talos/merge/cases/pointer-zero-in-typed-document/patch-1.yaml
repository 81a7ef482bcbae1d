apiVersion: v1alpha1
kind: ZswapConfig
maxPoolPercent: 0
