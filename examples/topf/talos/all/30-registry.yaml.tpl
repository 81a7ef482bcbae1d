apiVersion: v1alpha1
kind: RegistryAuthConfig
name: registry.example.com
username: talos
password: {{ .Data.registryPassword | quote }}
