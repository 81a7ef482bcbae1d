/** What a typical home-ops repository has besides its Talos files. */

const runners = "kubernetes/apps/actions-runner-system/runners/home-ops";

export const runnerRelease = `${runners}/helmrelease.yaml`;
export const runnerRoles = `${runners}/rbac.yaml`;
export const appRelease = "kubernetes/apps/media/jellyfin/app/helmrelease.yaml";

export const homeOpsFiles = {
  ".github/CODEOWNERS": "* @alice",
  [appRelease]: "kind: HelmRelease\nspec: { values: { image: { tag: 10.11.0 } } }\n",
  [runnerRelease]: `kind: HelmRelease
metadata:
  name: &name home-ops-runner
spec:
  values:
    githubConfigUrl: https://github.com/acme/home-ops
    template:
      spec:
        serviceAccountName: *name
        containers:
          - name: runner
            volumeMounts: [{ name: talos, mountPath: /var/run/secrets/talos.dev }]
        volumes: [{ name: talos, secret: { secretName: *name } }]
`,
  [runnerRoles]: `kind: ClusterRoleBinding
roleRef:
  kind: ClusterRole
  name: cluster-admin
subjects:
  - { kind: ServiceAccount, name: home-ops-runner }
---
apiVersion: talos.dev/v1alpha1
kind: ServiceAccount
metadata: { name: home-ops-runner }
spec: { roles: ["os:admin"] }
`,
};
