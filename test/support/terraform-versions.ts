/** A repository whose configs Terraform writes. talos-chatops reads only two variables of it. */
import { parseDocument } from "yaml";

export const variablesFile = "infra/variables.tf";

/** The value of the setting `versions`. */
export const versionSources = {
  talos: { file: variablesFile, key: "talos_version" },
  kubernetes: { file: variablesFile, key: "kubernetes_version" },
};

export interface Versions {
  readonly talos: string;
  readonly kubernetes: string;
}

/** Writes the variables. Terraform's provider takes the Kubernetes version without its `v`. */
export function variablesWith({ talos, kubernetes }: Versions): string {
  return `variable "talos_version" {
  type = string
  # renovate: datasource=github-releases depName=siderolabs/talos
  default = "${talos}"
}

variable "kubernetes_version" {
  type = string
  # renovate: datasource=github-releases depName=kubernetes/kubernetes
  default = "${kubernetes.replace("v", "")}"
}
`;
}

/** Replaces the configs and secret stores in the settings of the cluster `main` with the two variables. */
export function withoutConfigs(settings: string): string {
  const document = parseDocument(settings);
  const { nodes } = document.toJS().clusters.main;
  const unused = [["config"], ["secrets"], ...Object.keys(nodes).map((name) => ["nodes", name, "variables"])];

  for (const path of unused) document.deleteIn(["clusters", "main", ...path]);
  document.setIn(["clusters", "main", "versions"], versionSources);
  return String(document);
}
