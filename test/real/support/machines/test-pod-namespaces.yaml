apiVersion: v1
kind: Namespace
metadata: { name: restricted, labels: { pod-security.kubernetes.io/enforce: restricted } }
---
apiVersion: v1
kind: Namespace
metadata: { name: dead-webhook }
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: { name: dead }
webhooks:
  - name: dead.example.com
    clientConfig: { url: "https://127.0.0.1:9" }
    namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: dead-webhook } }
    rules: [{ apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods] }]
    admissionReviewVersions: [v1]
    sideEffects: None
