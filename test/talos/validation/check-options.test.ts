import { describe, expect, test } from "vitest";
import { parseMachineConfig } from "../../../src/talos/tree/machine-config.ts";
import { validateConfig } from "../../../src/talos/validation/validate-config.ts";

const root = (section: string, minor: number, rest: string) => {
  const [top, key] = section.split(".");
  return `${top}:\n  ${key}:\n    image: example.org/k8s:v1.${minor}.0\n    ${rest}\n`;
};
const document = (kind: string, minor: number, rest: string) =>
  `apiVersion: v1alpha1\nkind: ${kind}\nimage: example.org/k8s:v1.${minor}.0\n${rest}\n`;
const gates = (list: string) => `extraArgs: { feature-gates: ${list} }`;

async function check(text: string, talosVersion?: string) {
  const notes = await validateConfig(parseMachineConfig(text, { file: "node.yaml" }), { talosVersion });
  return notes.filter(({ code }) => code === "component_refuses");
}

describe("validateConfig() judges options by the version of their component", () => {
  const removed = "UserNamespacesPodSecurityStandards";
  const inFile = `{ featureGates: { ${removed}: true } }`;

  test.each([
    ...["apiServer", "controllerManager", "scheduler", "proxy"].map((key) => ({
      name: `cluster.${key}`,
      write: (minor: number) => root(`cluster.${key}`, minor, gates(`"A=true, ${removed}=true"`)),
    })),
    ...["KubeAPIServerConfig", "KubeControllerManagerConfig", "KubeSchedulerConfig", "KubeletConfig"].map((name) => ({
      name,
      write: (minor: number) => document(name, minor, gates(`[A=true, "kube:${removed}=true"]`)),
    })),
    ...["KubeletConfig", "KubeProxyConfig"].map((kind) => ({
      name: `config in ${kind}`,
      write: (minor: number) => document(kind, minor, `config: ${inFile}`),
    })),
    { name: "extraConfig", write: (minor: number) => root("machine.kubelet", minor, `extraConfig: ${inFile}`) },
  ])("in $name", async ({ write }) => {
    expect(await check(write(34))).toEqual([]);
    expect(await check(write(35))).toMatchObject([{ severity: "error", location: { line: 4 } }]);
  });

  test.each(["worker", "join"])("except for the control plane's options on the machine type %s", async (type) => {
    const apiServer = root("cluster.apiServer", 35, gates(`${removed}=true`));
    expect(await check(`machine: { type: ${type} }\n${apiServer}`)).toEqual([]);
  });

  test.each([
    [
      35,
      gates("PersistentVolumeClaimUnusedSinceTime=true"),
      "feature gate PersistentVolumeClaimUnusedSinceTime, which is new in Kubernetes 1.36",
    ],
    [
      33,
      gates("SidecarContainers=false"),
      "feature gate SidecarContainers, which must be true in Kubernetes 1.33 and later",
    ],
    [37, gates("SidecarContainers=false"), "feature gate SidecarContainers, which Kubernetes 1.37 has removed"],
    [38, gates("NodeSwap=true"), "feature gate NodeSwap, which Kubernetes 1.38 has removed"],
    [38, gates("WatchList=false"), "feature gate WatchList, which must be true in Kubernetes 1.38 and later"],
    [37, "extraArgs: { watch-cache-max-events: x }", "flag --watch-cache-max-events, which is new in Kubernetes 1.38"],
    [33, "extraArgs: { cloud-provider: external }", "flag --cloud-provider, which Kubernetes 1.33 has removed"],
    [35, "extraArgs: { tls-curve-preferences: x }", "flag --tls-curve-preferences, which is new in Kubernetes 1.36"],
    [
      33,
      "extraArgs: { runtime-config: resource.k8s.io/v1=true }",
      "API resource.k8s.io/v1, which is new in Kubernetes 1.34",
    ],
  ])("1.%i with %s", async (minor, line, problem) => {
    const notes = await check(root("cluster.apiServer", minor, line));
    expect(notes.map(({ message }) => message)).toEqual([`kube-apiserver won't start with the ${problem}`]);
  });

  test("takes Talos' default for a component without an image", async () => {
    const text = `machine: { kubelet: { extraConfig: ${inFile} } }`;
    expect(await check(text)).toEqual([]);
    expect(await check(text, "v1.11.6")).toEqual([]);
    expect(await check(text, "v1.12.6")).toHaveLength(1);
  });

  const scheduler = root("cluster.scheduler", 35, gates(`${removed}=true`));
  test.each([
    ["an unknown gate", root("cluster.apiServer", 35, gates("Sidecar=false"))],
    ["an unknown flag", root("cluster.apiServer", 35, "extraArgs: { constructor: x }")],
    ["another component's flag", root("cluster.controllerManager", 35, "extraArgs: { cloud-provider: external }")],
    ["the value of a lock", root("cluster.apiServer", 33, gates("SidecarContainers=true"))],
    ["an emulated version", root("cluster.apiServer", 33, gates('SidecarContainers=false, emulated-version: "1.32"'))],
    ["a worker's control plane", `${scheduler}machine: { type: worker }`],
    ["a disabled component", `${scheduler}machine: { controlPlane: { scheduler: { disabled: true } } }`],
    ["a disabled document", document("KubeSchedulerConfig", 35, `enabled: false\n${gates(`${removed}=true`)}`)],
    ["a flag that kube-proxy ignores", document("KubeProxyConfig", 35, gates(`${removed}=true`))],
  ])("accepts %s", async (_, text) => {
    expect(await check(text)).toEqual([]);
  });
});
