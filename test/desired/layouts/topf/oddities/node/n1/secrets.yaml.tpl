machine:
  certSANs: ["{{ .Node.IP }}", api.{{ .Data.domain }}, secret{{ .Data.domain }}]
  env:
    QUOTED: {{ .Data.password | quote }}
    LINES: {{ .Data.lines | quote }}
    URL: https://{{ .Data.domain }}:{{ .Data.port }}/{{ if .Data.enabled }}on{{ else }}off{{ end }}
    JSON: {{ printf "{\"a\": \"%s\"}" .Data.password | quote }}
    BLOCK: |
      password = {{ .Data.password | quote }}
      raw = {{ .Data.password }}
  kubelet:
    extraConfig: {{ toRawJson .Data }}
