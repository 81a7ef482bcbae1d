machine:
  certSANs: [worker]
  nodeLabels: { a: 1.10, b: 0644, c: 1_000, d: True, e: off, f: 1e6, g: "1.10", h: 2.0 }
  kubelet: { extraConfig: { a: 0x10, b: yes, c: 1.0 } }
  files:
    - { path: /var/a, content: first, op: create, permissions: 0644 }
    - { path: /var/b, content: second, op: create, permissions: 0o600 }
---
---
machine:
  files:
    - { path: /var/a, content: second, $patch: delete }
