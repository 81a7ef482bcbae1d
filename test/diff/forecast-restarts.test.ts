import { expect, test } from "vitest";
import { compareConfigs } from "../../src/diff/compare-configs.ts";
import { forecastRestarts } from "../../src/diff/forecast-restarts.ts";
import type { Role } from "../../src/talos/role.ts";
import { parseMachineConfig } from "../../src/talos/tree/machine-config.ts";

const parse = (text: string) => parseMachineConfig(`version: v1alpha1\n${text}\n`, { file: "config.yaml" });

test.each<[string, Role, readonly string[]]>([
  ["machine: { nodeLabels: { a: b } }", "controlplane", []],
  ["machine: { kubelet: { extraArgs: { v: x } } }", "worker", ["kubelet"]],
  ["cluster: { apiServer: { extraArgs: { v: x } } }", "controlplane", ["kube-apiserver"]],
  ["cluster: { apiServer: { extraArgs: { v: x } } }", "worker", []],
  ["cluster: { controllerManager: { extraArgs: { v: x } } }", "controlplane", ["kube-controller-manager"]],
  ["cluster: { scheduler: { extraArgs: { v: x } } }", "controlplane", ["kube-apiserver", "kube-scheduler"]],
  ["---\napiVersion: v1alpha1\nkind: KubeAPIServerConfig\nimage: x", "controlplane", ["kube-apiserver"]],
  [
    "---\napiVersion: v1alpha1\nkind: SecurityProfileConfig\nselinuxCategories: true",
    "controlplane",
    ["kube-apiserver"],
  ],
  ["---\napiVersion: v1alpha1\nkind: EtcdCAConfig\nacceptedCAs: [x]", "controlplane", ["kube-apiserver"]],
])("forecastRestarts() judges %j on a %s", (text, role, restarts) => {
  expect(forecastRestarts(compareConfigs(parse(text), parse("")), role)).toEqual(restarts);
});
