import type { GateRow } from "./gate-row.ts";

/** The gate codes about the apps that a bootstrap installs. */
export const bootstrapCodes = {
  helm_unusable: {
    isSurprise: false,
    areas: [],
    severity: "error",
    when: "helm or helmfile is missing or too old",
    fix: "[Install them](../guides/bootstrap.md#install-helm-and-helmfile).",
  },
  kustomize_missing: {
    isSurprise: false,
    areas: [],
    severity: "error",
    when: "a resource is a kustomization, and neither kustomize nor kubectl is installed",
    fix: "Install one of them.",
  },
  bootstrap_variable_unset: {
    isSurprise: false,
    areas: [],
    severity: "warning",
    when: "a helmfile reads an environment variable that has no value and no default",
    fix: "Add it to `bootstrap.variables`.",
  },
  bootstrap_file_unused: {
    isSurprise: false,
    areas: [],
    severity: "warning",
    when: "no stage uses an object, a kustomization or a helmfile in the bootstrap folder",
    fix: "Add it to the [settings](settings.md#bootstrap), or apply it manually.",
  },
  bootstrap_step_missing: {
    isSurprise: false,
    areas: [],
    severity: "warning",
    when: "a bootstrap recipe [changes the cluster in another way](../guides/bootstrap.md#migrate-from-a-bootstrap-script)",
    fix: "Run that step manually.",
  },
  other_base: {
    isSurprise: true,
    areas: [],
    severity: "warning",
    when: "the pull request is based on a branch other than the default branch",
    fix: "Read the plan's diff. The pull request's files don't show the changes of that branch.",
  },
  default_branch_used: {
    isSurprise: true,
    areas: [],
    severity: "warning",
    when: "the command is in a pull request, whose configs, addresses, resources and helmfiles are ignored",
    fix: "Merge changes to them first.",
  },
  namespace_incomplete: {
    isSurprise: false,
    areas: [],
    severity: "warning",
    when: "a folder has no Namespace, or it needs a kustomize feature that isn't supported",
    fix: "If it is needed before Flux runs, add it to the [resources](../guides/bootstrap.md#resources).",
  },
} satisfies Record<string, GateRow>;
