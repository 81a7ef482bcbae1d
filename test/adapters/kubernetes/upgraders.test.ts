import { describe, expect, onTestFinished, test } from "vitest";
import {
  installUpgrader,
  tupprObject,
  upgradePlan,
  upgraderNamespace,
} from "../../../simulators/kubernetes/install-upgraders.ts";
import type { JsonObject } from "../../../simulators/kubernetes/objects/json.ts";
import { connectKubernetes } from "../../../src/adapters/kubernetes/connect-kubernetes.ts";
import { ManualClock } from "../../support/manual-clock.ts";
import { signer } from "../../support/signer.ts";
import { startKubernetes } from "../../support/start-kubernetes.ts";

const all = { matchLabels: {}, matchExpressions: [] };
const enabled = { matchExpressions: [{ key: "plan.upgrade.cattle.io/os", operator: "NotIn", values: ["disabled"] }] };
const onlyWorker = { matchLabels: { "kubernetes.io/hostname": "talos-w01" } };

async function scene() {
  const clock = new ManualClock();
  const { kubernetes } = await startKubernetes({ clock });
  const { probe, close } = connectKubernetes({
    kubeconfig: async () => kubernetes.kubeconfig(),
    servers: kubernetes.servers,
    lockNamespace: "kube-system",
    signer,
    now: () => clock.now(),
    timers: { elapsedMs: () => clock.now().getTime(), after: (ms, action) => clock.after(ms, action) },
  });
  onTestFinished(close);
  const read = async () => {
    const reading = await probe.observe({ signal: new AbortController().signal });
    return reading.kind === "read" ? reading.facts.upgraders : undefined;
  };
  return { clock, kubernetes, read };
}

describe("KubernetesProbe.observe() reads tuppr's object", () => {
  const status = { phase: "Rebooting", currentNodes: ["talos-m02"], rebootingNodes: [{ nodeName: "talos-m02" }] };
  const metadata = { annotations: { "tuppr.home-operations.com/suspend": "false" } };

  test.each<[string, Parameters<typeof tupprObject>[2], object]>([
    [
      "that has completed",
      {},
      { product: "Talos", version: "v1.13.8", selector: all, isActive: true, isUpgrading: false },
    ],
    ["that has failed", { status: { ...status, phase: "Failed" } }, { isActive: true, isUpgrading: false }],
    ["that reboots a node", { status }, { isUpgrading: true, upgradingNodes: ["talos-m02"] }],
    ["between two nodes", { status: { phase: "HealthChecking" } }, { isUpgrading: true, upgradingNodes: [] }],
    ["that is suspended", { metadata, status }, { isActive: false, isUpgrading: false }],
    ["that selects a node", { spec: { nodeSelector: onlyWorker } }, { selector: onlyWorker }],
  ])("%s", async (_, fields, expected) => {
    const { kubernetes, read } = await scene();
    installUpgrader(kubernetes, "tuppr");
    kubernetes.apply(tupprObject("Talos", "v1.13.8", fields));

    expect(await read()).toMatchObject({ found: [expected] });
  });

  test("without a controller as idle, unless its Job still runs", async () => {
    const { kubernetes, read } = await scene();
    installUpgrader(kubernetes, "tuppr", { replicas: 0 });
    kubernetes.apply(tupprObject("Talos", "v1.13.8", { status }));
    expect(await read()).toMatchObject({ found: [{ isActive: false, isUpgrading: false }] });

    const labels = { "app.kubernetes.io/instance": "cluster", "tuppr.home-operations.com/target-node": "talos-m03" };
    const spec = { restartPolicy: "Never", containers: [{ name: "talosctl", image: "talosctl" }] };
    const job = {
      ...{ apiVersion: "batch/v1", kind: "Job", metadata: { namespace: upgraderNamespace, name: "upgrade", labels } },
      spec: { template: { spec } },
    };
    kubernetes.apply(job);
    expect(await read()).toMatchObject({
      found: [{ isActive: false, isUpgrading: true, upgradingNodes: ["talos-m03"] }],
    });

    kubernetes.apply({ ...job, status: { conditions: [{ type: "Failed", status: "True" }] } });
    expect(await read()).toMatchObject({ found: [{ isUpgrading: false }] });
  });
});

describe("KubernetesProbe.observe() reads a Plan", () => {
  const talosctl = (command: string) => ({ image: "ghcr.io/siderolabs/talosctl:v1.13.8", args: [command] });
  const outdated = { matchExpressions: [{ key: "kubernetes.io/os", operator: "NotIn", values: ["linux", "v1.13.8"] }] };

  test.each<[string, JsonObject, Parameters<typeof upgradePlan>[2], object]>([
    ["for Talos", talosctl("upgrade"), {}, { product: "Talos", selector: enabled, isActive: true, isUpgrading: false }],
    ["that runs tnu", { image: "ghcr.io/jfroy/tnu:0.4.0" }, {}, { product: "Talos" }],
    [
      "for Kubernetes",
      talosctl("upgrade-k8s"),
      { spec: { nodeSelector: onlyWorker } },
      { product: "Kubernetes", selector: onlyWorker },
    ],
    ["for something else", { image: "firmware", args: ["upgrade"] }, {}, { product: undefined }],
    [
      "that is at work",
      talosctl("upgrade"),
      { status: { applying: ["talos-w01"] } },
      { isUpgrading: true, upgradingNodes: ["talos-w01"] },
    ],
    [
      "that skips the nodes with its version",
      talosctl("upgrade"),
      { spec: { nodeSelector: outdated } },
      { selector: enabled },
    ],
  ])("%s", async (_, upgrade, fields, expected) => {
    const { kubernetes, read } = await scene();
    installUpgrader(kubernetes, "system-upgrade-controller");
    kubernetes.apply(upgradePlan("v1.13.8", upgrade, fields));

    expect(await read()).toMatchObject({ found: [expected] });
  });
});

test("KubernetesProbe.observe() asks for a missing kind only once a minute", async () => {
  const { clock, kubernetes, read } = await scene();
  expect(await read()).toEqual({ kind: "read", found: [] });

  installUpgrader(kubernetes, "tuppr");
  kubernetes.apply(tupprObject("Kubernetes", "v1.34.1"));
  expect(await read()).toEqual({ kind: "read", found: [] });

  clock.advance(60_000);
  expect(await read()).toMatchObject({ found: [{ product: "Kubernetes" }] });
});

test.each(["talosupgrades.tuppr.home-operations.com", "deployments.apps", "jobs.batch"])(
  "KubernetesProbe.observe() says that it can't read %s, and reads the rest",
  async (resource) => {
    const { kubernetes, read } = await scene();
    installUpgrader(kubernetes, "tuppr");
    kubernetes.apply(tupprObject("Talos", "v1.13.8"));
    kubernetes.addFault({ kind: "error", code: 403, resources: [resource] });

    expect(await read()).toMatchObject({ kind: "problem" });
  },
);
