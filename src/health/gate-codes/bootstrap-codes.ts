import type { GateRow } from "./gate-row.ts";

/** The gate codes about the apps that a bootstrap installs. */
export const bootstrapCodes = {
  helm_unusable: {
    areas: [],
    text: "helm or helmfile is missing or too old",
    severity: "error",
    when: "helm or helmfile is missing or too old",
    fix: "[Install them](../guides/bootstrap-apps.md#install-helm-and-helmfile).",
  },
  kustomize_missing: {
    areas: [],
    text: "neither kustomize nor kubectl is installed",
    severity: "error",
    when: "a resource is a kustomization, and neither kustomize nor kubectl is installed",
    fix: "Install one of them.",
  },
  bootstrap_variable_unset: {
    areas: [],
    text: "a helmfile uses a variable that isn't set",
    severity: "warning",
    when: "a helmfile reads an environment variable that has no value and no default",
    fix: "Add it to `bootstrap.variables`.",
  },
  bootstrap_file_unused: {
    areas: [],
    text: "no stage uses a file in the bootstrap folder",
    severity: "warning",
    when: "no stage uses an object, a kustomization or a helmfile in the bootstrap folder",
    fix: "Add it to the [settings](settings.md#bootstrap), or apply it yourself.",
  },
  bootstrap_step_missing: {
    areas: [],
    text: "a recipe has a step that bootstrap doesn't do",
    severity: "warning",
    when: "a bootstrap recipe [changes the cluster in another way](../guides/bootstrap-apps.md#what-bootstrap-leaves-out)",
    fix: "Run that step yourself.",
  },
  other_base: {
    areas: [],
    text: "the pull request isn't for the default branch",
    severity: "warning",
    when: "the pull request is based on another branch than the default branch",
    fix: "Read the plan's diff. The pull request's files don't show the changes of that branch.",
  },
  default_branch_used: {
    areas: [],
    text: "the bootstrap files come from the default branch",
    severity: "warning",
    when: "the command is in a pull request, whose configs, addresses, resources and helmfiles are ignored",
    fix: "Merge changes to them first.",
  },
  namespace_incomplete: {
    areas: [],
    text: "a namespace may be missing or incomplete",
    severity: "warning",
    when: "a folder has no Namespace, or it needs a kustomize feature that isn't supported",
    fix: "If it is needed before Flux runs, add it to the [resources](../guides/bootstrap-apps.md#resources).",
  },
} satisfies Record<string, GateRow>;
